package dev.agwp.server.http.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.job.SignedChecks;
import dev.agwp.server.job.artifact.ArtifactCalls;
import dev.agwp.server.job.step.StepCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.spec.Contract;
import dev.agwp.testing.Extended;
import dev.agwp.testing.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the contract states as {@code x-server-default}, held against a server that is called without the value. */
final class ServerDefaultsTest {
  private static final String DIGEST = "sha256:" + "0".repeat(64);
  private static final String LAST_DURATION = "the last specified duration";

  @EveryDatabase
  @Extended
  void each_default_of_the_contract_is_what_the_server_does(TestDatabase database) {
    try (database) {
      Api api = database.serve(Webhooks.LOOPBACK);
      Map<String, String> does = new TreeMap<>();
      does.putAll(ofJobs(api));
      does.putAll(ofLogs(api));
      does.putAll(ofArtifacts(api));
      does.putAll(ofSteps(database));
      does.putAll(ofReuse(database));
      does.putAll(ofGates(api));
      does.putAll(ofWorkers(api));
      does.putAll(ofLeases(api));
      does.putAll(ofSchedules(api));
      does.putAll(ofPages(api));
      does.putAll(ofContracts(api));

      Map<String, String> stated = ofTheContract();
      assertThat(does.keySet()).isEqualTo(stated.keySet());
      assertThat(stated).allSatisfy((field, value) -> {
        Runnable matches = () -> assertThat(does).containsEntry(field, value);
        if (field.endsWith(".wait_seconds")) {
          WallClock.check(matches);
        } else {
          matches.run();
        }
      });
    }
  }

  private static Map<String, String> ofJobs(Api api) {
    ObjectNode job = api.post("/v1/jobs", "{\"queue\": \"q\"}").ok();
    api.post("/v1/jobs", "{\"queue\": \"q\"}").ok();
    JsonNode claimed = api.claim("w");
    String jobId = claimed.get(0).get("job_id").asText();
    api.call("heartbeat", jobId, "w", "\"lease_seconds\": 600").ok();
    ObjectNode kept = api.call("heartbeat", jobId, "w").ok();
    api.aQueuedJob();
    JsonNode next = api.call("complete", jobId, "w", "\"claim_next\": {\"queues\": [\"q\"]}").ok().get("next_job");
    ObjectNode failed = api.call("fail", next.get("job_id").asText(), "w").ok();
    boolean later = millis(failed, "updated_at", "run_at") > 0;
    JsonNode completed = api.post("/v1/jobs/complete", "{\"completions\": [{\"job_id\": \"" + jobId
        + "\", \"completion\": {\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \"passed\"}}]}").ok().at("/results/0");
    return Map.ofEntries(
        Map.entry("CompleteJobsRequest.omit_jobs", String.valueOf(!completed.has("job"))),
        Map.entry("ClaimJobRequest.max_jobs_ahead", String.valueOf(claimed.size() - 1)),
        Map.entry("EnqueueJobRequest.priority", job.get("priority").asText()),
        Map.entry("EnqueueJobRequest.max_attempts", job.get("max_attempts").asText()),
        Map.entry("EnqueueJobRequest.run_at", job.get("run_at").equals(job.get("created_at")) ? "now" : job.get("run_at").asText()),
        Map.entry("EnqueueJobRequest.on_dependency_failure",
            api.job(api.aQueuedJob("\"after\": [\"" + jobId + "\"]")).get("on_dependency_failure").asText()),
        Map.entry("EnqueueJobRequest.sequence_mode", api.job(api.aQueuedJob("\"sequence_key\": \"k\"")).get("sequence_mode").asText()),
        Map.entry("ClaimJobRequest.max_jobs", String.valueOf(claimed.size())),
        Map.entry("ClaimJobRequest.lease_seconds", seconds(claimed.get(0), "updated_at", "lease_expires_at")),
        Map.entry("ClaimJobRequest.wait_seconds", waited(() -> api.post("/v1/jobs/claim", "{\"queues\": [\"none\"], \"worker\": \"w\"}"))),
        Map.entry("ChangeJobsRequest.dry_run",
            api.post("/v1/job-changes", "{\"change\": \"cancel\", \"queue\": \"none\"}").ok().get("dry_run").asText()),
        Map.entry("getJob.wait_seconds", waited(() -> api.get("/v1/jobs/" + failed.get("job_id").asText()))),
        Map.entry("watchEvents.wait_seconds", waited(() -> api.get("/v1/events?queue=none"))),
        Map.entry("HeartbeatJobRequest.lease_seconds", seconds(kept, "updated_at", "lease_expires_at").replace("600", LAST_DURATION)),
        Map.entry("HeartbeatJobRequest.omit_payload", String.valueOf(!kept.has("payload"))),
        Map.entry("ClaimNext.lease_seconds", seconds(next, "updated_at", "lease_expires_at")),
        Map.entry("FailJobRequest.reason", failed.at("/last_error/reason").asText()),
        Map.entry("FailJobRequest.terminal", String.valueOf(failed.get("state").asText().equals("dead"))),
        Map.entry("FailJobRequest.retry_delay_seconds", later ? "exponential backoff with jitter" : "none"));
  }

  private static Map<String, String> ofContracts(Api api) {
    String request = "{\"document\": {\"openapi\": \"3.1.0\", \"info\": {\"title\": \"t\", \"version\": \"1\"}, "
        + "\"paths\": {\"/a\": {\"post\": {}}}}}";
    api.post("/v1/jobs", "{\"queue\": \"untyped\"}").ok();
    return Map.of(
        "SetQueueContractRequest.force", String.valueOf(api.post("/v1/queues/untyped/contract", request).status() == 200),
        "SetQueueContractRequest.expected_revision",
        String.valueOf(api.post("/v1/queues/typed/contract", request).ok().get("revision").asInt() - 1));
  }

  private static Map<String, String> ofLogs(Api api) {
    String log = "/v1/jobs/" + api.aQueuedJob() + "/log";
    return Map.of("getJobLog.offset", api.get(log).ok().get("offset").asText(), "getJobLog.wait_seconds", waited(() -> api.get(log)));
  }

  private static Map<String, String> ofArtifacts(Api api) {
    ArtifactCalls build = ArtifactCalls.ofClaimedJob(api, "build");
    IntStream.range(0, 1_000).forEach(i -> build.upload("f" + i, "abc"));
    JsonNode page = build.list("");
    String offset = String.valueOf("abc".length() - build.read("f0").length());
    build.complete();
    ArtifactCalls smoke = ArtifactCalls.ofClaimedJob(api, "smoke", build);
    return Map.of(
        "AppendJobArtifactRequest.executable", page.at("/artifacts/0/executable").asText(),
        "AppendJobArtifactRequest.kind", page.at("/artifacts/0/kind").asText(),
        "listJobArtifacts.page_size", String.valueOf(page.get("artifacts").size()),
        "getJobArtifact.offset", offset,
        "GetDependencyArtifactRequest.offset", String.valueOf("abc".length() - ArtifactCalls.data(smoke.readDependency(build, "f0").ok()).length));
  }

  private static Map<String, String> ofSteps(TestDatabase database) {
    try (TestDatabase own = database.empty()) {
      Api api = own.serve();
      StepCalls job = StepCalls.ofClaimedJob(api);
      IntStream.range(0, 100).forEach(i -> job.save("s" + i).ok());
      boolean forSignal = job.waitIn("nap", "\"duration_milliseconds\": 0").ok().get("step").has("signal");
      String revision = job.fanOut("split", 101).at("/step/revision").asText();
      return Map.of("SaveStepRequest.revision", revision, "WaitInStepRequest.signal", String.valueOf(forSignal),
          "listJobSteps.page_size", String.valueOf(api.get("/v1/jobs/" + job.jobId() + "/steps").ok().get("steps").size()),
          "listDependencies.page_size", String.valueOf(api.get("/v1/jobs/" + job.jobId() + "/dependencies").ok().get("jobs").size()));
    }
  }

  private static Map<String, String> ofReuse(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    checks.pass("bare", predicate -> predicate.putObject("execution").put("sandbox", "none"));
    checks.pass("aging");
    long days = 0;
    // Each step leaves the result a little older than a whole number of days.
    for (; !checks.find("aging", "").isEmpty(); days++) {
      database.change("update reusable_result set finished_at = finished_at - 86400001 where sandboxed");
    }
    return Map.of("FindReusableResultsRequest.max_age_seconds", String.valueOf(days * 86_400),
        "FindReusableResultsRequest.allow_unsandboxed", String.valueOf(!checks.find("bare", "").isEmpty()));
  }

  private static Map<String, String> ofGates(Api api) {
    IntStream.range(0, 21).forEach(i -> new GateCalls(api, i).create("{name: unit, queue: idle}"));
    JsonNode gate = new GateCalls(api, 0).get();
    return Map.of("listGates.page_size", String.valueOf(api.get("/v1/gates").ok().get("gates").size()),
        "listGates.include_checks", String.valueOf(api.get("/v1/gates").ok().at("/gates/0").has("checks")),
        "CreateGateRequest.require_statements", gate.get("require_statements").asText(),
        "GateCheckDefinition.optional", gate.at("/checks/0/optional").asText());
  }

  private static Map<String, String> ofWorkers(Api api) {
    api.post("/v1/jobs", "{\"queue\": \"released\"}").ok();
    String claim = "{\"queues\": [\"released\"], \"worker\": \"%s\"}";
    JsonNode claimed = api.post("/v1/jobs/claim", claim.formatted("w")).ok().at("/jobs/0");
    ObjectNode released = api.call("release", claimed.get("job_id").asText(), "w").ok();
    IntStream.range(0, 101).forEach(i -> api.post("/v1/jobs/claim", claim.formatted("w" + i)).ok());
    JsonNode page = await().until(() -> api.get("/v1/workers").ok(), workers -> workers.has("next_page_token"));
    String jobId = claimed.get("job_id").asText();
    IntStream.range(0, 101).forEach(i -> api.post("/v1/jobs", "{\"queue\": \"released\", \"after\": [\"" + jobId + "\"]}").ok());
    int intervalSeconds = api.get("/v1/queue-history?queues=released").ok().get("interval_seconds").asInt();
    return Map.of("listWorkers.page_size", String.valueOf(page.get("workers").size()),
        "listDependents.page_size", String.valueOf(api.get("/v1/jobs/" + jobId + "/dependents").ok().get("jobs").size()),
        "getQueueHistory.period", intervalSeconds == 60 ? "hour" : "intervals of " + intervalSeconds + " s",
        "ReleaseJobRequest.delay_seconds", String.valueOf(Duration.between(instant(claimed, "run_at"), instant(released, "run_at")).toSeconds()));
  }

  private static Map<String, String> ofLeases(Api api) {
    ObjectNode lease = api.post("/v1/leases", "{\"repo\": \"r\", \"paths\": [\"a\"], \"holder\": \"h\"}").ok();
    String validation = integrate(api, lease, "\"validation\": {\"queue\": \"v\"}").get("job_id").asText();
    IntStream.range(0, 100).forEach(i -> integrate(api, lease, "\"request_id\": \"" + i + "\""));
    IntStream.range(0, 100).forEach(i -> api.post("/v1/leases", "{\"repo\": \"r\", \"paths\": [\"" + i + "\"], \"holder\": \"h\"}").ok());
    return Map.of(
        "AcquireLeaseRequest.ttl_seconds", seconds(lease, "acquired_at", "expires_at"),
        "RenewLeaseRequest.ttl_seconds", renewed(api, lease),
        "AcquireLeaseRequest.wait_seconds", waited(() -> api.post("/v1/leases", "{\"repo\": \"r\", \"paths\": [\"a\"], \"holder\": \"other\"}")),
        "Validation.max_attempts", api.job(validation).get("max_attempts").asText(),
        "listLeases.page_size", String.valueOf(api.get("/v1/leases?repo=r").ok().get("leases").size()),
        "listIntegrations.page_size", String.valueOf(api.get("/v1/integrations?repo=r").ok().get("integrations").size()));
  }

  private static Map<String, String> ofSchedules(Api api) {
    String schedule = "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\"}}";
    ObjectNode made = api.patch("/v1/schedules/0", schedule).ok();
    IntStream.range(1, 101).forEach(i -> api.patch("/v1/schedules/" + i, schedule).ok());
    return Map.of(
        "UpdateScheduleRequest.time_zone", made.get("time_zone").asText(),
        "UpdateScheduleRequest.missed_runs", made.get("missed_runs").asText(),
        "UpdateScheduleRequest.paused", made.get("paused").asText(),
        "listSchedules.page_size", String.valueOf(api.get("/v1/schedules").ok().get("schedules").size()));
  }

  /** Compared with a renewal for 600 seconds, which may be a while before: least() leaves that out. */
  private static String renewed(Api api, ObjectNode lease) {
    String path = "/v1/leases/" + lease.get("lease_id").asText() + "/renew";
    String call = "{\"holder\": \"h\", \"fencing_token\": " + lease.get("fencing_token");
    return least(() -> {
      ObjectNode specified = api.post(path, call + ", \"ttl_seconds\": 600}").ok();
      ObjectNode renewed = api.post(path, call + "}").ok();
      return 600 + Duration.between(instant(specified, "expires_at"), instant(renewed, "expires_at")).toSeconds();
    }).replace("600", LAST_DURATION);
  }

  private static ObjectNode integrate(Api api, ObjectNode lease, String more) {
    JsonNode newest = api.get("/v1/integrations?repo=r&page_size=1").ok().at("/integrations/0/integration_id");
    String base = newest.isMissingNode() ? "" : ", \"base\": " + newest;
    return api.post("/v1/integrations", "{\"repo\": \"r\", \"change_digest\": \"" + DIGEST + "\", \"paths\": [\"a\"], \"fencing_tokens\": ["
        + lease.get("fencing_token") + "], \"holder\": \"h\", " + more + base + "}").ok();
  }

  private static Map<String, String> ofPages(Api api) {
    for (int batch = 0; batch < 2; batch++) {
      String queues = IntStream.range(batch * 600, batch * 600 + 600).mapToObj(i -> "{\"queue\": \"n" + i + "\"}").collect(Collectors.joining(","));
      api.post("/v1/jobs/batch", "{\"jobs\": [" + queues + "]}").ok();
    }
    IntStream.range(0, 101).forEach(i -> api.patch("/v1/webhooks/" + i, Webhooks.PAUSED).ok());
    JsonNode events = api.get("/v1/audit/events").ok().get("events");
    return Map.of(
        "listJobs.page_size", String.valueOf(api.get("/v1/jobs").ok().get("jobs").size()),
        "countJobs.group_by", api.get("/v1/job-counts").ok().at("/groups/0/value").asText().replace("queued", "state"),
        "listWebhooks.page_size", String.valueOf(api.get("/v1/webhooks").ok().get("webhooks").size()),
        "listQueues.page_size", String.valueOf(api.get("/v1/queues").ok().get("queues").size()),
        "listAuditEvents.limit", String.valueOf(events.size()),
        "listAuditEvents.after", String.valueOf(events.get(0).get("seq").asLong() - 1));
  }

  private static Map<String, String> ofTheContract() {
    Contract contract = Contract.load();
    Map<String, String> stated = new LinkedHashMap<>();
    contract.operations().forEach(operation -> operation.node().path("parameters")
        .forEach(parameter -> stated.put(operation.id() + "." + parameter.path("name").asText(), parameter.path("x-server-default").asText(""))));
    contract.schemaNames().forEach(name -> contract.schema(name).path("properties").properties()
        .forEach(field -> stated.put(name + "." + field.getKey(), field.getValue().path("x-server-default").asText(""))));
    stated.values().removeIf(String::isEmpty);
    return stated;
  }

  private static String seconds(JsonNode message, String from, String to) {
    return String.valueOf(millis(message, from, to) / 1_000);
  }

  private static long millis(JsonNode message, String from, String to) {
    return Duration.between(instant(message, from), instant(message, to)).toMillis();
  }

  private static Instant instant(JsonNode message, String field) {
    return Instant.parse(message.get(field).asText());
  }

  private static String waited(Supplier<Api.Answer> call) {
    return least(() -> {
      long start = System.nanoTime();
      call.get();
      return Duration.ofNanos(System.nanoTime() - start).toSeconds();
    });
  }

  /** Of three: a machine that is slow is not slow every time. */
  private static String least(Supplier<Long> seconds) {
    return IntStream.range(0, 3).mapToObj(i -> seconds.get()).min(Long::compare).orElseThrow().toString();
  }
}

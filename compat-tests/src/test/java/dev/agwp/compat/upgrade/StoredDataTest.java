package dev.agwp.compat.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The current server opens each frozen database, returns what the old server returned, and continues the old server's work. The names of jobs, queues
 * and values are those of stored-data/record.py.
 */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class StoredDataTest {
  private static final int WAIT_SECONDS = 30;
  private static final int FIRST_MIGRATION_OF_2_0 = 53;
  private static final String PASSED = "\"outcome\": \"passed\"";

  @TempDir
  private Path directory;
  private JsonNode recording;
  private ApiClient api;

  @ParameterizedTest
  @MethodSource("dev.agwp.compat.upgrade.FrozenData#all")
  void frozen_database_opens_whole_and_its_work_continues(FrozenData data) throws IOException, SQLException {
    opensWholeAndContinues(data, data.restore(directory));
  }

  @ParameterizedTest
  @EnumSource
  @Thorough
  void upgrade_that_is_killed_in_every_migration_loses_nothing(FrozenData.Engine engine) throws IOException, SQLException {
    FrozenData data = new FrozenData(FrozenData.STEPS, engine);
    String databaseUrl = data.restore(directory);

    int migration = FIRST_MIGRATION_OF_2_0;
    while (InterruptedUpgrade.killDuring(migration, databaseUrl)) {
      migration++;
    }

    assertThat(migration).isGreaterThan(FIRST_MIGRATION_OF_2_0);
    opensWholeAndContinues(data, databaseUrl);
  }

  private void opensWholeAndContinues(FrozenData data, String databaseUrl) throws IOException {
    recording = data.recording();
    try (HostedServer server = HostedServer.start(databaseUrl)) {
      api = new ApiClient(server.uri(), recording.at("/values/token").asText());

      responsesAreUnchanged();
      queueCountsMatchJobs();
      if (data.schema() >= FrozenData.AUDIT) {
        unsealedEventsAreSealed();
        tokensKeepTheirPermissions();
        signingKeyAndPolicyApply();
      }
      if (data.schema() >= FrozenData.FENCING) {
        queueStillRequiresFencing();
      }
      if (data.schema() >= FrozenData.FILE_LEASES) {
        fileLeaseHoldsAndIntegrationsContinue();
      }
      if (data.schema() >= FrozenData.LOGS) {
        logContinues();
        gateFollowsRerun();
      }
      if (data.schema() >= FrozenData.STEPS) {
        savedStepReplays();
        parentResumesAfterLastChild();
        sequenceContinuesInOrder();
        fairQueueAlternatesKeys();
        requestIdReturnsOriginalJob();
      }
      if (data.schema() >= FrozenData.DEPENDENCIES) {
        concurrencyKeyStaysHeld();
        queueSettingsAndScheduleCreateJobs();
        assertThat(claimNow("blocked")).isEmpty();
      }
      claimCompletesOnlyWithItsToken();
      expiredClaimIsFencedByNextClaim();
      onlyDueJobsAreClaimed();
      if (data.schema() >= FrozenData.DEPENDENCIES) {
        dependentsFollowTheirDependencies();
      }
      if (data.schema() >= FrozenData.STEPS) {
        dependentReceivesArtifact();
      }
      String newJobId = retriedAndNewJobsRun();
      queueCountsMatchJobs();
      awaitEvents(newJobId, "job_enqueued", "job_claimed", "job_completed");
    }
    auditLogIsIntact(data, databaseUrl);
  }

  private void responsesAreUnchanged() {
    List<String> differences = new ArrayList<>();
    for (Map.Entry<String, JsonNode> recorded : recording.required("responses").properties()) {
      String path = recorded.getKey();
      String body = recorded.getValue().required("body").asText();
      HttpResponse<String> response = api.send(path, null);
      assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
      assertThat(response.headers().firstValue("Content-Type").orElseThrow()).as(path).startsWith(recorded.getValue().required("type").asText());
      if (path.endsWith("/attestation")) {
        assertThat(response.body()).as(path).isEqualTo(body);
      } else {
        JsonDifferences.between(path, ApiClient.parse(body), ApiClient.parse(response.body())).forEach(differences::add);
      }
    }
    // This queue's job was enqueued in 2200, so it counted as demand only then.
    differences.removeIf(difference -> difference.startsWith("/v1/queues/idempotent demand:"));
    assertThat(differences).isEmpty();
    assertThat(ids(api.get("/v1/jobs?page_size=100")))
        .containsExactlyInAnyOrderElementsOf(recording.required("jobs").valueStream().map(JsonNode::asText).toList());
  }

  private void queueCountsMatchJobs() {
    List<JsonNode> jobs = api.get("/v1/jobs?page_size=100").required("jobs").valueStream().toList();
    JsonNode queues = api.get("/v1/queues?page_size=100").required("queues");
    assertThat(queues.findValuesAsText("queue")).containsAll(jobs.stream().map(job -> job.required("queue").asText()).toList());
    for (JsonNode queue : queues) {
      for (String count : List.of("queued", "claimed", "succeeded", "dead", "cancelled", "passed", "failed")) {
        long expected = jobs.stream().filter(job -> job.required("queue").equals(queue.required("queue")))
            .filter(job -> job.required("state").asText().equals(count) || job.path("outcome").asText().equals(count)).count();
        assertThat(queue.required("depth").required(count).asLong()).as("%s jobs in %s", count, queue.get("queue")).isEqualTo(expected);
      }
    }
  }

  private void unsealedEventsAreSealed() {
    assertThat(ids(api.get("/v1/jobs?queue=unsealed"))).isNotEmpty().allSatisfy(jobId -> awaitEvents(jobId, "job_enqueued"));
  }

  private void tokensKeepTheirPermissions() {
    for (String token : List.of("", value("revoked_token").asText(), value("expired_token").asText())) {
      assertRejected(new ApiClient(api.server(), token).send(path("waiting-low"), null), "unauthenticated");
    }
    ApiClient reader = new ApiClient(api.server(), value("restricted_token").asText());
    assertThat((Object) reader.get(path("waiting-low"))).isEqualTo(job("waiting-low"));
    assertRejected(reader.send(path("passed"), null), "not_found");
    assertRejected(reader.send("/v1/jobs", "{\"queue\": \"waiting\"}"), "permission_denied");
  }

  private void signingKeyAndPolicyApply() {
    assertRejected(api.send(path("signed-claimed") + "/complete", holder(1, PASSED)), "attestation_required");

    JsonNode job = api.post(path("signed-claimed") + "/complete", holder(1, PASSED + ", \"attestation\": " + value("signed_attestation")));

    assertThat(job.required("attestation_key_id").asText()).isEqualTo(job("signed-passed").required("attestation_key_id").asText());
  }

  private void queueStillRequiresFencing() {
    assertRejected(api.send(path("claimed") + "/heartbeat", "{\"worker\": \"w\"}"), "fencing_token_required");
  }

  private void fileLeaseHoldsAndIntegrationsContinue() {
    long heldToken = value("held_lease").required("fencing_token").asLong();
    JsonNode previous = value("integration");
    String acquire = "{\"repo\": \"shop\", \"holder\": \"other\", \"paths\": [\"%s\"]}";
    String integrate = "{\"repo\": \"shop\", \"holder\": \"w\", \"paths\": [\"src/a\"], \"change_digest\": \"sha256:" + "03".repeat(32)
        + "\", \"base\": " + previous.required("integration_id") + ", \"fencing_tokens\": [%d]}";

    assertRejected(api.send("/v1/leases", acquire.formatted("src/b")), "lease_held");
    assertThat(api.post("/v1/leases", acquire.formatted("docs/")).required("fencing_token").asLong()).isGreaterThan(heldToken);

    assertThat(claim("validation")).containsExactly(id("validation"));
    complete("validation", 1);
    assertThat(api.get("/v1/integrations/" + previous.required("integration_id").asText()).required("state").asText()).isEqualTo("validated");

    assertRejected(api.send("/v1/integrations", integrate.formatted(value("released_lease").required("fencing_token").asLong())),
        "stale_fencing_token");
    assertThat(api.post("/v1/integrations", integrate.formatted(heldToken)).required("sequence").asLong())
        .isEqualTo(previous.required("sequence").asLong() + 1);
  }

  private void logContinues() {
    api.post(path("claimed") + "/log", holder(2, "\"offset\": 8, \"data\": \"" + base64("three\n") + "\""));

    assertThat(api.get(path("claimed") + "/log").required("data").asText()).isEqualTo(base64("one\ntwo\nthree\n"));
  }

  private void gateFollowsRerun() {
    JsonNode gates = api.get("/v1/gates").required("gates");
    assertThat(gates.findValuesAsText("commit")).containsExactly(value("commit").asText());
    String gatePath = "/v1/gates/" + gates.required(0).required("gate_id").asText();
    JsonNode gate = api.get(gatePath);
    assertThat(gate.required("decision").asText()).isEqualTo("passed");
    assertThat(gate.required("checks").findValuesAsText("job_id")).containsExactlyInAnyOrder(id("checks-lint"), id("checks-unit"));

    api.post(path("checks-unit") + "/rerun", "{}");

    assertThat(api.get(gatePath).required("decision").asText()).isEqualTo("running");
    assertThat(ids(api.get("/v1/jobs?rerun_of=" + id("failed")))).containsExactly(id("failed-rerun"));
  }

  private void savedStepReplays() {
    JsonNode saved = ApiClient.parse("{\"receipt\": 42}");

    assertThat((Object) api.post(path("claimed") + "/steps/find", holder(2, "\"name\": \"charge\"")).at("/step/value")).isEqualTo(saved);
    assertThat((Object) api.post(path("claimed") + "/steps", holder(2, "\"name\": \"charge\", \"value\": {\"receipt\": 43}")).at("/step/value"))
        .isEqualTo(saved);
  }

  private void parentResumesAfterLastChild() {
    assertThat(claimNow("parent")).isEmpty();
    complete("child-2", 1);
    assertThat(claim("parent")).containsExactly(id("parent"));

    JsonNode replayed = api.post(path("parent") + "/steps", holder(2, "\"name\": \"parts\", \"wait\": true, \"jobs\": [{\"queue\": \"child\"}]"));

    assertThat(replayed.required("waiting").asBoolean()).isFalse();
    assertThat(replayed.at("/step/children").valueStream().map(JsonNode::asText)).containsExactly(id("child-1"), id("child-2"));
    assertThat(job("parent").required("attempts_used").asInt()).isOne();
  }

  private void sequenceContinuesInOrder() {
    String request = "{\"queue\": \"sequence\", \"sequence_key\": \"order\", \"priority\": 9, \"sequence_version\": %d}";
    assertRejected(api.send("/v1/jobs", request.formatted(2)), "superseded");
    String last = enqueue(request.formatted(4));

    assertThat(claimNow("sequence")).isEmpty();
    complete("sequence-1", 1);
    assertThat(claim("sequence")).containsExactly(id("sequence-2"));
    complete("sequence-2", 1);
    assertThat(claim("sequence")).containsExactly(id("sequence-3"));
    complete("sequence-3", 1);
    assertThat(claim("sequence")).containsExactly(last);

    String replacement = enqueue("{\"queue\": \"debounced\", \"sequence_key\": \"page\", \"sequence_mode\": \"replace\"}");
    assertThat(job("debounced-new").required("superseded_by").asText()).isEqualTo(replacement);
  }

  private void fairQueueAlternatesKeys() {
    assertThat(Stream.of(claim("fair", 1, WAIT_SECONDS), claim("fair", 1, WAIT_SECONDS)).flatMap(List::stream))
        .containsExactlyInAnyOrder(id("fair-a1"), id("fair-b1"));
  }

  private void requestIdReturnsOriginalJob() {
    assertThat(enqueue(value("idempotent_request").toString())).isEqualTo(id("idempotent"));
  }

  private void concurrencyKeyStaysHeld() {
    assertThat(claimNow("keyed")).isEmpty();
    complete("keyed-1", 1);
    assertThat(claim("keyed")).containsExactly(id("keyed-2"));
  }

  private void queueSettingsAndScheduleCreateJobs() {
    assertThat(api.post("/v1/jobs", "{\"queue\": \"retained\"}").required("max_attempts").asInt()).isEqualTo(7);

    JsonNode scheduled = api.post("/v1/schedules/nightly/run", "{}");

    assertThat(scheduled.required("queue").asText()).isEqualTo("scheduled");
    assertThat((Object) scheduled.required("payload")).isEqualTo(job("passed").required("payload"));
  }

  private void claimCompletesOnlyWithItsToken() {
    assertThat(claimNow("claimed")).isEmpty();
    assertFenced("claimed", 1);

    api.post(path("claimed") + "/heartbeat", holder(2, "\"lease_seconds\": 600"));
    complete("claimed", 2);
  }

  private void expiredClaimIsFencedByNextClaim() {
    assertThat(claim("abandoned")).containsExactly(id("abandoned"));
    assertFenced("abandoned", 1);

    complete("abandoned", 2);
  }

  private void onlyDueJobsAreClaimed() {
    assertThat(List.of("delayed", "retrying", "paused", "cancelled", "dead", "passed")).allSatisfy(queue -> assertThat(claimNow(queue)).isEmpty());
    String type = job("waiting-high").has("type") ? ", \"type\": \"report\"" : "";
    assertThat(enqueue("{\"queue\": \"waiting\", \"unique_key\": \"key\"" + type + "}")).isEqualTo(id("waiting-high"));
    assertThat(claim("waiting", 1, WAIT_SECONDS)).containsExactly(id("waiting-high"));
    assertThat(claim("waiting")).containsExactly(id("waiting-low"));
  }

  private void dependentsFollowTheirDependencies() {
    assertThat(claim("blocked")).containsExactly(id("blocked"));

    api.post(path("delayed") + "/cancel", "{}");

    assertThat(api.get(path("doomed") + "?wait_seconds=" + WAIT_SECONDS).at("/last_error/reason").asText()).isEqualTo("dependency_failed");
  }

  private void dependentReceivesArtifact() {
    JsonNode chunk =
        api.post(path("blocked") + "/dependency-artifacts/content",
            holder(1, "\"dependency_id\": \"" + id("claimed") + "\", \"name\": \"dist/app\""));

    assertThat(chunk.required("data").asText()).isEqualTo(api.get(path("passed") + "/artifacts/content?name=dist/app").required("data").asText());
  }

  /** Returns the ID of the new job. */
  private String retriedAndNewJobsRun() {
    api.post(path("dead") + "/retry", "{}");
    assertThat(claim("dead")).containsExactly(id("dead"));
    assertFenced("dead", 1);
    complete("dead", 2);

    String jobId = enqueue("{\"queue\": \"passed\"}");
    assertThat(claim("passed")).containsExactly(jobId);
    api.post("/v1/jobs/" + jobId + "/complete", holder(1, PASSED));
    return jobId;
  }

  private void auditLogIsIntact(FrozenData data, String databaseUrl) throws IOException {
    List<String> command = new ArrayList<>(List.of("audit", "verify", "--strict", "--db", databaseUrl));
    if (data.schema() >= FrozenData.AUDIT) {
      command.addAll(List.of("--since", data.writeValue("checkpoint", directory), "--key", data.writeValue("public_key", directory)));
    }
    if (data.schema() >= FrozenData.DEPENDENCIES) {
      // Retention has deleted the first events, so only the archive has them.
      command.addAll(List.of("--archive", data.archive().toString()));
    }
    assertThat(ServerProcess.command(command.toArray(String[]::new)).orThrow()).contains("intact: ").doesNotContain("were deleted");
  }

  private void awaitEvents(String jobId, String... kinds) {
    String path = "/v1/audit/events?limit=1000&after=" + recording.at("/values/deleted_events").asLong();
    await().atMost(Duration.ofSeconds(WAIT_SECONDS)).untilAsserted(() -> assertThat(api.get(path).required("events")
        .valueStream().filter(event -> event.path("job_id").asText().equals(jobId)).map(event -> event.required("kind").asText()))
        .containsExactly(kinds));
  }

  private void assertFenced(String name, int staleToken) {
    JsonNode before = job(name);

    assertRejected(api.send(path(name) + "/heartbeat", holder(staleToken, "\"progress\": 99")), "not_found");
    assertRejected(api.send(path(name) + "/complete", holder(staleToken, PASSED)), "failed_precondition");

    assertThat((Object) job(name)).isEqualTo(before);
  }

  private static void assertRejected(HttpResponse<String> response, String codeOrReason) {
    JsonNode problem = ApiClient.parse(response.body());
    assertThat(List.of(problem.path("code").asText(), problem.path("reason").asText())).as("%s: %s", response.request(), problem)
        .contains(codeOrReason);
  }

  private String enqueue(String request) {
    return api.post("/v1/jobs", request).required("job_id").asText();
  }

  private List<String> claim(String queue) {
    return claim(queue, 10, WAIT_SECONDS);
  }

  private List<String> claim(String queue, int maxJobs, int waitSeconds) {
    String request = "{\"queues\": [\"%s\"], \"worker\": \"w\", \"lease_seconds\": 600, \"max_jobs\": %d, \"wait_seconds\": %d}";
    return ids(api.post("/v1/jobs/claim", request.formatted(queue, maxJobs, waitSeconds)));
  }

  private List<String> claimNow(String queue) {
    return claim(queue, 10, 0);
  }

  private void complete(String name, int token) {
    assertThat(api.post(path(name) + "/complete", holder(token, PASSED)).required("state").asText()).isEqualTo("succeeded");
  }

  private JsonNode job(String name) {
    return api.get(path(name));
  }

  private String path(String name) {
    return "/v1/jobs/" + id(name);
  }

  private String id(String name) {
    return recording.required("jobs").required(name).asText();
  }

  private JsonNode value(String name) {
    return recording.required("values").required(name);
  }

  private static String holder(int token, String fields) {
    return "{\"worker\": \"w\", \"fencing_token\": " + token + ", " + fields + "}";
  }

  private static List<String> ids(JsonNode response) {
    return response.required("jobs").valueStream().map(job -> job.required("job_id").asText()).toList();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}

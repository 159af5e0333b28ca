package dev.agwp.compat.matrix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.Operation;
import dev.agwp.compat.Plain;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Fixtures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * What a call finds on a server: a queue with jobs in the state asked for and more that wait, and where it has them a repo with leases and
 * integrations. Made for one call by plain ones.
 */
final class Stage {
  static final String WORKER = "w1";
  /** In the order they are tried for a call that changes a job; a call that reads wants to see as much as there is. */
  static final List<String> STATES = List.of("claimed", "dead", "queued", "ended");
  static final List<String> STATES_TO_READ = List.of("ended", "claimed", "dead", "queued");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final String HEX = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
  private static final String STATEMENT = """
      {"_type":"https://in-toto.io/Statement/v1","subject":[{"name":"a","digest":{"sha256":"%s"}}],\
      "predicateType":"https://in-toto.io/attestation/test-result/v0.1","predicate":{}}""".formatted(HEX);
  /** What a call must not give twice. */
  private static final Set<String> FRESH = Set.of("unique_key", "request_id", "name", "sequence_key");
  // What a refused call leaves claimed is not claimed again while the matrix runs.
  private static final int LONG_SECONDS = 3600;
  /** As many as the lists of {@link Fixtures} are long. */
  private static final int JOBS = 2;

  private static final byte[] NOT_UTF_8 = {'o', 'k', '\n', 0, (byte) 0xfb, (byte) 0xff, (byte) 0xfe};
  private static final int EVENTS = 5;
  private static final String ARTIFACT = "dist/a+b ü&.bin";
  private static final String STEP = "a-Z.0_9:x/@";
  private static final Set<String> OF_QUEUES = Set.of("queue", "queues", "claim_next", "after");
  private static final Set<String> OF_LEASES = Set.of("repo", "lease_id", "integration_id");
  private static final String EACH_JOB = "[].job_id";

  private final Plain plain;
  private final boolean isToRead;
  private final boolean isServed;
  private final boolean readsLog;
  private final boolean needsSequence;
  private final Map<String, JsonNode> values = new LinkedHashMap<>();
  private final List<Map<String, JsonNode>> jobs = new ArrayList<>();

  /**
   * @param served the operations that both the client and the server have
   * @param operation the call it is for: what that is not about is not made
   */
  Stage(Plain plain, Set<String> served, String state, Operation operation, Contract contract) {
    this.plain = plain;
    this.isToRead = operation.isRead();
    this.isServed = served.contains(operation.id());
    this.readsLog = operation.id().equals("getJobLog");
    this.needsSequence = operation.id().equals("skipJob");
    Set<String> needs = isServed ? needs(operation, contract) : Set.of();
    String name = UUID.randomUUID().toString();
    String queue = "q-" + name;
    values.put("queue", NODES.textNode(queue));
    // As a query parameter, queues is a comma-separated string.
    values.put("queues", operation.id().equals("getQueueHistory") ? NODES.textNode(queue) : NODES.arrayNode().add(queue));
    values.put("worker", NODES.textNode(WORKER));
    values.put("wait_seconds", NODES.numberNode(0));
    // The largest value that every release accepts.
    values.put("max_jobs", NODES.numberNode(100));
    values.put("page_size", NODES.numberNode(1));
    values.put("subject_digest", NODES.textNode("sha256:" + HEX));
    values.put("attestation", attestation());
    boolean isAudited = isToRead && needs.contains("after");
    if (isAudited) {
      JsonNode head = Awaitility.await("all is sealed").until(() -> plain.get("/v1/audit/head"), each -> !each.has("unsealed_age_seconds"));
      values.put("after", head.get("seq"));
      values.put("limit", NODES.numberNode(EVENTS));
    }
    if (isToRead && isServed || needs.contains("job_id") || needs.contains(EACH_JOB)) {
      for (int i = 0; i < (needs.contains(EACH_JOB) ? JOBS : 1); i++) {
        JsonNode job = job(queue, state);
        jobs.add(Map.of("job_id", job.get("job_id"), "fencing_token", job.get("attempts")));
      }
    }
    if (needs.contains(EACH_JOB) || !Collections.disjoint(needs, OF_QUEUES)) {
      if (isToRead && !state.equals("queued")) {
        evidenceThatIsNoStatement(queue);
      }
      ObjectNode waiting = NODES.objectNode();
      for (int i = 0; i <= JOBS; i++) {
        waiting.withArray("/jobs").addObject().put("queue", queue);
      }
      plain.post("/v1/jobs/batch", waiting);
    }
    if (served.contains("integrate") && !Collections.disjoint(needs, OF_LEASES)) {
      lease("r-" + name, queue);
    }
    if (isServed) {
      ofQueue(operation, queue);
    }
    if (isAudited) {
      Awaitility.await("events are sealed").until(() -> plain.get("/v1/audit/head").get("seq").asLong() >= values.get("after").asLong() + EVENTS);
    }
  }

  /** What came with 1.7.0 and later: labels and dependencies of jobs, a schedule, a webhook, a bulk operation, a log, workers. */
  private void ofQueue(Operation operation, String queue) {
    ObjectNode job = NODES.objectNode().put("queue", queue);
    if (!isToRead) {
      values.put("labels", NODES.arrayNode().add("commit=9f").add("nightly"));
    }
    if (operation.id().startsWith("enqueue")) {
      values.put("after", NODES.arrayNode().add(plain.post("/v1/jobs", job).get("job_id")));
    } else if (operation.path().startsWith("/v1/schedules")) {
      make("schedule", queue, NODES.objectNode().put("cron", "0 0 29 2 *").put("time_zone", "Europe/Berlin").set("job", job));
      values.remove("job");
    } else if (operation.path().startsWith("/v1/webhooks")) {
      make("webhook", queue, job.put("url", "https://" + HostedServer.WEBHOOK_HOST + "/").put("secret", "whsec_" + HEX).put("kinds", "job_failed")
          .put("paused", true).put("after", 1));
    } else if (operation.pathParameters().contains("job_change_id")) {
      values.put("job_change_id", changed(job.put("change", "retry")));
    } else if (readsLog) {
      values.put("attempt", NODES.numberNode(1));
      values.put("offset", NODES.numberNode(2));
    } else if (operation.id().contains("Artifact")) {
      artifacts(operation, "a" + queue);
    } else if (operation.path().contains("/steps") && !operation.id().equals("saveStep") || operation.id().equals("listDependencies")) {
      steps(operation, "s" + queue);
    } else if (operation.path().startsWith("/v1/gates")) {
      gates(operation, "g" + queue);
    } else if (operation.id().equals("listWorkers")) {
      workers(queue);
    } else if (operation.id().equals("listDependents")) {
      job.putArray("after").add(jobs.get(0).get("job_id"));
      plain.post("/v1/jobs", job);
      plain.post("/v1/jobs", job);
    } else if (operation.id().equals("getQueueHistory")) {
      history("h" + queue);
    } else if (operation.path().contains("/contract")) {
      contract("c" + queue);
    }
    values.put("ChangeJobsRequest.state", NODES.textNode("queued"));
  }

  /** A queue with a contract, and with a job and a schedule that do not fit the document of the call. */
  private void contract(String queue) {
    ObjectNode document = NODES.objectNode().put("openapi", "3.1.0");
    document.putObject("info").put("title", "Orders ü").put("version", "1");
    ObjectNode changed = document.deepCopy();
    document.putObject("paths").putObject("/charge").putObject("post");
    changed.putObject("paths").putObject("/refund").putObject("post");
    plain.post("/v1/queues/" + queue + "/contract", NODES.objectNode().set("document", document));
    ObjectNode job = NODES.objectNode().put("queue", queue).put("type", "charge");
    plain.post("/v1/jobs", job);
    make("schedule", queue, NODES.objectNode().put("cron", "0 0 29 2 *").set("job", job));
    values.put("queue", NODES.textNode(queue));
    values.put("document", changed);
    values.put("expected_revision", NODES.numberNode(1));
    values.put("force", NODES.booleanNode(true));
  }

  /** A claimed job with two files, or one that depends on such a job. */
  private void artifacts(Operation operation, String queue) {
    ObjectNode request = NODES.objectNode().put("queue", queue).put("name", "build");
    plain.post("/v1/jobs", request);
    JsonNode job = claim(queue);
    String address = "/v1/jobs/" + job.get("job_id").asText();
    for (String name : List.of(ARTIFACT, "second")) {
      plain.post(address + "/artifacts", ofWorker().put("fencing_token", 1).put("name", name).put("offset", 0).put("data", NOT_UTF_8)
          .put("executable", true).put("kind", "junit").put("digest", Sha256.of(NOT_UTF_8)));
    }
    if (operation.id().contains("Dependency")) {
      plain.post(address + "/complete", ofWorker().put("outcome", "passed"));
      values.put("dependency_id", job.get("job_id"));
      plain.post("/v1/jobs", request.set("after", NODES.arrayNode().add(job.get("job_id"))));
      job = Awaitility.await("the dependent job is claimed").until(() -> claim(queue), JsonNode::isObject);
    }
    jobs.set(0, Map.of("job_id", job.get("job_id"), "fencing_token", job.get("attempts")));
    values.put("name", NODES.textNode(ARTIFACT));
    byte[] upload = "content".getBytes(StandardCharsets.UTF_8);
    values.put("AppendJobArtifactRequest.data", NODES.textNode(Base64.getEncoder().encodeToString(upload)));
    values.put("AppendJobArtifactRequest.digest", NODES.textNode(Sha256.of(upload)));
    values.put("GetDependencyArtifactRequest.name", NODES.textNode(ARTIFACT));
    values.put("offset", NODES.numberNode(operation.id().startsWith("append") ? 0 : 2));
    values.put("ListDependencyArtifactsRequest.page_token", NODES.textNode(Base64.getUrlEncoder().withoutPadding()
        .encodeToString("dependency-artifacts:0/a".getBytes(StandardCharsets.UTF_8))));
  }

  /** A job with two steps of two children each. For a read, the job waits for the children of the second step. */
  private void steps(Operation operation, String queue) {
    plain.post("/v1/jobs", NODES.objectNode().put("queue", queue));
    JsonNode job = claim(queue);
    for (String name : List.of(STEP, "second")) {
      ObjectNode step = ofWorker().put("fencing_token", 1).put("name", name).put("revision", 3).put("wait", isToRead && !name.equals(STEP));
      step.putObject("value").put("text", "ünï ☃").put("number", 1.5);
      step.putArray("jobs").add(NODES.objectNode().put("queue", queue)).add(NODES.objectNode().put("queue", queue).put("priority", 7));
      plain.post("/v1/jobs/" + job.get("job_id").asText() + "/steps", step);
    }
    jobs.set(0, Map.of("job_id", job.get("job_id"), "fencing_token", job.get("attempts")));
    values.put("FindStepRequest.name", NODES.textNode(STEP));
    values.put("FindStepRequest.page_token",
        NODES.textNode(Base64.getUrlEncoder().withoutPadding().encodeToString("children:1".getBytes(StandardCharsets.UTF_8))));
  }

  /** For a read, two gates of one commit whose check has failed twice. */
  private void gates(Operation operation, String queue) {
    String commit = (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", "");
    ObjectNode gate = NODES.objectNode().put("commit", commit).put("repository", "shop ☃").put("branch", "a+b&c").put("author", "bot")
        .put("subject_line", "Fix ünï").put("gate_id", commit.substring(32));
    gate.putArray("checks").add(NODES.objectNode().put("name", "unit").put("queue", queue))
        .addObject().put("name", "pack").put("queue", queue).put("optional", true).putArray("after").add("unit");
    gate.forEachEntry(values::put);
    values.put("text", NODES.textNode("ÜNÏ"));
    values.remove("checks");
    if (!operation.isRead()) {
      return;
    }
    plain.post("/v1/gates", gate.deepCopy().put("gate_id", commit.substring(0, 32)));
    plain.post("/v1/gates", gate);
    String statement = STATEMENT.replace("\"sha256\":\"" + HEX, "\"gitCommit\":\"" + commit);
    ObjectNode completion = ofWorker().put("outcome", "failed")
        .set("attestation", attestation().put("body", statement.getBytes(StandardCharsets.UTF_8)));
    completion.putObject("result").putObject("tests").put("total", 3).put("failed", 1).putArray("failures").addObject().put("name", "t ☃")
        .put("message", "a\nb");
    for (int i = 0; i < 2; i++) {
      plain.post("/v1/jobs", NODES.objectNode().put("queue", queue).put("name", "unit").put("subject", "gitCommit:" + commit)
          .set("labels", NODES.arrayNode().add("gate=" + commit.substring(32))));
      plain.post("/v1/jobs/" + claim(queue).get("job_id").asText() + "/complete", completion);
    }
  }

  /** Two workers that sort before the shared {@link #WORKER}, so the first page of one does not change while other clients run. */
  private void workers(String queue) {
    for (String worker : List.of("a-" + queue, "b-" + queue)) {
      ObjectNode claim = NODES.objectNode().put("worker", worker).put("lease_seconds", LONG_SECONDS);
      plain.post("/v1/jobs/claim", claim.set("queues", NODES.arrayNode().add(queue)));
    }
    Awaitility.await("the workers are listed").atMost(Duration.ofSeconds(30))
        .until(() -> plain.get("/v1/workers?queue=" + queue).findValuesAsText("worker").containsAll(List.of("a-" + queue, "b-" + queue)));
  }

  /** A queue without a backlog, so that its statistics do not change while clients read them. */
  private void history(String queue) {
    job(queue, "ended");
    values.put("queues", NODES.textNode(queue));
    Awaitility.await("the completion is recorded").atMost(Duration.ofSeconds(30)).until(() -> plain.get("/v1/queue-history?queues=" + queue)
        .path("intervals").valueStream().anyMatch(interval -> interval.path("passed").asInt() + interval.path("failed").asInt() > 0));
  }

  private void make(String kind, String queue, ObjectNode settings) {
    // Lists are sorted by name, so they start with a record that no client has changed.
    String name = isToRead ? "a" + queue : queue;
    plain.patch("/v1/" + kind + "s/" + name, settings);
    if (isToRead) {
      // A list then has a next page, whichever clients have used the server before.
      plain.patch("/v1/" + kind + "s/" + name + "-2", settings);
    }
    values.put(kind, NODES.textNode(name));
    settings.forEachEntry(values::put);
  }

  /** The id of a change that has come to its end, so that it is the same each time that somebody looks. */
  private JsonNode changed(ObjectNode request) {
    JsonNode id = plain.post("/v1/job-changes", request).get("job_change_id");
    Awaitility.await("the change has ended").until(() -> plain.get("/v1/job-changes/" + id.asText()).has("finished_at"));
    return id;
  }

  private static ObjectNode attestation() {
    return NODES.objectNode().put("media_type", "application/vnd.in-toto+json").put("body", STATEMENT.getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectNode ofWorker() {
    return NODES.objectNode().put("worker", WORKER);
  }

  private JsonNode job(String queue, String state) {
    ObjectNode request = NODES.objectNode().put("queue", queue).put("priority", 7).put("max_attempts", 9)
        .put("unique_key", UUID.randomUUID().toString()).put("subject_digest", "sha256:" + HEX);
    request.putObject("payload").put("text", "ünï ☃").put("number", 1.5);
    if (needsSequence) {
      request.put("sequence_key", "k");
    }
    JsonNode job = plain.post("/v1/jobs", request);
    if (state.equals("queued")) {
      return job;
    }
    String address = "/v1/jobs/" + job.get("job_id").asText();
    JsonNode claimed = claim(queue);
    if (readsLog) {
      plain.post(address + "/log", ofWorker().put("offset", 0).put("data", NOT_UTF_8));
    }
    if (isToRead) {
      // Without a token, which the queue shows, and so that the job shows an error.
      plain.post(address + "/fail", ofWorker().put("reason", "first").put("message", "first ☃").put("retry_delay_seconds", 0));
      claim(queue);
      claimed = plain.post(address + "/heartbeat", ofWorker().put("progress", 40).put("status_message", "midway")
          .put("lease_seconds", LONG_SECONDS));
    }
    return switch (state) {
      case "ended" -> plain.post(address + "/complete", ofWorker().put("outcome", "passed").put("summary", "fine ☃")
          .put("log_url", "https://ci.example/log").<ObjectNode>set("attestation", attestation())
          .set("result", NODES.objectNode().put("n", 1)));
      case "dead" -> plain.post(address + "/fail", ofWorker().put("terminal", true).put("reason", "last"));
      default -> claimed;
    };
  }

  /** Which every release has taken where nothing is required, and the queue shows. */
  private void evidenceThatIsNoStatement(String queue) {
    JsonNode job = plain.post("/v1/jobs", NODES.objectNode().put("queue", queue));
    claim(queue);
    ObjectNode evidence = NODES.objectNode().put("media_type", "text/plain").put("body", "fine".getBytes(StandardCharsets.UTF_8));
    plain.post("/v1/jobs/" + job.get("job_id").asText() + "/complete", ofWorker().put("outcome", "passed").set("attestation", evidence));
  }

  private JsonNode claim(String queue) {
    ObjectNode request = ofWorker().put("lease_seconds", LONG_SECONDS);
    request.putArray("queues").add(queue);
    return plain.post("/v1/jobs/claim", request).at("/jobs/0");
  }

  /** For a call that reads two leases and two integrations, so that a page of one is not the last. */
  private void lease(String repo, String queue) {
    ObjectNode held = NODES.objectNode().put("repo", repo).put("holder", "h1").put("ttl_seconds", LONG_SECONDS);
    if (isToRead) {
      plain.post("/v1/leases", held.deepCopy().set("paths", NODES.arrayNode().add("src/")));
    }
    JsonNode lease = plain.post("/v1/leases", held.deepCopy().set("paths", NODES.arrayNode().add("docs/")));
    JsonNode paths = NODES.arrayNode().add("docs/a.md").add("docs/ü.md");
    JsonNode tokens = NODES.arrayNode().add(lease.get("fencing_token"));
    ObjectNode change = NODES.objectNode().put("repo", repo).put("holder", "h1").put("change_digest", "sha256:" + HEX);
    change.set("paths", paths);
    change.set("fencing_tokens", tokens);
    JsonNode newest = plain.post("/v1/integrations", change);
    if (isToRead) {
      change.put("base", newest.get("integration_id").asText()).putObject("validation").put("queue", queue + "-validation");
      newest = plain.post("/v1/integrations", change);
    }
    values.put("repo", NODES.textNode(repo));
    values.put("holder", NODES.textNode("h1"));
    values.put("lease_id", lease.get("lease_id"));
    values.put("lease_fencing_token", lease.get("fencing_token"));
    values.put("fencing_tokens", tokens);
    values.put("paths", paths);
    values.put("AcquireLeaseRequest.paths", NODES.arrayNode().add("new/").add("new.md"));
    values.put("integration_id", newest.get("integration_id"));
    values.put("base", newest.get("integration_id"));
  }

  /** The call with all that the contract says it can carry, made to fit what is on this stage. */
  Operation.Call call(Operation operation, Contract contract, Contract server) {
    Map<String, JsonNode> parameters = new LinkedHashMap<>();
    for (String name : operation.pathParameters()) {
      JsonNode value = value(name, 0);
      if (value == null) {
        throw new AssertionError("Stage has nothing for {" + name + "} of " + operation.path());
      }
      parameters.put(name, value);
    }
    operation.queryParameters().stream().filter(name -> value(name, 0) != null).forEach(name -> parameters.put(name, value(name, 0)));
    if (operation.request() == null) {
      return new Operation.Call(operation, parameters, null);
    }
    ObjectNode body = new Fixtures(contract).full(operation.request());
    fill(body, 0);
    body.properties().forEach(property -> {
      JsonNode own = values.get(operation.request() + "." + property.getKey());
      if (own != null) {
        property.setValue(own);
      }
    });
    if (operation.pathParameters().contains("lease_id") && values.containsKey("lease_fencing_token")) {
      body.set("fencing_token", values.get("lease_fencing_token"));
    }
    // These fields only change how much a response contains, and 1.10.0 ignores them. The conformance scenarios cover each SDK's use of them.
    body.remove(List.of("max_jobs_ahead", "omit_jobs"));
    if (operation.id().equals("waitInStep")) {
      body.put("duration_milliseconds", LONG_SECONDS * 1_000L).remove("until");
    } else if (operation.id().equals("signalJob")) {
      body.remove(List.of("queue", "unique_key"));
    } else if (operation.id().equals("appendJobArtifact")) {
      // A server rejects a kind that is newer than itself.
      List<JsonNode> kinds = server.schema("ArtifactKind").path("enum").valueStream().toList();
      if (!kinds.contains(body.path("kind"))) {
        body.set("kind", kinds.get(kinds.size() - 1));
      }
    }
    if (body.has("checks")) {
      ((ObjectNode) body.at("/checks/0")).remove("after");
      ((ObjectNode) body.at("/checks/1")).putArray("after").add(body.at("/checks/0/name"));
    }
    if (body.has("cron")) {
      body.withObjectProperty("job").remove(List.of("run_at", "name", "after", "request_id", "sequence_version", "max_delay_seconds", "start_by",
          "delay_seconds", "halt_on_failure"));
    } else if (operation.id().startsWith("enqueue")) {
      separateExclusiveFields(body);
      if (operation.id().equals("enqueueJob") && Stream.of(contract, server).allMatch(Stage::haltsSequences)) {
        // Only the mode wait accepts this field. The jobs of enqueueJobs have the other modes, and the dependencies.
        body.put("sequence_mode", "wait").put("halt_on_failure", false).remove(List.of("after", "on_dependency_failure"));
      }
    } else if (operation.id().equals("saveStep")) {
      // The children that a job waits for cannot have these fields.
      body.get("jobs").forEach(child -> ((ObjectNode) child)
          .remove(List.of("request_id", "unique_key", "after", "on_dependency_failure", "sequence_key", "sequence_mode", "sequence_version")));
      separateExclusiveFields(body);
    }
    if (isServed && operation.id().equals("changeJobs")) {
      // A server rejects a filter that it does not know, because ignoring it would change other jobs.
      body.retain(server.schema(operation.request()).path("properties").propertyStream().map(Map.Entry::getKey).toList());
      // The call is a repeat of this one, and is refused unless every field comes as it did here.
      changed(body);
    }
    return new Operation.Call(operation, parameters, body);
  }

  private static boolean haltsSequences(Contract contract) {
    return contract.schema("EnqueueJobRequest").path("properties").has("halt_on_failure");
  }

  /** Some fields of a job exclude each other. The last job of a batch has those of a debounce, and other jobs have the alternatives. */
  private static void separateExclusiveFields(ObjectNode body) {
    List<JsonNode> requests = body.has("jobs") ? body.get("jobs").valueStream().toList() : List.of(body);
    for (int i = 0; i < requests.size(); i++) {
      ObjectNode job = (ObjectNode) requests.get(i);
      job.remove("halt_on_failure");
      if (i == JOBS - 1 && job.has("sequence_mode")) {
        job.put("sequence_mode", "replace").remove(List.of("run_at", "after", "on_dependency_failure"));
      } else {
        job.remove(List.of("delay_seconds", "max_delay_seconds"));
      }
      if (job.has("start_by")) {
        job.put("start_by", "2099-12-01T10:00:00.123Z");
      }
    }
  }

  /** The call of an operation that the server does not have, nor what it is about. */
  Operation.Call callUnserved(Operation operation, Contract contract) {
    operation.required().forEach(name -> values.putIfAbsent(name, NODES.textNode(name.equals("gate_id") ? "0".repeat(32) : "none")));
    return call(operation, contract, contract);
  }

  private JsonNode value(String name, int job) {
    return job < jobs.size() && jobs.get(job).containsKey(name) ? jobs.get(job).get(name) : values.get(name);
  }

  /** What a call can say, by its names. */
  private static Set<String> needs(Operation operation, Contract contract) {
    Set<String> needs = new HashSet<>(operation.pathParameters());
    needs.addAll(operation.queryParameters());
    if (operation.request() != null) {
      ObjectNode body = new Fixtures(contract).full(operation.request());
      body.properties().forEach(property -> {
        needs.add(property.getKey());
        if (property.getValue().path(0).has("job_id")) {
          needs.add(EACH_JOB);
        }
      });
    }
    return needs;
  }

  private void fill(ObjectNode message, int job) {
    message.properties().forEach(property -> {
      JsonNode given = property.getValue();
      JsonNode value = FRESH.contains(property.getKey()) ? NODES.textNode(UUID.randomUUID().toString()) : value(property.getKey(), job);
      if (value != null && value.getNodeType() == given.getNodeType()) {
        property.setValue(value);
      } else if (given instanceof ObjectNode nested) {
        fill(nested, job);
      } else if (given instanceof ArrayNode list) {
        for (int i = 0; i < list.size(); i++) {
          if (list.get(i) instanceof ObjectNode item) {
            fill(item, i);
          }
        }
      }
    });
  }
}

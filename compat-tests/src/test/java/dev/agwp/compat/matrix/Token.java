package dev.agwp.compat.matrix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.Operation;
import dev.agwp.compat.Plain;
import dev.agwp.compat.Releases;
import java.util.Map;
import java.util.UUID;

/** The fencing tokens that a client can send for a job that the same worker has claimed twice (ADR-0012). */
enum Token {
  NONE(null), ZERO(0), CURRENT(2), STALE(1);

  private static final String ACCEPTED = "accepted";
  private static final String REJECTED = "rejected";
  private static final String CANNOT_BE_SENT = "cannot be sent";

  private final Integer value;

  Token(Integer value) {
    this.value = value;
  }

  /** What ADR-0012 requires of a client and a server of these releases. */
  String expected(String client, String server) {
    if (this != NONE && client.equals(Releases.FIRST)) {
      return CANNOT_BE_SENT;
    }
    return this == STALE && !server.equals(Releases.FIRST) ? REJECTED : ACCEPTED;
  }

  /** Sends a heartbeat and a completion with this token, and describes the result. */
  String send(MatrixTest.Client client, Plain server) {
    String jobId = claimedTwice(server);
    String heartbeat = call(client, server, "heartbeatJob", jobId, request());
    String completion = call(client, server, "completeJob", jobId, request().put("outcome", "passed"));
    String result = heartbeat.equals(completion) ? heartbeat : "heartbeat " + heartbeat + ", completion " + completion;
    JsonNode job = server.get("/v1/jobs/" + jobId);
    boolean serverAgrees = job.get("state").asText().equals(result.equals(ACCEPTED) ? "succeeded" : "claimed") && job.get("attempts").asInt() == 2;
    return serverAgrees ? result : result + ", but the job is " + job;
  }

  private ObjectNode request() {
    ObjectNode request = JsonNodeFactory.instance.objectNode().put("worker", Stage.WORKER);
    return value == null ? request : request.put("fencing_token", value);
  }

  private static String call(MatrixTest.Client client, Plain server, String id, String jobId, ObjectNode request) {
    Operation operation = Operation.of(Releases.contract(client.release())).stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
    JsonNode result =
        client.calls().call(server.server(), new Operation.Call(operation, Map.of("job_id", JsonNodeFactory.instance.textNode(jobId)), request));
    boolean isLostClaim = result.path("code").asText().equals(id.equals("completeJob") ? "failed_precondition" : "not_found")
        && result.path("type").asText("LostClaim").equals("LostClaim");
    return switch (result.get("event").asText()) {
      case "answer" -> result.at("/body/job_id").asText().equals(jobId) ? ACCEPTED : "another job";
      case "invalid" -> CANNOT_BE_SENT;
      default -> isLostClaim ? REJECTED : result.toString();
    };
  }

  private static String claimedTwice(Plain server) {
    String queue = "tokens-" + UUID.randomUUID();
    ObjectNode claim = NONE.request().put("lease_seconds", 3600);
    claim.putArray("queues").add(queue);
    String jobId = server.post("/v1/jobs", JsonNodeFactory.instance.objectNode().put("queue", queue)).get("job_id").asText();
    server.post("/v1/jobs/claim", claim);
    server.post("/v1/jobs/" + jobId + "/fail", NONE.request().put("retry_delay_seconds", 0));
    server.post("/v1/jobs/claim", claim);
    return jobId;
  }
}

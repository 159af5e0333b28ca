package dev.agwp.server.gate.resource;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.CanonicalJson;
import dev.agwp.attestation.Sha256;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Api.Answer;
import dev.agwp.server.testing.Signer;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A numbered gate with a commit of its own, and its jobs. Fields are JSON in which a word needs no quotes. */
public record GateCalls(Api api, int number) {
  public static final String INPUT_DIGEST = "sha256:" + "1".repeat(64);
  /** The payload of a {@code run} check with inputs. */
  public static final JsonNode RUN = new RunSpec("make", Map.of(), List.of(), false, List.of(), 0, 60,
      new RunSpec.Files(List.of("src"), List.of(), List.of(), List.of())).toPayload();
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|true|false|([a-z]\\w*)");

  public String id() {
    return "%032x".formatted(number);
  }

  public String commit() {
    return Sha256.hex(("commit " + number).getBytes(UTF_8)).substring(0, 40);
  }

  public GateCalls create(String checks) {
    tryCreate(checks, "").ok();
    return this;
  }

  public Answer tryCreate(String checks, String moreFields) {
    return api.post("/v1/gates", quoted("{gate_id: \"%s\", commit: \"%s\", checks: [%s]%s}".formatted(id(), commit(), checks, comma(moreFields))));
  }

  /** Enqueues a job with the gate's label and commit. */
  public GateCalls enqueue(String name, String queue, String moreFields) {
    api.post("/v1/jobs", quoted("{name: %s, queue: %s, subject: \"gitCommit:%s\", labels: [\"gate=%s\"]%s}"
        .formatted(name, queue, commit(), id(), comma(moreFields)))).ok();
    return this;
  }

  public String claim(String queue) {
    return api.post("/v1/jobs/claim", quoted("{queues: [" + queue + "], worker: w, " + Api.SOON + "}")).ok().at("/jobs/0/job_id").asText();
  }

  /** Claims and completes the next job of the queue, and returns its ID. */
  public String complete(String queue, String outcome, String moreFields) {
    String jobId = claim(queue);
    api.post("/v1/jobs/" + jobId + "/complete", quoted("{worker: w, outcome: " + outcome + comma(moreFields) + "}")).ok();
    return jobId;
  }

  /** Enqueues and passes a check with the payload {@link #RUN}, as a sandboxed worker does, and returns the job's ID. */
  public String passRunCheck(String name, String queue, Signer signer) {
    String jobId = enqueue(name, queue, "payload: " + RUN).claim(queue);
    ObjectNode predicate = JsonNodeFactory.instance.objectNode().put("job_id", jobId).put("fencing_token", 1).put("check", name)
        .put("queue", queue).put("result", "PASSED");
    Map.of("payload_digest", CanonicalJson.digest(RUN), "input_digest", INPUT_DIGEST)
        .forEach((field, digest) -> predicate.putObject(field).put("sha256", digest.substring("sha256:".length())));
    predicate.putObject("execution").put("sandbox", "bubblewrap").put("commit", commit());
    String statement = Signer.statement("[{\"name\": \"commit\", \"digest\": {\"gitCommit\": \"" + commit() + "\"}}]", predicate.toString());
    api.call("complete", jobId, "w", Signer.enveloped(signer.signed(statement))).ok();
    return jobId;
  }

  /** Returns a check that reuses the job. */
  public static String reusing(String name, String queue, String jobId) {
    return "{name: %s, queue: %s, payload: %s, input_digest: \"%s\", reused_job_id: \"%s\"}".formatted(name, queue, RUN, INPUT_DIGEST, jobId);
  }

  public Answer tryGet() {
    return api.get("/v1/gates/" + id());
  }

  public JsonNode get() {
    return tryGet().ok();
  }

  /** Returns the decision and the status of each check, as in {@code failed: failed skipped}. */
  public String state() {
    JsonNode gate = get();
    return gate.get("decision").asText() + ": " + String.join(" ", gate.get("checks").findValuesAsText("status"));
  }

  private static String comma(String fields) {
    return fields.isEmpty() ? "" : ", " + fields;
  }

  /** Skips strings, numbers and literals. */
  private static String quoted(String json) {
    return TOKEN.matcher(json).replaceAll(token -> Matcher.quoteReplacement(token.group(1) == null ? token.group() : '"' + token.group(1) + '"'));
  }
}

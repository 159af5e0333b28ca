package dev.agwp.sdk.worker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Statement;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobStatement;
import dev.agwp.sdk.model.Job;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * An in-toto Statement that says how the check of a job's subject went, with the predicate
 * <a href="https://github.com/in-toto/attestation/blob/main/spec/predicates/test-result.md">test-result</a>. It is not signed.
 */
final class TestResultStatement {
  private static final ObjectMapper JSON = new ObjectMapper();

  private TestResultStatement() {}

  static byte[] of(ClaimedJob claimed, CommandRun run) {
    Job job = claimed.job();
    JsonNode jobStatement = jobStatement(claimed);
    ObjectNode statement = JSON.createObjectNode();
    statement.put("_type", Statement.TYPE);
    statement.set("subject", jobStatement.get("subject"));
    statement.put("predicateType", Statement.TEST_RESULT_PREDICATE);
    ObjectNode predicate = statement.putObject("predicate");
    predicate.put("result", run.passed() ? "PASSED" : "FAILED");
    ObjectNode configuration = predicate.putArray("configuration").addObject();
    configuration.put("name", "command");
    configuration.put("mediaType", "application/json");
    configuration.put("content",
        Base64.getEncoder().encodeToString(CommandHandler.json(run.command()).getBytes(StandardCharsets.UTF_8)));
    // Binds the statement to one attempt, so that it cannot stand for another.
    ObjectNode annotations = configuration.putObject("annotations")
        .put("agwp_job_id", job.getJobId())
        .put("agwp_queue", job.getQueue())
        .put("agwp_attempts", job.getAttempts());
    if (job.getName() != null) {
      annotations.put("agwp_check", job.getName());
    }
    if (job.getType() != null) {
      annotations.put("agwp_job_type", job.getType());
    }
    JsonNode payloadDigest = jobStatement.at("/predicate/payload_digest/sha256");
    if (payloadDigest.isTextual()) {
      annotations.put("agwp_payload_digest", "sha256:" + payloadDigest.asText());
    }
    CommandStatement.verbatimPayloadDigest(claimed).ifPresent(digest -> annotations.put("agwp_verbatim_payload_digest", digest));
    annotations.put("agwp_log_digest", run.logDigest());
    run.warnings().forEach(warning -> annotations.withArrayProperty("agwp_warnings").add(warning));
    run.checkFields().forEach((name, value) -> annotations.set("agwp_" + name, JSON.valueToTree(value)));
    return CommandHandler.json(statement).getBytes(StandardCharsets.UTF_8);
  }

  /** The source of the subjects and the payload digest, which both predicates share. */
  private static JsonNode jobStatement(ClaimedJob job) {
    try {
      return JSON.readTree(JobStatement.passed(job).toJson());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}

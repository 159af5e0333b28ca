package dev.agwp.sdk.worker;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.agwp.attestation.CanonicalJson;
import dev.agwp.attestation.Sha256;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobStatement;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The job's statement with the fields that describe a run of a command; server/docs/attestations.md lists them. */
final class CommandStatement {
  private static final ObjectMapper VERBATIM = JsonMapper.builder().disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).build();

  private CommandStatement() {}

  static JobStatement of(ClaimedJob job, CommandRun run) {
    JobStatement statement = (run.passed() ? JobStatement.passed(job) : JobStatement.failed(job))
        .with("exit_code", run.status())
        .with("command_digest", Map.of("sha256", hex(Sha256.of(ended(run.command())))))
        .with("log_digest", Map.of("sha256", hex(run.logDigest())))
        .with("started_at", run.startedAt().toString())
        .with("finished_at", run.finishedAt().toString());
    verbatimPayloadDigest(job).ifPresent(digest -> statement.with("verbatim_payload_digest", Map.of("sha256", hex(digest))));
    run.checkFields().forEach(statement::with);
    return run.warnings().isEmpty() ? statement : statement.with("warnings", run.warnings());
  }

  /** Returns the digest of the payload as the command receives it, or nothing if the client has read a number as infinity. */
  static Optional<String> verbatimPayloadDigest(ClaimedJob job) {
    try {
      return Optional.of(CanonicalJson.verbatimDigest(VERBATIM.valueToTree(job.payload())));
    } catch (IllegalArgumentException infinity) {
      return Optional.empty();
    }
  }

  /** Each argument ended by a NUL, which none can hold: no two commands give the same bytes. */
  private static byte[] ended(List<String> command) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (String argument : command) {
      bytes.writeBytes(argument.getBytes(StandardCharsets.UTF_8));
      bytes.write(0);
    }
    return bytes.toByteArray();
  }

  private static String hex(String digest) {
    return digest.substring("sha256:".length());
  }
}

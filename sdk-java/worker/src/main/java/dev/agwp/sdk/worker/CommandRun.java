package dev.agwp.sdk.worker;

import dev.agwp.attestation.SigningKey;
import dev.agwp.attestation.Statement;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.nullness.Nullable;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A finished command or check, as its statement describes it.
 *
 * @param status the exit status
 * @param warnings why the result may be meaningless
 * @param checkFields the fields that only the statement of a {@code run} check has
 */
record CommandRun(List<String> command, Instant startedAt, Instant finishedAt, int status, boolean passed, String logDigest,
    List<String> warnings, Map<String, Object> checkFields) {
  /** Returns the outcome with its statement, which is unsigned without a key. */
  Outcome attest(ClaimedJob job, Outcome outcome, @Nullable SigningKey key) {
    return key == null ? outcome.withAttestation(Statement.MEDIA_TYPE, TestResultStatement.of(job, this))
        : outcome.withAttestation(CommandStatement.of(job, this).sign(key));
  }
}

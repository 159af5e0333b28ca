package dev.agwp.sdk.examples;

import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.attestation.SigningKey;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobStatement;
import dev.agwp.sdk.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Signs an attestation in a handler, and verifies it later. */
final class SignedEvidenceExample {
  private SignedEvidenceExample() {}

  static Outcome passed(ClaimedJob job, Path keyFile) throws IOException {
    // tag::sign
    SigningKey key = SigningKey.ofPem(Files.readString(keyFile));
    return Outcome.passed("30 checks").withAttestation(JobStatement.passed(job).with("checks", 30).sign(key));
    // end::sign
  }

  /** @param digest of what was validated, as {@code sha256:<64 lower-case hex digits>} */
  static boolean isAttested(AgwpClient client, String jobId, String digest, Path publicKeyFile) throws IOException {
    // tag::verify
    DsseEnvelope envelope = DsseEnvelope.parse(client.getAttestation(jobId));
    VerificationKey key = VerificationKey.ofPem(Files.readString(publicKeyFile));
    return envelope.isSignedBy(key) && envelope.statement().subjectDigests().contains(digest) && "PASSED".equals(envelope.result());
    // end::verify
  }
}

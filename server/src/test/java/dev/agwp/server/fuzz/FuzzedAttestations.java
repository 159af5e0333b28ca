package dev.agwp.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.attestation.Statement;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.server.testing.Fuzzed;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** A statement or an envelope: it is malformed or read, and no key has signed what the fuzzer wrote. */
final class FuzzedAttestations implements Fuzzed {
  private static final String STATEMENT = """
      {"_type": "%s", "subject": [{"name": "a", "digest": {"sha256": "%s"}}], "predicateType": "%s", "predicate": %s}""";
  private static final String ENVELOPE = """
      {"payloadType": "%s", "payload": "%s", "signatures": [{"keyid": "k", "sig": "%s"}]}""";
  /** Public keys whose private halves nobody has kept: Ed25519 and ECDSA P-256. */
  private static final List<VerificationKey> KEYS = List.of(
      key("MCowBQYDK2VwAyEASgpgcG5jGslNRv0sKLx/AWcS0NzcXSa8L8WqQ2+3xlM="),
      key("MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEdBqEDfo4VlxTyDP16gup9qBu4UdHYj6EIC2ZBv7Q+7WP6bFvMtiIAXxsTfrBAI7xR7C4zE+7oBiAIMGBLZSqTA=="));

  @Override
  public List<byte[]> seeds() {
    String ofJob = statement(Statement.JOB_PREDICATE, "{\"job_id\": \"j\", \"fencing_token\": 1, \"principal\": \"p\"}");
    String ofTests = statement(Statement.TEST_RESULT_PREDICATE, """
        {"configuration": [{"annotations": {"agwp_job_id": "j", "agwp_attempts": 1}}]}""");
    String payload = Base64.getEncoder().encodeToString(ofJob.getBytes(StandardCharsets.UTF_8));
    // Signatures of the length of Ed25519, and in the DER of ECDSA.
    return Fuzzed.texts(ofJob, ofTests, ENVELOPE.formatted(Statement.MEDIA_TYPE, payload, "A".repeat(86) + "=="),
        ENVELOPE.formatted(Statement.MEDIA_TYPE, payload, "MAYCAQECAQE="));
  }

  @Override
  public boolean takes(byte[] input) {
    return isRead(() -> Statement.parse(input)) || isRead(() -> {
      DsseEnvelope envelope = DsseEnvelope.parse(input);
      assertThat(KEYS).noneMatch(envelope::isSignedBy);
      envelope.statement();
    });
  }

  private static boolean isRead(Runnable reading) {
    try {
      reading.run();
      return true;
    } catch (MalformedAttestation refused) {
      return false;
    }
  }

  private static String statement(String predicateType, String predicate) {
    return STATEMENT.formatted(Statement.TYPE, "ab".repeat(32), predicateType, predicate);
  }

  private static VerificationKey key(String der) {
    return VerificationKey.ofDer(Base64.getDecoder().decode(der));
  }
}

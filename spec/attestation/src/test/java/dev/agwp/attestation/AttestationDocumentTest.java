package dev.agwp.attestation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AttestationDocumentTest {
  private static final String HEX = "ab".repeat(32);
  private static final String STATEMENT = """
      {"_type": "https://in-toto.io/Statement/v0.1", "predicateType": "https://example.com/check", "predicate": {"result": "PASSED"},
       "subject": [{"digest": {"sha256": "HEX", "sha512": "HEXHEX", "sha3_256": "HEX"}},
                   {"digest": {"gitCommit": "HEX", "sha512": "HEX"}}]}""".replace("HEX", HEX);

  @Test
  void bare_statement_is_unsigned_and_lists_subjects_of_known_algorithms() throws GeneralSecurityException {
    AttestationDocument document = parse(STATEMENT);

    assertThat(document.isSigned()).isFalse();
    assertThat(document.isSignedBy(newKey().publicHalf())).isFalse();
    assertThat(document.result()).contains("PASSED");
    assertThat(document.statement().subjects()).containsExactly("sha256:" + HEX, "sha512:" + HEX + HEX, "gitCommit:" + HEX);
    assertThat(document.statement().subjectDigests()).containsExactly("sha256:" + HEX);
  }

  @Test
  void envelope_and_bundle_return_the_signed_bytes() throws GeneralSecurityException {
    SigningKey key = newKey();
    String envelope = new String(DsseEnvelope.sign(STATEMENT.getBytes(UTF_8), key).toJson(), UTF_8);

    for (String json : List.of(envelope, "{\"mediaType\": \"" + DsseEnvelope.BUNDLE_MEDIA_TYPE + "\", \"dsseEnvelope\": " + envelope + "}")) {
      AttestationDocument document = parse(json);
      assertThat(document.payload()).asString(UTF_8).isEqualTo(STATEMENT);
      assertThat(document.isSigned()).isTrue();
      assertThat(document.isSignedBy(key.publicHalf())).isTrue();
      assertThat(document.isSignedBy(newKey().publicHalf())).isFalse();
    }
  }

  @Test
  void string_predicate_is_accepted_only_in_statement_v0_1() {
    String text = STATEMENT.replace("{\"result\": \"PASSED\"}", "\"SPDXVersion: SPDX-2.3\"");

    assertThat(parse(text).result()).isEmpty();
    assertThatThrownBy(() -> parse(text.replace("v0.1", "v1"))).isInstanceOf(MalformedAttestation.class).hasMessageContaining("predicate");
  }

  @Test
  void other_json_is_rejected() {
    assertThatThrownBy(() -> parse("{\"runs\": []}")).isInstanceOf(MalformedAttestation.class).hasMessageContaining("not an in-toto Statement");
  }

  private static AttestationDocument parse(String json) {
    return AttestationDocument.parse(json.getBytes(UTF_8));
  }

  private static SigningKey newKey() throws GeneralSecurityException {
    return SigningKey.ofPem(Pem.text("PRIVATE KEY", KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded()));
  }
}

package dev.agwp.app.admin;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveFile;
import dev.agwp.server.testing.Signer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code agwp-server attestation verify}, which needs neither server nor database. */
final class AttestationCommandTest {
  private static final String HEX = "ab".repeat(32);

  @TempDir
  private Path folder;
  private final Signer signer = Signer.ed25519();
  private final Signer other = Signer.p256();

  @Test
  void an_envelope_that_a_given_key_signed_is_verified_and_says_what_it_is_about() throws IOException {
    String statement = Signer.statement("[{\"digest\":{\"sha256\":\"" + HEX + "\"}}]",
        "{\"job_id\":\"j1\",\"fencing_token\":2,\"principal\":\"ci\\u001b[2J\"}");
    String envelope = file("envelope.json", signer.signed(statement));

    Ran verified = verify(envelope, "--key", key(other), "--key", key(signer), "--subject", "sha256:" + HEX, "--job", "j1");

    assertThat(verified.status()).as(verified.err()).isZero();
    assertThat(verified.out().lines()).containsExactly(
        "verified",
        "key        " + signer.key().id() + " (Ed25519)",
        "subject    sha256:" + HEX,
        "predicate  https://agwp.dev/attestation/job/v1",
        "job        j1",
        "attempt    2",
        "principal  ci?[2J");
  }

  @Test
  void a_statement_of_v0_1_is_verified_and_says_that_it_is_one() throws IOException {
    String old = Signer.statement(HEX, "j1", 2).replace("Statement/v1", "Statement/v0.1");

    Ran verified = verify(file("envelope.json", signer.signed(old)), "--key", key(signer), "--subject", "sha256:" + HEX, "--job", "j1");

    assertThat(verified.status()).as(verified.err()).isZero();
    assertThat(verified.out().lines()).startsWith("verified").contains("statement  v0.1", "attempt    2");
    not(verify(file("other.json", Signer.ed25519().signed(old)), "--key", key(signer)), "no valid signature from any of the specified keys");
  }

  @Test
  void verifies_a_sigstore_bundle_against_a_commit_or_sha512_subject() throws IOException {
    String commit = "1f".repeat(20);
    String statement = Signer.statement("[{\"digest\":{\"gitCommit\":\"" + commit + "\",\"sha512\":\"" + HEX + HEX + "\"}}]",
        "{\"job_id\":\"j1\",\"fencing_token\":2,\"result\":\"PASSED\"}");
    String bundle = file("bundle.json", Signer.bundle("application/vnd.dev.sigstore.bundle+json;version=0.2", signer.signed(statement)));

    for (String subject : List.of("gitCommit:" + commit, "sha512:" + HEX + HEX)) {
      Ran verified = verify(bundle, "--key", key(signer), "--subject", subject, "--passed");
      assertThat(verified.status()).as(verified.err()).isZero();
      assertThat(verified.out().lines()).contains("subject    " + subject);
    }
    not(verify(bundle, "--key", key(signer), "--subject", "gitCommit:" + "2f".repeat(20)), "not for gitCommit:2f");
    not(verify(bundle, "--key", key(other)), "no valid signature");
  }

  @Test
  void what_is_not_verified_says_why_and_ends_with_1() throws IOException {
    String statement = Signer.statement(HEX, "j1", 2);
    String envelope = file("envelope.json", signer.signed(statement));

    not(verify(envelope, "--key", key(other)), "no valid signature from any of the specified keys");
    not(verify(envelope, "--key", key(signer), "--subject", "sha256:" + "cd".repeat(32)), "the attestation is for [sha256:" + HEX
        + "], not for sha256:cd");
    not(verify(envelope, "--key", key(signer), "--job", "j2"), "the attestation is for job j1, not for j2");
    not(verify(file("bare.json", statement), "--key", key(signer)), "the statement is not signed");
    not(verify(file("text", "nonsense"), "--key", key(signer)), "not one well-formed JSON object");
    not(verify(file("changed.json", signer.signed(statement).replace("\"payload\":\"ey", "\"payload\":\"IH")), "--key", key(signer)), "");
  }

  @Test
  void signed_failure_is_not_verified_unless_any_result_is_accepted() throws IOException {
    String statement =
        Signer.statement("[{\"digest\":{\"sha256\":\"" + HEX + "\"}}]", "{\"job_id\":\"j1\",\"fencing_token\":2,\"result\":\"FAILED\"}");
    String failed = file("failed.json", signer.signed(statement));
    String passed = file("passed.json", signer.signed(statement.replace("FAILED", "PASSED")));
    String silent = file("silent.json", signer.signed(statement.replace("result", "other")));

    not(verify(failed, "--key", key(signer)), "the result is FAILED, not PASSED; to accept it, specify --any-result");
    assertThat(verify(file("warned.json", signer.signed(statement.replace("FAILED", "WARNED"))), "--key", key(signer)).status()).isZero();
    assertThat(verify(failed, "--key", key(signer), "--passed", "--any-result").status()).isEqualTo(2);
    assertThat(verify(failed, "--key", key(signer), "--any-result").out().lines()).startsWith("verified").endsWith("result     FAILED");
    not(verify(failed, "--key", key(signer), "--passed"), "the result is FAILED, not PASSED");
    not(verify(silent, "--key", key(signer), "--passed"), "has no result");
    assertThat(verify(passed, "--key", key(signer), "--passed").status()).isZero();
  }

  @Test
  void wrong_usage_ends_with_2() throws IOException {
    String envelope = file("envelope.json", signer.signed(Signer.statement(HEX, "j1", 2)));

    assertThat(verify(envelope).err()).contains("--key");
    Ran noKey = verify(envelope, "--key", file("text", "nonsense"));
    assertThat(noKey.status()).isEqualTo(2);
    assertThat(noKey.err()).contains("not a PEM file with a block BEGIN PUBLIC KEY");
    String missing = folder.resolve("none").toString();
    for (Ran unreadable : List.of(verify(missing, "--key", key(signer)), verify(envelope, "--key", missing))) {
      assertThat(unreadable.status()).isEqualTo(2);
      assertThat(unreadable.err()).contains(missing + ": does not exist").doesNotContain("Exception");
    }
    assertThat(here("attestation").status()).isEqualTo(2);
    assertThat(here("attestation", "verify", "--help").out()).contains("--subject", "Exit status: 0 verified");
  }

  @Test
  void an_attestation_is_found_in_a_file_of_an_archive() throws IOException {
    byte[] envelope = signer.signed(Signer.statement(HEX, "j1", 2)).getBytes(StandardCharsets.UTF_8);
    try (ArchiveFile jobs = Archive.in(folder).begin(Instant.EPOCH)) {
      jobs.add(Map.of("job_id", "j0"));
      jobs.add(Map.of("job_id", "j1", "attestation", Map.of("body", envelope)));
      jobs.add(Map.of("job_id", "j2", "attestation", Map.of()));
      jobs.keepAs("jobs");
    }
    String file = Archive.toRead(folder).files("jobs").get(0).toString();

    assertThat(verify(file, "--key", key(signer), "--job", "j1").out()).startsWith("verified").contains("job        j1");
    assertThat(verify(file, "--key", key(signer)).err()).contains("--job is required to select a job");
    assertThat(verify(file, "--key", key(signer), "--job", "j0").err()).contains("there is no attestation for job j0");
    assertThat(verify(file, "--key", key(signer), "--job", "j2").err()).contains("there is no attestation for job j2");
    String damaged = file("damaged.jsonl.gz", "nonsense");
    assertThat(verify(damaged, "--key", key(signer), "--job", "j1").err()).contains(damaged + " cannot be read");
  }

  private static void not(Ran finished, String why) {
    assertThat(finished.status()).isEqualTo(1);
    assertThat(finished.out()).isEmpty();
    assertThat(finished.err()).startsWith("NOT VERIFIED: ").contains(why).doesNotContain("\tat ");
  }

  private String key(Signer of) throws IOException {
    return file(of.key().id().substring("sha256:".length()), Signer.pem("PUBLIC KEY", of.key().publicHalf().der()));
  }

  private String file(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content).toString();
  }

  private static Ran verify(String file, String... options) {
    List<String> args = new ArrayList<>(List.of("attestation", "verify", file));
    args.addAll(List.of(options));
    return here(args.toArray(String[]::new));
  }
}

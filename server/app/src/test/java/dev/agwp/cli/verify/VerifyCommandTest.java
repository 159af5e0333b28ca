package dev.agwp.cli.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.testing.Signer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code agwp verify} on statements that the test signs. */
final class VerifyCommandTest {
  private static final String COMMIT = "ab".repeat(20);

  private final Signer signer = Signer.ed25519();

  @TempDir
  private Path directory;

  @Test
  void a_statement_for_another_spelling_of_a_number_is_rejected() throws IOException {
    sign(digest("payload_digest", "{\"go\":1.2}") + digest("verbatim_payload_digest", "{\"go\":1.20}"));

    assertThat(verify("payload: {go: 1.20}")).extracting(Ran::status, Ran::err).containsExactly(0, "");
    Ran other = verify("payload: {go: 1.2}");
    assertThat(other.status()).isOne();
    assertThat(other.out()).contains("spells a number differently");
  }

  @Test
  void an_older_statement_verifies_with_a_warning_only_if_the_payload_has_a_number() throws IOException {
    sign(digest("payload_digest", "{\"go\":[1.2]}"));
    Ran number = verify("payload: {go: [1.20]}");
    sign(digest("payload_digest", "{\"go\":\"1.2\"}"));
    Ran string = verify("payload: {go: '1.2'}");

    assertThat(number.status()).isZero();
    assertThat(number.err()).contains("Warning: unit: the statement does not record how the payload's numbers were spelled");
    assertThat(string).extracting(Ran::status, Ran::err).containsExactly(0, "");
  }

  @Test
  void the_workers_warnings_are_printed() throws IOException {
    sign(digest("payload_digest", "{}") + "\"warnings\": [\"the checkout has Git LFS pointers\"], ");

    assertThat(verify("payload: {}").err()).contains("Warning: unit: the checkout has Git LFS pointers");
  }

  @Test
  void payload_check_counts_as_unsandboxed() throws IOException {
    write("unit.json", signer, "unit", "PASSED", "j", "");

    Ran ran = verifyChecks("unit: {queue: ci}");

    assertThat(ran.status()).isOne();
    assertThat(ran.out()).contains("the check ran without a sandbox", "--allow-unsandboxed-check unit=PEM");
  }

  @Test
  void exception_for_one_check_extends_neither_to_other_checks_nor_to_other_keys() throws IOException {
    Signer scanner = Signer.ed25519();
    String exception = "--allow-unsandboxed-check=scan=" + Files.writeString(directory.resolve("scanner.pub"), scanner.key().publicHalf().pem());
    String both = "scan: {queue: ci}, unit: {queue: ci}";
    write("scan.json", scanner, "scan", "PASSED", "j", "");
    assertThat(verifyChecks("scan: {queue: ci}", exception).status()).isZero();

    write("unit.json", signer, "unit", "PASSED", "j", "");
    assertThat(verifyChecks(both, exception).out()).contains("scan  verified", "unit  rejected  unit.json: the check ran without a sandbox");

    write("unit.json", scanner, "unit", "PASSED", "j", "");
    assertThat(verifyChecks(both, exception, "--allow-unsandboxed").out()).contains("unit  rejected  unit.json: no valid signature");

    write("scan.json", signer, "scan", "PASSED", "j", "");
    assertThat(verifyChecks("scan: {queue: ci}", exception).status()).isOne();
    assertThat(verifyChecks("scan: {queue: ci}", "--allow-unsandboxed-check=scan")).extracting(Ran::status).isEqualTo(2);
  }

  @Test
  void newest_signed_result_of_the_same_check_decides() throws IOException {
    write("pass.json", signer, "unit", "PASSED", "j9", finishedAt(2));
    write("older.json", signer, "unit", "FAILED", "j8", finishedAt(1));
    write("untrusted.json", Signer.ed25519(), "unit", "FAILED", "j7", finishedAt(9));
    write("other-definition.json", signer, "unit", "FAILED", "j6", finishedAt(9) + "\"job_type\": \"other\", ");
    assertThat(verify("payload: {}").status()).isZero();

    write("newer.json", signer, "unit", "FAILED", "j5", finishedAt(3));
    Ran failed = verify("payload: {}");
    assertThat(failed.status()).isOne();
    assertThat(failed.out()).contains("pass.json: a newer run failed (newer.json)");

    write("rerun.json", signer, "unit", "PASSED", "j4", finishedAt(4));
    assertThat(verify("payload: {}").out()).contains("unit  verified  rerun.json");
  }

  @Test
  void results_without_a_time_are_ordered_by_job() throws IOException {
    write("c.json", signer, "unit", "PASSED", "j1", "");
    write("b.json", signer, "unit", "FAILED", "j2", "");
    assertThat(verify("payload: {}").status()).isOne();

    write("a.json", signer, "unit", "PASSED", "j3", "");
    assertThat(verify("payload: {}").status()).isZero();
  }

  private static String finishedAt(int day) {
    return "\"finished_at\": \"2026-01-0" + day + "T00:00:00Z\", ";
  }

  private static String digest(String field, String json) {
    return "\"" + field + "\": {\"sha256\": \"" + Sha256.hex(json.getBytes(UTF_8)) + "\"}, ";
  }

  private void sign(String fields) throws IOException {
    write("unit.json", signer, fields + "\"job_id\": \"j\", \"check\": \"unit\", \"result\": \"PASSED\"");
  }

  private void write(String file, Signer by, String check, String result, String jobId, String fields) throws IOException {
    write(file, by,
        fields + digest("payload_digest", "{}") + "\"job_id\": \"%s\", \"check\": \"%s\", \"result\": \"%s\"".formatted(jobId, check, result));
  }

  private void write(String file, Signer by, String fields) throws IOException {
    String statement =
        Signer.statement("[{\"digest\": {\"gitCommit\": \"" + COMMIT + "\"}}]", "{" + fields + ", \"fencing_token\": 1, \"queue\": \"ci\"}");
    Files.writeString(Files.createDirectories(directory.resolve("out")).resolve(file), by.signed(statement));
  }

  private Ran verify(String fields) throws IOException {
    return verifyChecks("unit: {queue: ci, " + fields + "}", "--allow-unsandboxed");
  }

  private Ran verifyChecks(String entries, String... options) throws IOException {
    Path checks = Files.writeString(directory.resolve("checks.yaml"), "checks: {" + entries + "}");
    Path key = Files.writeString(directory.resolve("key.pub"), signer.key().publicHalf().pem());
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> arguments =
        new ArrayList<>(List.of(directory.resolve("out").toString(), "--checks", checks.toString(), "--commit", COMMIT, "--key", key.toString()));
    arguments.addAll(List.of(options));
    int status = new CommandLine(new VerifyCommand()).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
        .execute(arguments.toArray(String[]::new));
    return new Ran(status, out.toString(), err.toString());
  }
}

package dev.agwp.cli.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.attestation.Sha256;
import dev.agwp.checks.file.ChecksFile;
import dev.agwp.cli.Agwp;
import dev.agwp.server.testing.Signer;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code inputs} of a check, in the checks file and in {@code agwp verify}. */
final class InputsTest {
  private static final String CHECKS = "checks: {unit: {inputs: [src], run: make}}";
  private static final String PAYLOAD = "{\"agwp_run_v1\":{\"inputs\":[\"src\"],\"script\":\"make\",\"timeout_seconds\":3600}}";
  private static final String COMMIT = "git add src pytest.ini && git -c user.name=Test -c user.email=test@example.com commit -qm Change";

  private final Signer signer = Signer.ed25519();

  @TempDir
  private Path directory;

  @Test
  void exclusions_are_normalized_and_validated() {
    assertThat(parse("checks: {unit: {inputs: [src, '!./docs/'], run: make}}").checks().get(0).files().inputs()).containsExactly("!docs", "src");
    assertThatThrownBy(() -> parse("checks: {unit: {inputs: [src, '!../docs'], run: make}}")).hasMessageContaining("must be a relative path");
    assertThatThrownBy(() -> parse("checks: {unit: {inputs: [src, '!'], run: make}}")).hasMessageContaining("must be a relative path");
  }

  @Test
  void gate_does_not_resume_a_run_with_the_first_digest_version() {
    String firstVersion = "{\"unit\":{\"payload\":" + PAYLOAD + ",\"queue\":\"checks\",\"timeout_seconds\":4500}}";

    assertThat(parse(CHECKS).digest()).isNotEqualTo(Sha256.of(firstVersion.getBytes(UTF_8)));
  }

  @Test
  void statements_of_both_digest_versions_verify_until_their_inputs_change() throws IOException {
    Command.installed("git", "git");
    Files.writeString(directory.resolve("checks.yaml"), CHECKS);
    Files.writeString(directory.resolve("key.pub"), signer.key().publicHalf().pem());
    shell("git init -q && mkdir src && touch src/main pytest.ini && " + COMMIT);
    sign("first", 1, "src");
    sign("second", 2, "pytest.ini src");
    assertThat(verify("first").orThrow()).contains("reused from");
    assertThat(verify("second").orThrow()).contains("reused from");

    shell("echo changed > pytest.ini && " + COMMIT);
    assertThat(verify("second").output()).contains("the inputs differ", "NOT VERIFIED");

    shell("echo changed > src/main && " + COMMIT);
    assertThat(verify("first").output()).contains("the inputs differ", "NOT VERIFIED");
  }

  /** Signs a pass of another commit that has these files of {@code HEAD}. */
  private void sign(String proof, int version, String paths) throws IOException {
    String inputs = "{\"check\":\"unit\",\"payload\":%s,\"received\":{},\"version\":%d}\0%s".formatted(PAYLOAD, version,
        shell("git ls-tree -r -z HEAD " + paths));
    String commit = "ab".repeat(20);
    String statement = Signer.statement("[{\"digest\": {\"gitCommit\": \"" + commit + "\"}}]", """
        {"job_id": "j", "fencing_token": 1, "check": "unit", "queue": "checks", "result": "PASSED", "payload_digest": {"sha256": "%s"},
         "input_digest": {"sha256": "%s"}, "execution": {"commit": "%s", "sandbox": "bubblewrap"}}
        """.formatted(Sha256.hex(PAYLOAD.getBytes(UTF_8)), Sha256.hex(inputs.getBytes(UTF_8)), commit));
    Files.writeString(Files.createDirectory(directory.resolve(proof)).resolve("unit.json"), signer.signed(statement));
  }

  private Command.Finished verify(String proof) {
    return Command.run(directory, Command.java("-cp", System.getProperty("java.class.path"), Agwp.class.getName(), "verify", proof, "--checks",
        "checks.yaml", "--key", "key.pub"));
  }

  private String shell(String script) {
    return Command.run(directory, List.of("sh", "-ec", script)).orThrow();
  }

  private static ChecksFile parse(String checks) {
    return ChecksFile.parse(checks.getBytes(UTF_8), "checks.yaml");
  }
}

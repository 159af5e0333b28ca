package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The packaged jars gate a real git repository. */
@CiTier
@Timeout(300)
final class GateEndToEndTest {
  private static final Path AGWP = Path.of("../server/cli/target/agwp.jar").toAbsolutePath();
  private static final Path WORKER = Path.of("../sdk-java/worker/target/ag-worker.jar").toAbsolutePath();
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String CHECKS = """
      checks:
        lint: {queue: ci, payload: {target: lint}}
        unit:
          queue: ci
          after: [lint]
          payload: {target: unit, seed: 9007199254740993, ratio: 0.10000000000000000001, go: 1.20, id: 1.234E+59, name: "é"}
      """;

  private final List<Process> processes = new ArrayList<>();

  @TempDir
  private Path directory;
  private Path repository;
  private ServerProcess server;

  @BeforeEach
  void setUp() throws IOException {
    Command.installed("git", "git");
    Command.installed("openssl", "openssl");
    repository = Files.createDirectory(directory.resolve("repository"));
    Files.writeString(repository.resolve("checks.yaml"), CHECKS);
    shell("git init -q; git config user.name Test; git config user.email test@example.com");
    commit("echo ok > lint; echo ok > unit");
    server = ServerProcess.start(directory);
  }

  @AfterEach
  void tearDown() throws InterruptedException {
    for (Process process : processes) {
      if (process.isAlive()) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
      }
    }
    server.close();
  }

  @Test
  void a_paused_worker_loses_its_check_and_each_check_gets_one_statement_that_verify_accepts() throws IOException, InterruptedException {
    Process paused = worker("paused");
    Process gate = start("gate", agwp("gate", "checks.yaml", "--commit", "HEAD", "--timeout", "4m", "--attestations", "../out"));
    await().atMost(PATIENCE).until(() -> Files.exists(directory.resolve("paused.began")));
    Command.signal("STOP", paused.toHandle());
    worker("healthy");
    await().atMost(PATIENCE).until(() -> Files.exists(directory.resolve("healthy.began")));
    // The stale worker finishes first, while its successor holds the job.
    Files.createFile(directory.resolve("paused.finish"));
    Command.signal("CONT", paused.toHandle());
    awaitOutput("paused", "lost");
    paused.destroy();
    paused.waitFor();
    Files.createFile(directory.resolve("healthy.finish"));

    assertThat(gate.waitFor()).as(output("gate")).isZero();
    assertThat(run(agwp("audit", "list", "--json")).orThrow().lines().filter(event -> event.contains("\"job_completed\""))).hasSize(2);
    JsonNode lint = new ObjectMapper().readTree(DsseEnvelope.parse(Files.readAllBytes(directory.resolve("out/lint.json"))).payload());
    assertThat(lint.at("/predicate/fencing_token").asInt()).isEqualTo(2);
    assertThat(lint.at("/predicate/worker").asText()).isEqualTo("healthy");
    assertThat(run(agwp("jobs", "attestation", lint.at("/predicate/job_id").asText())).orThrow())
        .isEqualTo(Files.readString(directory.resolve("out/lint.json")));

    // A second commit fails its unit check.
    commit("echo bad > unit");
    assertThat(run(agwp("gate", "checks.yaml", "--attestations", "../failed")).status()).isOne();
    server.close();

    assertThat(verify("out", "checks.yaml", "HEAD~", "healthy").orThrow()).contains("lint  verified", "unit  verified");
    assertRejected(verify("out", "checks.yaml", "HEAD", "healthy"), "lint.json: commit is " + shell("git rev-parse HEAD~").strip());
    assertRejected(verify("out", "checks.yaml", "HEAD~", "paused"), "lint.json: no valid signature from a specified key");
    assertRejected(verify("failed", "checks.yaml", "HEAD", "healthy"), "unit.json: result is FAILED, expected PASSED");
    assertRejected(verifyWith(CHECKS.replace("740993", "740992")), "unit.json: payload digest is sha256:");
    assertRejected(verifyWith(CHECKS.replace("0001,", "00010,")), "unit.json: the payload spells a number differently");
    assertRejected(verifyWith(CHECKS.replace("lint: {queue: ci", "lint: {queue: trusted")), "lint.json: queue is ci, expected trusted");
    assertRejected(verifyWith(CHECKS.replace("lint: {", "lint: {type: lint.strict, ")), "lint.json: type is missing, expected lint.strict");
    // The name of a file proves nothing.
    Files.copy(directory.resolve("out/lint.json"), directory.resolve("out/docs.json"));
    assertRejected(verifyWith(CHECKS + "  docs: {queue: ci, payload: {target: lint}}\n"), "docs  missing");
  }

  @Test
  void the_gate_outlasts_a_server_restart_and_a_signal_cancels_its_checks() throws IOException, InterruptedException {
    Process gate = start("gate", agwp("gate", "checks.yaml"));
    awaitOutput("gate", "lint  queued");
    server.close();
    awaitOutput("gate", "is unavailable; retrying");
    server = ServerProcess.startWith(directory, "--port", String.valueOf(server.uri().getPort()));
    worker("slow");
    awaitOutput("gate", "lint  running");

    Command.signal("TERM", gate.toHandle());

    assertThat(gate.waitFor()).isEqualTo(2);
    assertThat(output("gate")).contains("Interrupted. Cancelled: lint, unit.");
    assertThat(run(agwp("jobs", "list", "--state", "cancelled", "--json")).orThrow().lines()).hasSize(2);
  }

  /** Starts a worker with its own key. Its command waits for NAME.finish, then requires the committed file of the target to contain "ok". */
  private Process worker(String name) throws IOException {
    shell("cd ..; openssl genpkey -algorithm ed25519 -out NAME.pem; openssl pkey -in NAME.pem -pubout -out NAME.pub".replace("NAME", name));
    String command = "touch \"$0.began\"; until [ -e \"$0.finish\" ]; do sleep 0.1; done; grep ok \"$AGWP_PAYLOAD_TARGET\"";
    return start(name, Command.java("-jar", WORKER.toString(), "--queue", "ci", "--label", name, "--lease", "6", "--checkout", repository.toString(),
        "--key", "../" + name + ".pem", "--", "sh", "-c", command, directory.resolve(name).toString()));
  }

  private Finished verify(String attestations, String checks, String commit, String key) {
    return run(agwp("verify", "../" + attestations, "--checks", checks, "--commit", commit, "--key", "../" + key + ".pub",
        "--allow-unsandboxed"));
  }

  private Finished verifyWith(String checks) throws IOException {
    return verify("out", Files.writeString(directory.resolve("changed.yaml"), checks).toString(), "HEAD~", "healthy");
  }

  private static void assertRejected(Finished verify, String reason) {
    assertThat(verify.status()).as(verify.output()).isOne();
    assertThat(verify.output()).contains(reason, "NOT VERIFIED");
  }

  private void commit(String change) {
    shell(change + "; git add .; git commit -qm Change");
  }

  private String shell(String script) {
    return Command.run(repository, List.of("sh", "-ec", script)).orThrow();
  }

  private static List<String> agwp(String... arguments) {
    return Stream.concat(Command.java("-jar", AGWP.toString()).stream(), Stream.of(arguments)).toList();
  }

  private ProcessBuilder process(List<String> command) {
    ProcessBuilder process = new ProcessBuilder(command).directory(repository.toFile());
    process.environment().remove("AGWP_TOKEN");
    process.environment().put("AGWP_SERVER", server.uri().toString());
    return process;
  }

  private Finished run(List<String> command) {
    return Command.run(process(command));
  }

  private Process start(String name, List<String> command) throws IOException {
    Process process = process(command).redirectErrorStream(true).redirectOutput(directory.resolve(name + ".out").toFile()).start();
    processes.add(process);
    return process;
  }

  private void awaitOutput(String name, String text) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(output(name)).contains(text));
  }

  private String output(String name) throws IOException {
    return Files.readString(directory.resolve(name + ".out"));
  }
}

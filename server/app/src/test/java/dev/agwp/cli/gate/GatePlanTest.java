package dev.agwp.cli.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.CanonicalJson;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.run.GitTree;
import dev.agwp.checks.run.InputDigest;
import dev.agwp.cli.Agwp;
import dev.agwp.cli.client.Json;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The reasons of {@code agwp gate --plan}. Each check is named after what is wrong with its result for the previous commit. */
@Timeout(120)
final class GatePlanTest {
  private static final String COMMIT = "git -c user.name=Test -c user.email=test@example.com commit -q --allow-empty -m Change";
  private static final String TOOLCHAIN = "sha256:" + "1".repeat(64);
  private static final String CHECKS = Stream.of("reused", "new", "other-inputs", "old", "buried", "unsandboxed", "toolchain", "no-worker", "failed",
      "unsigned", "unregistered", "revoked", "no-statement", "malformed", "mismatch", "artifact")
      .map(name -> "  " + name + ": {inputs: [src], run: make, queue: " + (name.equals("no-worker") ? "idle" : "checks") + "}\n")
      .collect(Collectors.joining("", "checks:\n", ""));

  private final TestDatabase database = TestDatabase.sqlite();
  private final Signer signer = Signer.ed25519().addedFor("local", database);
  private final Signer revoked = Signer.ed25519().addedFor("local", database);
  private final Api api = database.serve();
  private final Path directory;
  private final String previousCommit;
  private final GitTree tree;

  GatePlanTest(@TempDir Path directory) throws IOException {
    Command.installed("git", "git");
    this.directory = directory;
    Files.writeString(directory.resolve("checks.yaml"), CHECKS);
    previousCommit = shell("git init -q && mkdir src && touch src/main && git add src && " + COMMIT + " && git rev-parse HEAD").strip();
    tree = GitTree.parse(shell(COMMIT + " && git ls-tree -r -z HEAD").getBytes(UTF_8));
  }

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void the_plan_names_why_each_result_is_not_reused() throws IOException {
    api.post("/v1/workers/toolchain", "{\"queues\": [\"checks\"], \"worker\": \"w\", \"toolchain\": \"" + TOOLCHAIN + "\"}").ok();
    Stream.of("old", "buried").forEach(name -> pass(name, predicate -> {}));
    database.change("update reusable_result set finished_at = finished_at - 8 * 86400000");
    database.change("update job set finished_at = finished_at - 8 * 86400000");
    Consumer<ObjectNode> otherInputs = predicate -> predicate.put("input_digest", "sha256:" + "0".repeat(64));
    Stream.generate(() -> "buried").limit(10).forEach(name -> pass(name, otherInputs));
    Stream.of("reused", "no-worker", "failed").forEach(name -> pass(name, predicate -> {}));
    pass("other-inputs", otherInputs);
    pass("unsandboxed", predicate -> predicate.withObjectProperty("execution").put("sandbox", "none"));
    pass("toolchain", predicate -> predicate.withObjectProperty("execution").put("toolchain", "sha256:" + "2".repeat(64)));
    pass("mismatch", predicate -> predicate.put("queue", "other"));
    pass("artifact", predicate -> predicate.putArray("artifacts").addObject().put("name", "dist/app").put("digest", "sha256:" + "3".repeat(64)));
    run("failed", "failed", predicate -> predicate.put("result", "FAILED"), signedBy(signer));
    run("unsigned", "passed", predicate -> {}, Signer::bare);
    run("unregistered", "passed", predicate -> {}, signedBy(Signer.ed25519()));
    run("revoked", "passed", predicate -> {}, signedBy(revoked));
    run("no-statement", "passed", predicate -> {}, statement -> "\"summary\": \"none\"");
    run("malformed", "passed", predicate -> {}, statement -> Signer.bare("{}"));
    revoked.revoke(database);

    Map<String, String> plan = plan();

    assertThat(plan.remove("malformed")).startsWith("run: its last run passed, but its attestation is not a valid statement: ");
    assertThat(plan).containsOnly(
        Map.entry("reused", "reuse: passed with the same inputs for " + previousCommit.substring(0, 12)),
        Map.entry("new", "run: no signed pass of the last 7d has these inputs"),
        Map.entry("other-inputs", "run: no signed pass of the last 7d has these inputs"),
        Map.entry("old", "run: its last pass is older than 7d; see --reuse-within"),
        Map.entry("buried", "run: its last pass is older than 7d; see --reuse-within"),
        Map.entry("unsandboxed", "run: its last pass ran without a sandbox"),
        Map.entry("toolchain", "run: its last pass ran with another toolchain"),
        Map.entry("no-worker", "run: the server knows no toolchain of the queue's workers"),
        Map.entry("failed", "run: its last run with these inputs failed"),
        Map.entry("unsigned", "run: its last pass was not signed"),
        Map.entry("unregistered", "run: its last pass was not signed by a key that is registered for its worker"),
        Map.entry("revoked", "run: the key of its last pass was revoked, or a later run with these inputs failed"),
        Map.entry("no-statement", "run: its last run passed, but it has no attestation, which a worker with --run-checks always writes"),
        Map.entry("mismatch", "run: its last run passed, but its statement does not match: queue is other, expected checks"),
        Map.entry("artifact", "run: the artifact dist/app of its last pass is not stored"));
    assertThat(api.get("/v1/gates").ok().get("gates")).isEmpty();
  }

  private Map<String, String> plan() throws IOException {
    String json = Command.run(directory, Command.java("-cp", System.getProperty("java.class.path"), Agwp.class.getName(), "gate", "checks.yaml",
        "--plan", "--json", "--server", api.base().toString())).orThrow();
    Map<String, String> steps = new LinkedHashMap<>();
    Json.MAPPER.readTree(json.substring(json.indexOf('{'))).get("checks")
        .forEach(step -> steps.put(step.get("name").asText(), step.get("action").asText() + ": " + step.get("reason").asText()));
    return steps;
  }

  private static UnaryOperator<String> signedBy(Signer key) {
    return statement -> Signer.enveloped(key.signed(statement));
  }

  private void pass(String name, Consumer<ObjectNode> changePredicate) {
    run(name, "passed", changePredicate, signedBy(signer));
  }

  /** Runs a check for the previous commit. {@code attest} turns its statement into a field of the completion. */
  private void run(String name, String outcome, Consumer<ObjectNode> changePredicate, UnaryOperator<String> attest) {
    Check check = ChecksFile.parse(CHECKS.getBytes(UTF_8), "checks.yaml").checks().stream().filter(each -> each.name().equals(name)).findFirst()
        .orElseThrow();
    api.post("/v1/jobs", check.fields().deepCopy().put("name", name).put("subject", "gitCommit:" + previousCommit).toString()).ok();
    JsonNode job = api.post("/v1/jobs/claim", "{\"queues\": [\"" + check.queue() + "\"], \"worker\": \"w\"}").ok().at("/jobs/0");
    ObjectNode predicate = Json.MAPPER.createObjectNode().put("job_id", job.get("job_id").asText()).put("fencing_token", 1).put("check", name)
        .put("queue", check.queue()).put("result", "PASSED").put("payload_digest", CanonicalJson.digest(check.payload()))
        .put("input_digest", InputDigest.of(name, check.payload(), Map.of(), tree.select(check.files().inputs())));
    predicate.putObject("execution").put("commit", previousCommit).put("sandbox", "bubblewrap").put("toolchain", TOOLCHAIN);
    changePredicate.accept(predicate);
    String statement = Signer.statement("[{\"digest\": {\"gitCommit\": \"" + previousCommit + "\"}}]", predicate.toString());
    api.post("/v1/jobs/" + job.get("job_id").asText() + "/complete",
        "{\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \"" + outcome + "\", " + attest.apply(statement) + "}").ok();
  }

  private String shell(String script) {
    return Command.run(directory, List.of("sh", "-ec", script)).orThrow();
  }
}

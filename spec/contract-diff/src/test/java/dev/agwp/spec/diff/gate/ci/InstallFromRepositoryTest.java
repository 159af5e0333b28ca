package dev.agwp.spec.diff.gate.ci;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pre-commit hook and the GitHub Action build contract-diff themselves and check a project that has no jar. */
@CiTier
final class InstallFromRepositoryTest {
  private static final String INIT = "git init -q -b main && git config user.name test && git config user.email test@agwp.example";
  private static final String COMMIT = "git add . && git commit -q -m change";
  private static final String ORIGINAL = """
      openapi: 3.0.3
      info: {title: Shop, version: 1.0.0}
      paths:
        /orders:
          get: {operationId: listOrders, responses: {'200': {description: All.}}}
      """;
  private static final String COMPATIBLE = ORIGINAL + "    put: {operationId: putOrder, responses: {'200': {description: Done.}}}\n";
  private static final String BREAKING = ORIGINAL.replace("get:", "post:");

  /** Holds the AGWP repository and the cache, so that the tests share one build. */
  @TempDir
  private static Path shared;
  private static Path agwp;

  @TempDir
  private Path project;
  private Path document;

  /** pre-commit clones a commit, so the working tree is copied into a repository of its own. */
  @BeforeAll
  static void commitTheSources() throws IOException {
    Command.installed("git", "git");
    agwp = Files.createDirectory(shared.resolve("agwp"));
    run(Checkout.ROOT, "tar --exclude=target -cf - .pre-commit-hooks.yaml .github .mvn $(find . -name target -prune -o -name pom.xml -print)"
        + " spec/{openapi.yaml,src/main,attestation,contract-diff} | tar -xf - -C \"$AGWP\"").orThrow();
    run(agwp, INIT + " && " + COMMIT + " && git tag v0.0.1").orThrow();
  }

  @BeforeEach
  void createTheProject() throws IOException {
    document = Files.writeString(Files.createDirectory(project.resolve("api")).resolve("openapi.yaml"), ORIGINAL);
    run(project, INIT).orThrow();
  }

  @Test
  void hook_accepts_a_compatible_change_and_rejects_a_breaking_change() throws IOException {
    installHook("api/openapi.yaml");
    run(project, COMMIT).orThrow();
    Files.writeString(document, COMPATIBLE);
    assertThat(run(project, COMMIT).orThrow()).containsPattern("contract-diff\\.+Passed");
    Files.writeString(document, BREAKING);

    Command.Finished commit = run(project, COMMIT);

    assertBreakReported(commit);
    assertThat(commit.output()).as("the jar is cached").doesNotContain("building");
    assertThat(run(project, "git show HEAD:api/openapi.yaml").orThrow()).isEqualTo(COMPATIBLE);
  }

  @Test
  void hook_checks_the_staged_document_and_passes_its_options_on() throws IOException {
    installHook("api/openapi.yaml, --format=github");
    run(project, COMMIT).orThrow();
    Files.writeString(document, BREAKING);
    run(project, "git add api").orThrow();
    Files.writeString(document, ORIGINAL);

    Command.Finished commit = run(project, "git commit -m change");

    assertBreakReported(commit);
    assertThat(commit.output()).contains("::error file=api/openapi.yaml");
  }

  @Test
  void hook_finds_a_committed_break_on_a_branch() throws IOException {
    installHook("api/openapi.yaml");
    run(project, COMMIT + " && git checkout -q -b change").orThrow();
    Files.writeString(document, BREAKING);
    run(project, "SKIP=contract-diff git commit -a -m change").orThrow();

    assertBreakReported(run(project, "pre-commit run contract-diff --from-ref main --to-ref HEAD"));
  }

  @Test
  void hook_rejects_a_misspelled_path() throws IOException {
    installHook("api/openapi.yml");

    Command.Finished commit = run(project, COMMIT);

    assertThat(commit.status()).isEqualTo(1);
    assertThat(commit.output()).contains("git does not track 'api/openapi.yml'");
  }

  @Test
  void action_accepts_a_compatible_change_and_rejects_a_breaking_change() throws IOException {
    run(project, COMMIT + " && git remote add origin .").orThrow();
    Path action = agwp.resolve("spec/contract-diff");

    Files.writeString(document, COMPATIBLE);
    runAction(action, "").orThrow();
    Files.writeString(document, BREAKING);
    assertBreakReported(runAction(action, ""));
    assertThat(runAction(action, "missing.jar").output()).as("the input jar overrides the build").contains("missing.jar");
  }

  @Test
  void copied_action_runs_the_jar_in_tools() throws IOException {
    run(project, COMMIT + " && git remote add origin .").orThrow();
    run(project, """
        mkdir -p tools .github/actions/contract-diff
        cp "$AGWP/spec/contract-diff/action.yml" .github/actions/contract-diff
        cp "$("$AGWP/spec/contract-diff/build.sh")" tools/contract-diff.jar
        """).orThrow();
    Files.writeString(document, BREAKING);

    assertBreakReported(runAction(project.resolve(".github/actions/contract-diff"), ""));
  }

  @Test
  void cache_key_depends_on_the_sources_and_not_on_their_location() {
    String printPath = "spec/contract-diff/build.sh --print-path";
    String original = run(agwp, printPath).orThrow();
    run(project, "git clone -q \"$AGWP\" copy").orThrow();
    Path copy = project.resolve("copy");

    assertThat(run(copy, printPath).orThrow()).isEqualTo(original);
    assertThat(run(copy, "echo >> spec/contract-diff/src/main/java/dev/agwp/spec/diff/Rule.java; " + printPath).orThrow()).isNotEqualTo(original);
  }

  @Test
  @Thorough
  void build_downloads_no_kotlin_and_no_test_dependencies() {
    run(project, "CI=true XDG_CACHE_HOME=$PWD MAVEN_OPTS=\"$MAVEN_OPTS -Dmaven.repo.local=$PWD/downloads\" \"$AGWP/spec/contract-diff/build.sh\"")
        .orThrow();

    assertThat(run(project, "find downloads -name '*.jar' -o -name '*.exe'").orThrow()).contains("picocli")
        .doesNotContain("kotlin", "protoc", "junit-jupiter", "assertj", "openapi-diff");
  }

  private static void assertBreakReported(Command.Finished result) {
    assertThat(result.output()).contains("listOrders", "removed");
    assertThat(result.status()).isEqualTo(1);
  }

  /** Installs the hook with the configuration that contract-diff.md shows. */
  private void installHook(String args) throws IOException {
    Command.installed("pre-commit", "pre-commit");
    String page = Files.readString(Checkout.path("spec/contract-diff.md"));
    String configuration = Pattern.compile("(?s)```yaml\n(repos:.*?)```").matcher(page).results().findFirst().orElseThrow().group(1);
    Files.writeString(project.resolve(".pre-commit-config.yaml"),
        configuration.replace("REF", "v0.0.1").replace("$AGWP_REPO", agwp.toUri().toString()).replace("api/openapi.yaml", args));
    run(project, "pre-commit install").orThrow();
  }

  /** Runs the action's shell steps until one fails, as a runner does for a pull request. The cache steps need GitHub and are left out. */
  private Command.Finished runAction(Path action, String jar) throws IOException {
    Map<String, String> context = new HashMap<>(Map.of("inputs.document", "api/openapi.yaml", "inputs.jar", jar));
    StringBuilder log = new StringBuilder();
    for (JsonNode step : new YAMLMapper().readTree(action.resolve("action.yml").toFile()).at("/runs/steps")) {
      if (!step.has("run") || (step.has("if") && !context.containsKey(step.get("if").asText()))) {
        continue;
      }
      Path outputs = Files.writeString(project.resolve("outputs"), "");
      ProcessBuilder shell = shell(project, step.get("run").asText());
      shell.environment().putAll(Map.of("GITHUB_ACTION_PATH", action.toString(), "GITHUB_OUTPUT", outputs.toString(),
          "GITHUB_STEP_SUMMARY", "summary.md", "GITHUB_BASE_REF", "main"));
      step.path("env").forEachEntry(
          (name, expression) -> shell.environment().put(name, context.getOrDefault(expression.asText().replaceAll("[${} ]", ""), "")));
      Command.Finished result = Command.run(shell);
      log.append(result.output());
      if (result.status() != 0) {
        return new Command.Finished(result.status(), log.toString());
      }
      for (String line : Files.readAllLines(outputs)) {
        String[] output = line.split("=", 2);
        context.put("steps." + step.get("id").asText() + ".outputs." + output[0], output[1]);
      }
    }
    return new Command.Finished(0, log.toString());
  }

  private static Command.Finished run(Path directory, String script) {
    return Command.run(shell(directory, script));
  }

  private static ProcessBuilder shell(Path directory, String script) {
    ProcessBuilder shell = new ProcessBuilder("bash", "-eo", "pipefail", "-c", script).directory(directory.toFile());
    shell.environment().remove("CONTRACT_DIFF_JAR");
    shell.environment().putAll(Map.of("AGWP", agwp.toString(), "XDG_CACHE_HOME", shared.resolve("cache with spaces").toString(),
        "PRE_COMMIT_HOME", shared.resolve("pre-commit").toString()));
    return shell;
  }
}

package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts in server/gate as a CI runner would. This test is in the SDK module because it needs agwp.jar and ag-worker. */
@CiTier
final class GateInCiTest {
  private static final Path ROOT = Checkout.ROOT;
  private static final Path RECIPES = ROOT.resolve("server/gate");

  private final Path directory;
  private final Path origin;
  /** The runner's workspace. */
  private final Path project;
  private final String queue = SharedServer.aName();
  private final List<Process> processes = new ArrayList<>();
  /** The values of GitHub expressions, such as {@code inputs.jar}. */
  private final Map<String, String> context = new HashMap<>();
  /** The variables in which the CI service describes the event. */
  private final Map<String, String> event = new HashMap<>();

  GateInCiTest(@TempDir Path directory) {
    this.directory = directory;
    this.origin = directory.resolve("origin.git");
    this.project = directory.resolve("my project");
  }

  @BeforeEach
  void createProject() throws IOException {
    Files.createDirectories(project.resolve("tools"));
    Files.writeString(project.resolve("checks.yaml"), "checks: {lint: {queue: Q}, unit: {queue: Q, after: [lint]}}".replace("Q", queue));
    Files.writeString(project.resolve("check.sh"), """
        echo "$AGWP_JOB_NAME" >> "$1/runs"
        if [ "$AGWP_JOB_NAME" = unit ] && [ -e "$1/broken" ]; then echo 'expected 2, got 3'; exit 1; fi
        """);
    shell("""
        git init -q --bare -b main ../origin.git
        git init -q -b main && git remote add origin "file://$PWD/../origin.git"
        git config user.name a && git config user.email a@agwp.example
        git add . && git commit -qm checks && git push -q origin main
        """);
    event.putAll(Map.of("GITHUB_BASE_REF", "main", "CI_MERGE_REQUEST_TARGET_BRANCH_NAME", "main"));
    context.put("github.event.repository.default_branch", "main");
    Files.createSymbolicLink(project.resolve("tools/agwp.jar"), ROOT.resolve("server/cli/target/agwp.jar"));
    context.put("vars.AGWP_SERVER", SharedServer.uri().toString());
    context.put("inputs.jar", "tools/agwp.jar");
  }

  @AfterEach
  void stopProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void action_summarizes_a_failure_and_reruns_only_the_failed_check() throws IOException {
    startWorker();
    Files.createFile(directory.resolve("broken"));
    context.put("inputs.junit", "gate report.xml");

    Finished failed = Command.run(action(RECIPES));

    assertThat(failed.status()).as(failed.output()).isEqualTo(1);
    assertThat(directory.resolve("summary.md")).content().contains("lint", "unit", "expected 2, got 3");
    assertThat(project.resolve("gate report.xml")).content().contains("<failure");
    Files.delete(directory.resolve("broken"));

    Command.run(action(RECIPES)).orThrow();

    assertThat(directory.resolve("runs")).hasContent("lint\nunit\nunit");
    assertAttestationsAreIn(recipe("github-workflow.yaml").at("/jobs/gate/steps/3/with/path").asText());
  }

  @Test
  void gitlab_job_reports_a_failure_and_reruns_only_the_failed_check() throws IOException {
    JsonNode artifacts = recipe("gitlab-ci.yaml").at("/gate/artifacts");
    Path report = project.resolve(artifacts.at("/reports/junit").asText());
    startWorker();
    Files.createFile(directory.resolve("broken"));

    Finished failed = Command.run(gitlabJob());

    assertThat(failed.status()).as(failed.output()).isEqualTo(1);
    assertThat(report).content().contains("<failure", "expected 2, got 3");
    Files.delete(directory.resolve("broken"));

    Command.run(gitlabJob()).orThrow();

    assertThat(report).content().contains("unit").doesNotContain("<failure");
    assertThat(directory.resolve("runs")).hasContent("lint\nunit\nunit");
    assertAttestationsAreIn(artifacts.at("/paths/0").asText());
  }

  @ParameterizedTest
  @CsvSource({"github, github/5/\\d+/pull/12/lint", "gitlab, gitlab/merge-request/12/lint"})
  void checks_of_a_pull_request_join_its_sequence(String service, String key) throws IOException {
    event.putAll(Map.of("GITHUB_REPOSITORY_ID", "5", "GITHUB_RUN_NUMBER", "34", "CI_MERGE_REQUEST_ID", "12", "CI_PIPELINE_IID", "34"));
    context.put("github.event.pull_request.number", "12");
    startWorker();

    Command.run(service.equals("github") ? action(RECIPES) : gitlabJob()).orThrow();

    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      assertThat(client.listJobs(new ListJobsQuery().queue(queue).name("lint")).getJobs()).singleElement().satisfies(job -> {
        assertThat(job.getSequenceKey()).matches(key);
        assertThat(job.getSequenceMode() + " " + job.getSequenceVersion()).isEqualTo("cancel 34");
      });
    }
  }

  /** Each branch names its check after itself. The default branch has advanced since the commit "landed". */
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "github | change | GITHUB_BASE_REF=release/1 GITHUB_REF=refs/pull/1/merge | release",
      "github | change | github.event.merge_group.base_ref=refs/heads/release/1 GITHUB_REF=refs/heads/gh-readonly-queue/release/1/pr-1 | release",
      "github | change | GITHUB_REF=refs/heads/change | main",
      "github | change | GITHUB_REF=refs/tags/main | main",
      "github | change | GITHUB_REF=refs/heads/change inputs.base=release/1 | release",
      "github | landed | GITHUB_REF=refs/heads/main | landed",
      "github | landed | GITHUB_REF=refs/tags/v1 | landed",
      "gitlab | change | CI_MERGE_REQUEST_TARGET_BRANCH_NAME=release/1 | release",
      "gitlab | change | CI_COMMIT_BRANCH=change | main",
      "gitlab | landed | CI_COMMIT_BRANCH=main | landed"})
  void shallow_clone_runs_base_checks_and_new_ones(String service, String commit, String variables, String check) throws IOException {
    pushBranches();
    // The stale remote-tracking branches of a reused workspace, and a tag that imitates one, must not count.
    shell("""
        rm -rf .git && git init -q && git remote add origin "file://$PWD/../origin.git"
        git fetch -q --depth=1 origin COMMIT && git checkout -qf FETCH_HEAD
        for ref in remotes/origin/main remotes/origin/release/1 tags/origin/main; do git update-ref "refs/$ref" HEAD; done
        """.replace("COMMIT", commit));
    event.clear();
    for (String variable : variables.split(" ", -1)) {
      String[] parts = variable.split("=", 2);
      (variable.matches("(github|inputs)[.].*") ? context : event).put(parts[0], parts[1]);
    }
    startWorker();

    Command.run(service.equals("github") ? action(RECIPES) : gitlabJob()).orThrow();

    assertThat(directory.resolve("runs")).hasContent(commit.equals("landed") ? check : check + "\nchange");
  }

  @Test
  void action_keeps_the_history_of_a_full_clone_and_fetches_only_a_missing_branch() throws IOException {
    pushBranches();
    shell("git update-ref -d refs/remotes/origin/main");
    startWorker();

    Command.run(action(RECIPES)).orThrow();
    shell("git remote set-url origin ../missing.git");
    Command.run(action(RECIPES)).orThrow();
    event.put("GITHUB_BASE_REF", "other");
    Finished unreachable = Command.run(action(RECIPES));

    assertThat(directory.resolve("runs")).hasContent("main\nchange");
    assertThat(shell("git rev-parse --is-shallow-repository")).isEqualTo("false");
    assertThat(unreachable.status()).isEqualTo(2);
    assertThat(unreachable.output()).contains("::error::Cannot fetch other");
  }

  @Test
  void action_reads_its_checks_path_in_both_revisions() throws IOException {
    shell("""
        mkdir ci && echo 'checks: {old: {queue: QUEUE, payload: {ratio: 1.50}}}' > ci/gate.yaml && git add ci && git commit -qm old
        git push -q origin main && sed -i 's/}$/, new: {queue: QUEUE}}/' ci/gate.yaml && git commit -qam new && git push -q origin HEAD:change
        """.replace("QUEUE", queue));
    startWorker();
    context.put("inputs.checks", "ci/gate.yaml");

    Command.run(action(RECIPES)).orThrow();

    assertThat(directory.resolve("runs")).hasContent("old\nnew");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void change_that_first_adds_the_checks_file_runs_its_own_checks(String service) throws IOException {
    shell("git rm -q checks.yaml && git commit -qm none && git push -q origin main && git revert --no-edit HEAD && git push -q origin HEAD:change");
    startWorker();

    Command.run(service.equals("github") ? action(RECIPES) : gitlabJob()).orThrow();

    assertThat(directory.resolve("runs")).hasContent("lint\nunit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void signal_to_the_shell_cancels_the_checks(String service) throws IOException, InterruptedException {
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      ListJobsQuery checks = new ListJobsQuery().queue(queue);
      Process shell = start(service.equals("github") ? action(RECIPES) : gitlabJob());
      await().atMost(Duration.ofMinutes(1)).until(() -> !client.listJobs(checks).getJobs().isEmpty());

      shell.destroy();

      assertThat(shell.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(shell.exitValue()).isNotZero();
      assertThat(client.listJobs(checks).getJobs()).extracting(Job::getState).containsExactly(JobState.CANCELLED, JobState.CANCELLED);
    }
  }

  @Test
  void action_authenticates_with_the_documented_scopes_and_times_out() throws IOException {
    String database = "jdbc:sqlite:" + directory.resolve("agwp.db");
    try (ServerProcess server = ServerProcess.start(ROOT.resolve("server/app/target/agwp-server.jar"), database)) {
      String token = ServerProcess.command("token", "create", "--db", database, "--principal", "ci", "--scope", "enqueue,read,operate",
          "--queue", queue).orThrow().lines().filter(line -> line.startsWith("agwp_")).findFirst().orElseThrow();
      context.putAll(Map.of("vars.AGWP_SERVER", server.uri().toString(), "secrets.AGWP_TOKEN", token, "inputs.timeout", "3s"));

      Finished gate = Command.run(action(RECIPES));

      assertThat(gate.status()).as(gate.output()).isEqualTo(2);
      try (AgwpClient client = AgwpClient.builder(server.uri()).token(token).build()) {
        assertThat(client.listJobs(new ListJobsQuery().queue(queue)).getJobs()).extracting(Job::getState)
            .containsExactly(JobState.CANCELLED, JobState.CANCELLED);
      }
    }
  }

  @Test
  void action_renews_the_oidc_token_through_an_outage_and_cancels_with_the_new_one()
      throws IOException, GeneralSecurityException, InterruptedException {
    String audience = "https://agwp.example/?a&b";
    try (MockGitHubOidc github = new MockGitHubOidc();
        ServerProcess server = ServerProcess.startWith(directory, github.serveOptions(directory, audience));
        AgwpClient client = AgwpClient.builder(server.uri()).token(github.token(audience)).build()) {
      ListJobsQuery checks = new ListJobsQuery().queue(queue);
      github.lifetimeSeconds = 2;
      github.scopes = "enqueue read";
      github.status = 503;
      Process shell = start(oidcAction(server, audience, github.environment()));
      await().atMost(Duration.ofMinutes(1)).until(() -> github.requests.get() >= 2);
      github.status = 200;
      await().atMost(Duration.ofMinutes(1)).until(() -> client.listJobs(checks).getJobs().size() == 2);
      github.status = 503;
      awaitRequests(github, 2);
      github.scopes = "enqueue read operate";
      github.status = 200;
      awaitRequests(github, 2);
      assertThat(shell.descendants()).as("processes that could outlive the step").isEmpty();

      shell.destroy();

      assertThat(shell.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(client.listJobs(checks).getJobs()).extracting(Job::getState).containsExactly(JobState.CANCELLED, JobState.CANCELLED);
    }
  }

  @Test
  void action_reuses_a_fresh_oidc_token_and_does_not_print_it() throws IOException, GeneralSecurityException {
    try (MockGitHubOidc github = new MockGitHubOidc();
        ServerProcess server = ServerProcess.startWith(directory, github.serveOptions(directory, "agwp"))) {
      context.put("inputs.timeout", "10s");

      Finished gate = Command.run(oidcAction(server, "agwp", github.environment()));

      assertThat(gate.output()).contains("Enqueued 2 checks").doesNotContain("eyJ");
      assertThat(github.requests).hasValue(1);
    }
  }

  @Test
  void action_explains_why_it_has_no_oidc_token() throws IOException, GeneralSecurityException {
    try (MockGitHubOidc github = new MockGitHubOidc();
        ServerProcess server = ServerProcess.startWith(directory, github.serveOptions(directory, "agwp"))) {
      github.status = 403;

      Finished notPermitted = Command.run(oidcAction(server, "agwp", Map.of("ACTIONS_ID_TOKEN_REQUEST_URL", "")));
      Finished rejected = Command.run(oidcAction(server, "agwp", github.environment()));
      context.put("secrets.AGWP_TOKEN", "agwp_stored");
      Finished ambiguous = Command.run(oidcAction(server, "agwp", github.environment()));

      assertThat(notPermitted.output()).contains("id-token: write");
      assertThat(rejected.output()).contains("OIDC token", "403");
      assertThat(ambiguous.output()).contains("token or oidc-audience");
      assertThat(List.of(notPermitted, rejected, ambiguous)).extracting(Finished::status).containsOnly(2);
    }
  }

  @Test
  void action_works_in_a_workspace_that_another_user_owns() throws IOException {
    shell("""
        git remote set-url origin "file://ORIGIN" && git fetch -q --depth=1 origin main
        git config --file ../gitconfig safe.directory "ORIGIN"
        """.replace("ORIGIN", origin.toRealPath().toString()));
    Map<String, String> otherOwner =
        Map.of("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1", "GIT_CONFIG_GLOBAL", directory.resolve("gitconfig").toString(), "GIT_CONFIG_NOSYSTEM", "1");
    assertThat(Command.run(with(otherOwner, bash("git status"))).output()).contains("dubious ownership");
    startWorker();

    Command.run(with(otherOwner, action(RECIPES))).orThrow();

    assertThat(directory.resolve("runs")).hasContent("lint\nunit");
  }

  @Test
  void scripts_pass_shellcheck() throws IOException {
    List<String> scripts = new ArrayList<>(recipe("action.yml").at("/runs/steps").findValuesAsText("run"));
    scripts.add(gitlabScript());
    for (String script : scripts) {
      Files.writeString(directory.resolve("step.bash"), script);

      Command.run(directory, List.of(Command.installed("shellcheck", "shellcheck"), "step.bash")).orThrow();
    }
  }

  @Test
  @Thorough
  void action_builds_the_jar_from_its_sources() throws IOException {
    Path sources = Files.createDirectory(directory.resolve("agwp"));
    Command.run(ROOT, List.of("bash", "-c", "git ls-files -z | tar --null -T - -cf - | tar -xf - -C \"$0\"", sources.toString())).orThrow();
    context.remove("inputs.jar");
    startWorker();

    Command.run(action(sources.resolve("server/gate"))).orThrow();

    assertThat(context.get("steps.tool.outputs.cache-key")).matches("agwp-\\d+");
    assertThat(directory.resolve("runs")).hasContent("lint\nunit");
  }

  /** Leaves the workspace on the branch "change". */
  private void pushBranches() throws IOException {
    shell("""
        for branch in landed main release/1 change; do
          git checkout -q -B $branch
          echo "checks: {${branch%/*}: {queue: QUEUE}}" > checks.yaml
          git commit -qam $branch && git push -q origin $branch
        done
        """.replace("QUEUE", queue));
  }

  private String shell(String script) throws IOException {
    return Command.run(bash(script)).orThrow().strip();
  }

  private ProcessBuilder oidcAction(ServerProcess server, String audience, Map<String, String> environment) throws IOException {
    context.putAll(Map.of("vars.AGWP_SERVER", server.uri().toString(), "inputs.oidc-audience", audience));
    return with(environment, action(RECIPES));
  }

  private static void awaitRequests(MockGitHubOidc github, int count) {
    int expected = github.requests.get() + count;
    await().atMost(Duration.ofMinutes(1)).until(() -> github.requests.get() >= expected);
  }

  private static ProcessBuilder with(Map<String, String> environment, ProcessBuilder process) {
    process.environment().putAll(environment);
    return process;
  }

  private void assertAttestationsAreIn(String path) throws IOException {
    try (var files = Files.list(project.resolve(path))) {
      assertThat(files).hasSize(2).allSatisfy(file -> assertThat(file).content().contains("gitCommit", "PASSED"));
    }
  }

  /** Runs the action's shell steps with the example workflow's inputs, except the last step, which it returns. Cache steps need GitHub. */
  private ProcessBuilder action(Path actionPath) throws IOException {
    JsonNode action = recipe("action.yml");
    recipe("github-workflow.yaml").at("/jobs/gate/steps/2/with").forEachEntry((name, value) -> {
      assertThat(action.get("inputs").has(name)).as(name).isTrue();
      if (value.asText().startsWith("${{") || !context.containsKey("inputs." + name)) {
        context.put("inputs." + name, evaluate(value));
      }
    });
    action.get("inputs").forEachEntry((name, input) -> context.putIfAbsent("inputs." + name, input.path("default").asText()));
    List<JsonNode> steps = action.at("/runs/steps").valueStream().filter(step -> step.has("run")).toList();
    for (JsonNode step : steps.subList(0, steps.size() - 1)) {
      if (!step.has("if") || context.containsKey(step.get("if").asText())) {
        Path outputs = Files.writeString(directory.resolve("outputs"), "");
        Command.run(step(step, actionPath)).orThrow();
        Files.readAllLines(outputs).stream().map(line -> line.split("=", 2))
            .forEach(output -> context.put("steps." + step.get("id").asText() + ".outputs." + output[0], output[1]));
      }
    }
    return step(steps.get(steps.size() - 1), actionPath);
  }

  private ProcessBuilder step(JsonNode step, Path actionPath) throws IOException {
    ProcessBuilder shell = with(Map.of("GITHUB_BASE_REF", "", "GITHUB_SHA", shell("git rev-parse HEAD")), bash(step.get("run").asText()));
    shell.environment().putAll(event);
    shell.environment().putAll(Map.of("GITHUB_ACTION_PATH", actionPath.toString(), "RUNNER_TEMP", directory.toString(),
        "GITHUB_OUTPUT", directory.resolve("outputs").toString(), "GITHUB_STEP_SUMMARY", directory.resolve("summary.md").toString()));
    step.path("env").forEachEntry((name, value) -> shell.environment().put(name, evaluate(value)));
    return shell;
  }

  private String evaluate(JsonNode value) {
    return value.asText().startsWith("${{") ? context.getOrDefault(value.asText().replaceAll("[${} ]", ""), "") : value.asText();
  }

  private ProcessBuilder gitlabJob() throws IOException {
    String commit = Command.run(project, List.of("git", "rev-parse", "HEAD")).orThrow().strip();
    ProcessBuilder shell = with(event, bash(gitlabScript()));
    shell.environment().putAll(Map.of("AGWP_SERVER", SharedServer.uri().toString(), "CI_COMMIT_SHA", commit, "CI_DEFAULT_BRANCH", "main"));
    return shell;
  }

  private static String gitlabScript() throws IOException {
    return recipe("gitlab-ci.yaml").at("/gate/script").valueStream().map(JsonNode::asText).collect(Collectors.joining("\n"));
  }

  /** Runs a file, as runners do: with {@code -c}, bash would exec the last command by itself. */
  private ProcessBuilder bash(String script) throws IOException {
    Path file = Files.writeString(Files.createTempFile(directory, "step", ".sh"), script);
    return new ProcessBuilder("bash", "-eo", "pipefail", file.toString()).directory(project.toFile());
  }

  private static JsonNode recipe(String file) throws IOException {
    return new YAMLMapper().readTree(RECIPES.resolve(file).toFile());
  }

  private void startWorker() throws IOException {
    start(new ProcessBuilder(Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker.AgWorker",
        "--server", SharedServer.uri().toString(), "--queue", queue, "--checkout", origin.toString(), "--", "sh", "check.sh",
        directory.toString())));
  }

  private Process start(ProcessBuilder builder) throws IOException {
    Process process = builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    processes.add(process);
    return process;
  }
}

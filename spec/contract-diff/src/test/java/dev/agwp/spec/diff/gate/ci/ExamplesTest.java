package dev.agwp.spec.diff.gate.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.spec.diff.gate.ContractDiffCommand;
import dev.agwp.spec.diff.gate.Run;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import dev.agwp.testing.Tool;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples for other people's CI do what they say, in a clone as a CI makes it. */
@CiTier
final class ExamplesTest {
  private static final Path EXAMPLES = Path.of("").toAbsolutePath();
  private static final String GIT = "git -c user.name=a -c user.email=a@agwp.example";
  private static final String COMMIT = GIT + " commit -q -m change";
  private static final String SHOP = """
      openapi: 3.0.3
      info: {title: Shop, version: 1.0.0}
      paths:
        /orders:
          get: {operationId: listOrders, responses: {'200': {description: All.}}}
      """;

  @TempDir
  private Path folder;
  private Path clone;

  @BeforeEach
  void cloneTheShop() throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    Path origin = Files.createDirectories(folder.resolve("origin/api")).getParent();
    Files.writeString(origin.resolve("api/openapi.yaml"), SHOP);
    run(origin, "git init -q -b main && git config uploadpack.allowAnySHA1InWant true && git add . "
        + "&& git -c user.name=a -c user.email=a@agwp.example commit -q -m 'The shop' && git checkout -q -b change");
    clone = folder.resolve("clone");
    run(folder, "git clone -q --depth 1 --branch change file://" + origin + " clone");
    Files.createDirectories(clone.resolve("tools"));
    writeJar(clone.resolve("tools/contract-diff.jar"), classPath().map(entry -> Path.of(entry).toUri().toString()));
  }

  private static Stream<String> classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
  }

  /** The one that is packaged comes after the tests; this one leads to the same classes. */
  private static void writeJar(Path jar, Stream<String> classPath) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, ContractDiffCommand.class.getName());
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath.collect(Collectors.joining(" ")));
    try (OutputStream file = Files.newOutputStream(jar)) {
      new JarOutputStream(file, manifest).close();
    }
  }

  @Test
  void the_examples_let_an_addition_pass_and_refuse_a_break() throws IOException {
    String github = actionAsTheWorkflowCallsIt();
    String gitlab = "CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git rev-parse HEAD)\n" + gitlabJob();
    String hook = "git add api && " + EXAMPLES.resolve("pre-commit.sh");

    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP + "    put: {operationId: putOrder, responses: {'200': {description: Done.}}}\n");
    for (String script : List.of(github, gitlab, hook)) {
      assertThat(run(clone, script).status()).as(script).isZero();
    }
    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));
    for (String script : List.of(github, gitlab, hook)) {
      assertThat(run(clone, script).status()).as(script).isEqualTo(1);
    }
    assertThat(run(clone, github).output()).contains("::error file=api/openapi.yaml,line=5,title=operation-removed");
    assertThat(clone.resolve("summary.md")).content().contains("1 change fails the check");
    assertThat(clone.resolve("contract.xml")).content().contains("failures=\"1\"").containsPattern(">api/openapi.yaml:5: [^<]*breaks old clients");
    assertThat(run(clone, gitlab).output()).contains("listOrders");
    assertThat(run(clone, hook).output()).contains("--no-verify");
    assertThat(run(clone, gitlabJob()).output()).contains("CI_MERGE_REQUEST_DIFF_BASE_SHA: is not set");
  }

  @Test
  void a_merge_is_compared_with_what_it_was_merged_into_whatever_that_branch_was_before_and_is_now() throws IOException {
    Path origin = folder.resolve("origin");
    Files.writeString(origin.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));
    run(origin,
        "git checkout -q main && " + COMMIT + " -a && git checkout -q change && " + COMMIT + " --allow-empty && git checkout -q -b merged main"
            + " && " + GIT + " merge -q --no-edit change && git checkout -q main")
        .orThrow();
    Files.writeString(origin.resolve("api/openapi.yaml"), SHOP.replace("get:", "post:"));
    run(origin, COMMIT + " -a").orThrow();
    run(clone, "git fetch -q --depth 1 origin merged && git checkout -q FETCH_HEAD").orThrow();

    String github = actionAsTheWorkflowCallsIt().replace("PULL_REQUEST=''", "PULL_REQUEST=$(git -C ../origin rev-parse change)");
    String gitlab = "CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git -C ../origin rev-parse main~2)\n"
        + "CI_MERGE_REQUEST_TARGET_BRANCH_SHA=$(git -C ../origin rev-parse main~1)\n" + gitlabJob();

    assertThat(List.of(run(clone, github), run(clone, gitlab))).allSatisfy(ran -> assertThat(ran.status()).as(ran.output()).isZero());
  }

  @Test
  void where_the_checkout_is_the_pull_request_itself_a_break_in_an_earlier_commit_does_not_pass() throws IOException {
    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));
    run(clone, COMMIT + " -a && " + COMMIT + " --allow-empty").orThrow();

    assertThat(run(clone, actionAsTheWorkflowCallsIt().replace("PULL_REQUEST=''", "PULL_REQUEST=$(git rev-parse HEAD)")).status()).isEqualTo(1);
  }

  @Test
  void the_action_compares_a_document_that_was_moved_with_what_it_was() throws IOException {
    run(clone, "git mv api/openapi.yaml shop.yaml").orThrow();
    Files.writeString(clone.resolve("shop.yaml"), SHOP.replace("get:", "put:"));
    String moved = action(Map.of("document", "shop.yaml", "base-document", "api/openapi.yaml"));

    assertThat(run(clone, moved).output()).contains("::error file=shop.yaml,line=5,title=operation-removed");
  }

  @Test
  void action_compares_every_listed_or_configured_document() throws IOException {
    Files.writeString(clone.resolve("new shop.yaml"), SHOP.replace("Shop", "Other").replace("rders", "ffers"));
    run(clone, "git add 'new shop.yaml'").orThrow();
    String listed = action(Map.of("documents", "new shop.yaml\r\n\n  api/*.yaml \n"));
    run(clone, listed).orThrow();
    assertThat(clone.resolve("summary.md")).content().contains("new shop.yaml");

    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));
    Files.writeString(clone.resolve("contract-diff.yaml"), "base: missing\ndocuments: ['**/openapi.yaml']");
    for (String script : List.of(listed, action(Map.of()), action(Map.of("document", "api/openapi.yaml")))) {
      Command.Finished result = run(clone, script);
      assertThat(result.output()).contains("::error file=api/openapi.yaml,line=5,title=operation-removed");
      assertThat(result.status()).isOne();
    }
  }

  @Test
  void action_passes_a_new_document_but_not_a_misspelled_or_uncommitted_path() throws IOException {
    Files.writeString(clone.resolve("new.yaml"), SHOP);
    assertThat(run(clone, action(Map.of("document", "new.yaml"))).status()).isEqualTo(2);
    run(clone, "git add new.yaml && " + COMMIT).orThrow();

    run(clone, action(Map.of("document", "new.yaml"))).orThrow();
    assertThat(run(clone, action(Map.of("document", "new.yml"))).status()).isEqualTo(2);
    assertThat(run(clone, action(Map.of("document", "new.yaml", "base-document", "old.yaml"))).status()).isEqualTo(2);
  }

  @Test
  void action_does_not_take_a_document_in_a_submodule_for_a_new_one() throws IOException {
    Path origin = folder.resolve("origin");
    run(origin, "git checkout -q main && git -c protocol.file.allow=always submodule add -q ./ shared && " + COMMIT).orThrow();
    run(clone, "git pull -q origin main && git -c protocol.file.allow=always submodule -q update --init").orThrow();
    Files.writeString(clone.resolve("shared/api/openapi.yaml"), SHOP.replace("get:", "put:"));

    assertThat(run(clone, action(Map.of("document", "shared/api/openapi.yaml"))).status()).isEqualTo(2);
  }

  @Test
  void action_rejects_invalid_inputs() throws IOException {
    for (Map<String, String> inputs : List.of(Map.of("document", "a", "documents", "b"), Map.of("base-document", "a"), Map.of("comment", "yes"),
        Map.of("keep-approval", "yes"))) {
      Command.Finished result = run(clone, action(inputs));
      assertThat(result.output()).startsWith("::error::");
      assertThat(result.status()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      # approval-label, keep-approval, event, its label, label of the pull request, status
      api ok,           false,         labeled,     API ok, API ok,  0
      api ok,           false,         synchronize, '',     api ok,  1
      api ok,           false,         labeled,     other,  api ok,  1
      api ok,           true,          synchronize, '',     api ok,  0
      api ok,           true,          unlabeled,   api ok, api ok2, 1
      '',               true,          labeled,     api ok, api ok,  1
      """)
  void label_approves_the_commit_on_which_it_was_added(String input, String keep, String event, String eventLabel, String label, int status)
      throws IOException {
    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));

    Command.Finished result = run(clone,
        event(event, eventLabel, label) + action(Map.of("documents", "api/openapi.yaml", "approval-label", input, "keep-approval", keep)));

    assertThat(result.status()).as(result.output()).isEqualTo(status);
    String summary = Files.readString(clone.resolve("summary.md"));
    assertThat(summary).contains("GET /orders");
    assertThat(summary.contains("Accepted: The pull request has the label api ok.")).as(summary).isEqualTo(status == 0);
  }

  @Test
  void label_does_not_approve_an_invalid_document() throws IOException {
    Files.writeString(clone.resolve("api/openapi.yaml"), "paths: [");

    assertThat(run(clone, event("labeled", "ok", "ok") + action(Map.of("document", "api/openapi.yaml", "approval-label", "ok"))).status())
        .isEqualTo(2);
  }

  /** Writes the payload of a pull request event, and returns the line of shell that names it. */
  private String event(String action, String eventLabel, String label) throws IOException {
    assumeTrue(Command.isInstalled("jq") || Command.inCi(), "jq is not installed");
    Files.writeString(folder.resolve("event.json"), """
        {"action": "%s", "label": {"name": "%s"}, "pull_request": {"labels": [{"name": "other"}, {"name": "%s"}]}}
        """.formatted(action, eventLabel, label));
    return "GITHUB_EVENT_PATH=../event.json\n";
  }

  @Test
  void examples_allow_a_break_of_generated_source() throws IOException {
    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replace("listOrders", "findOrders"));

    assertThat(run(clone, action(Map.of("documents", "api/openapi.yaml"))).status()).isOne();
    run(clone, actionAsTheWorkflowCallsIt()).orThrow();
    run(clone, "CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git rev-parse HEAD)\n" + gitlabJob()).orThrow();
    run(clone, "git add api && " + EXAMPLES.resolve("pre-commit.sh")).orThrow();
  }

  @Test
  void action_passes_the_report_to_the_comment_step() throws IOException {
    String script = "rm -f outputs summary.md\n" + actionAsTheWorkflowCallsIt();
    run(clone, script).orThrow();
    assertThat(clone.resolve("outputs")).content().contains("unchanged=true");

    for (String changed : List.of(SHOP.replace("get:", "put:"), SHOP + "    put: {operationId: putOrder}\n")) {
      Files.writeString(clone.resolve("api/openapi.yaml"), changed);
      run(clone, script);
      assertThat(clone.resolve("outputs")).content().doesNotContain("unchanged");
      assertThat(run(clone, ". ./outputs && cat $report").orThrow()).contains("/orders").isEqualTo(Files.readString(clone.resolve("summary.md")));
    }
  }

  @Test
  void action_works_in_a_workspace_that_another_user_owns() throws IOException {
    String otherOwner = "export GIT_TEST_ASSUME_DIFFERENT_OWNER=1 GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1\n";
    run(clone, "git config remote.origin.uploadpack 'env -u GIT_TEST_ASSUME_DIFFERENT_OWNER git-upload-pack'").orThrow();
    assertThat(run(clone, otherOwner + "git status").output()).contains("dubious ownership");
    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));

    Command.Finished action = run(clone, otherOwner + actionAsTheWorkflowCallsIt());

    assertThat(action.output()).contains("::error file=api/openapi.yaml,line=5,title=operation-removed");
    assertThat(action.status()).isOne();
  }

  @Test
  void the_hook_does_not_take_a_document_in_a_submodule_for_a_new_one() {
    run(clone, "git checkout -q --orphan anew && git rm -q -r -f api && git -c protocol.file.allow=always submodule add -q ../origin api").orThrow();

    Command.Finished hook = run(clone, EXAMPLES.resolve("pre-commit.sh").toString());

    assertThat(hook.status()).isEqualTo(2);
    assertThat(hook.output()).contains("is in the submodule api");
  }

  @Test
  void hook_rejects_a_document_that_git_does_not_track() {
    run(clone, "git rm -q --cached api/openapi.yaml && " + COMMIT).orThrow();

    Command.Finished hook = run(clone, EXAMPLES.resolve("pre-commit.sh").toString());

    assertThat(hook.status()).isEqualTo(2);
    assertThat(hook.output()).contains("git does not track api/openapi.yaml");
  }

  @Test
  void a_tag_that_is_called_as_the_base_branch_does_not_let_a_break_pass() throws IOException {
    for (Path repository : List.of(folder.resolve("origin"), clone)) {
      Files.writeString(repository.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));
    }
    run(folder.resolve("origin"), "git -c user.name=a -c user.email=a@agwp.example commit -q -a -m 'A break' && git tag main").orThrow();

    assertThat(run(clone, actionAsTheWorkflowCallsIt()).status()).isEqualTo(1);
  }

  @Test
  void the_hook_takes_a_new_document_and_sees_a_break_in_a_part_of_another_folder() throws IOException {
    String hook = "git add api orders.yaml && " + EXAMPLES.resolve("pre-commit.sh");
    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replaceFirst("(?s)/orders:.*", "/orders: {\\$ref: ../orders.yaml}"));
    Files.writeString(clone.resolve("orders.yaml"), "get: {operationId: listOrders}");
    run(clone, "git checkout -q --orphan anew && " + hook + " && " + COMMIT).orThrow();
    Files.writeString(clone.resolve("orders.yaml"), "put: {operationId: putOrders}");

    assertThat(run(clone, hook).output()).contains("listOrders", "removed");
    Files.writeString(clone.resolve("orders.yaml"), "get: {operationId: listOrders, parameters: [{name: shop, in: query, required: true}]}");
    assertThat(Run.in(clone, "HEAD:api/openapi.yaml", "api/openapi.yaml", "--format", "github").output()).contains("file=orders.yaml,");
  }

  @Test
  void a_hook_in_a_linked_worktree_counts_from_the_folder_that_it_goes_to() throws IOException {
    Path hook = Files.createDirectories(clone.resolve(".git/hooks")).resolve("pre-commit");
    Files.writeString(hook, "#!/bin/sh\ncd api && java -jar " + clone.resolve("tools/contract-diff.jar") + " HEAD:./openapi.yaml :./openapi.yaml");
    run(clone, "cp api/openapi.yaml . && git add openapi.yaml && " + COMMIT + " && git worktree add -q ../linked && chmod +x " + hook).orThrow();
    Files.writeString(folder.resolve("linked/api/openapi.yaml"), SHOP.replace("get:", "put:"));

    assertThat(run(folder.resolve("linked"), COMMIT + " -a").output()).contains("listOrders", "removed");
  }

  @Test
  void a_revision_that_the_clone_lacks_is_to_be_fetched() {
    assertThat(Run.in(clone, "1234567890".repeat(4) + ":api/openapi.yaml", "api/openapi.yaml").errors()).contains("git fetch");
    assertThat(Run.in(clone, "HEAD:api/other.yaml", "api/openapi.yaml").errors()).contains("does not exist").doesNotContain("git fetch");
  }

  @Test
  void the_advice_for_a_branch_that_the_clone_lacks_is_a_command_that_brings_it() {
    String advice = Run.in(clone, "origin/main:api/openapi.yaml", "api/openapi.yaml").errors();

    run(clone, advice.substring(advice.indexOf("git fetch"))).orThrow();

    assertThat(run(clone, "java -jar tools/contract-diff.jar origin/main:api/openapi.yaml api/openapi.yaml").orThrow()).contains("No difference");
  }

  @Test
  void a_base_whose_revision_is_empty_is_warned_of() {
    assertThat(Run.in(clone, ":api/openapi.yaml", "api/openapi.yaml").errors()).contains("names no revision", "is a variable empty");
    assertThat(Run.in(clone, "HEAD:api/openapi.yaml", ":api/openapi.yaml").errors()).isEmpty();
  }

  @Test
  void the_hook_lets_no_break_pass_for_a_document_that_it_reaches_through_a_link() throws IOException {
    run(clone, "git mv api specs && ln -s specs api && git add api && " + COMMIT).orThrow();
    Files.writeString(clone.resolve("specs/openapi.yaml"), SHOP.replace("get:", "put:"));

    assertThat(run(clone, "git add specs && " + EXAMPLES.resolve("pre-commit.sh")).status()).isNotZero();
  }

  @Test
  void a_run_that_fails_says_in_which_file_its_report_is() throws IOException {
    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));

    assertThat(Run.in(clone, "HEAD:api/openapi.yaml", "api/openapi.yaml", "--output", "report.txt").errors()).contains("report.txt");
  }

  private static String actionAsTheWorkflowCallsIt() throws IOException {
    return action(example("github-workflow.yaml").at("/jobs/contract-diff/steps/2/with"));
  }

  private static String action(Map<String, String> inputs) throws IOException {
    return action(new YAMLMapper().<JsonNode>valueToTree(inputs));
  }

  /** What a runner makes of the step: inputs come from the workflow or their defaults, and go into the environment. */
  private static String action(JsonNode given) throws IOException {
    JsonNode action = example("action.yml");
    JsonNode compare = action.at("/runs/steps").valueStream().filter(step -> step.path("name").asText().equals("Compare")).findFirst().orElseThrow();
    StringBuilder script = new StringBuilder("GITHUB_STEP_SUMMARY=summary.md GITHUB_OUTPUT=outputs RUNNER_TEMP=.. GITHUB_BASE_REF=main\n");
    compare.get("env").forEachEntry((variable, expression) -> {
      String input = expression.asText().replaceFirst("\\$\\{\\{ inputs\\.([\\w-]+) }}", "$1");
      String value = given.path(input).asText(action.get("inputs").path(input).path("default").asText());
      script.append("export ").append(variable).append("='").append(value).append("'\n");
    });
    return script + "JAR=tools/contract-diff.jar\n" + compare.get("run").asText();
  }

  private static String gitlabJob() throws IOException {
    return example("gitlab-ci.yaml").at("/contract-diff/script").valueStream().map(JsonNode::asText).collect(Collectors.joining("\n"));
  }

  private static JsonNode example(String file) throws IOException {
    return new YAMLMapper().readTree(EXAMPLES.resolve(file).toFile());
  }

  @Test
  @Thorough
  void the_examples_fit_the_schemas_of_their_services() {
    Command.run(folder, List.of(Tool.python(), "-m", "venv", "venv")).orThrow();
    Command.run(Checkout.path("spec/lint"), List.of(folder.resolve("venv/bin/pip").toString(), "install", "-q", "-r", "requirements.txt")).orThrow();
    String check = folder.resolve("venv/bin/check-jsonschema") + " --builtin-schema vendor.";

    for (String schemaAndFile : List.of("github-actions action.yml", "github-workflows github-workflow.yaml", "gitlab-ci gitlab-ci.yaml")) {
      run(EXAMPLES, check + schemaAndFile).orThrow();
    }
    assertThat(run(EXAMPLES, check + "github-actions gitlab-ci.yaml").status()).isEqualTo(1);
  }

  @Test
  @Thorough
  void the_scripts_of_the_examples_pass_shellcheck() throws IOException {
    String shellcheck = Command.installed("shellcheck", "shellcheck");
    Files.writeString(folder.resolve("action.bash"), actionAsTheWorkflowCallsIt());
    Files.writeString(folder.resolve("comment.bash"), ActionCommentTest.step().get("run").asText());
    Files.writeString(folder.resolve("gitlab.bash"), gitlabJob());

    assertThat(run(folder, shellcheck + " *.bash " + EXAMPLES + "/*.sh").orThrow()).isEmpty();
  }

  @Test
  @Thorough
  void the_launcher_starts_from_its_archive_and_reports_the_same() throws IOException {
    // Classes are archived from jars only.
    List<String> names = new ArrayList<>();
    for (String module : List.of("spec/contract-diff", "spec", "spec/attestation")) {
      String jar = Path.of(module).getFileName() + "-classes.jar";
      Command.run(Checkout.path(module, "target/classes"), List.of("jar", "cf", folder.resolve(jar).toString(), "dev")).orThrow();
      names.add("../../" + jar);
    }
    Stream<String> libraries = classPath().filter(entry -> entry.matches(".*(jackson|snakeyaml|picocli).*\\.jar"));
    libraries.forEach(library -> names.add(clone.resolve("tools").relativize(Path.of(library)).toString()));
    writeJar(clone.resolve("tools/contract-diff.jar"), names.stream());
    Files.copy(EXAMPLES.resolve("contract-diff.sh"), clone.resolve("tools/contract-diff.sh"));
    Files.writeString(clone.resolve("api/openapi.yaml"), SHOP.replace("get:", "put:"));
    String compare = "tools/contract-diff.sh HEAD:api/openapi.yaml api/openapi.yaml";
    Command.Finished without = run(clone, compare);

    run(clone, compare.replace(" HEAD", " archive HEAD")).orThrow();

    assertThat(without.status()).isEqualTo(1);
    assertThat(run(clone, compare)).isEqualTo(without);
    assertThat(run(clone, "JDK_JAVA_OPTIONS=-Xlog:class+load " + compare).output().lines().filter(line -> line.contains(".ContractDiff source")))
        .singleElement().asString().endsWith("shared objects file");
    assertThat(run(clone, "touch -t 202001010000 tools/contract-diff.jar; " + compare)).as("a stale archive is ignored").isEqualTo(without);
  }

  private static Command.Finished run(Path folder, String script) {
    ProcessBuilder command = new ProcessBuilder("bash", "-e", "-c", script).directory(folder.toFile());
    // As the page says for runs that are short.
    command.environment().put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    return Command.run(command);
  }
}

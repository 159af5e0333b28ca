package dev.agwp.sdk.worker.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.sdk.worker.process.OutputTail;
import dev.agwp.sdk.worker.process.ProcessTree;
import dev.agwp.sdk.worker.process.RedactingStream;
import dev.agwp.spec.git.GitProcess;
import dev.agwp.spec.git.GitResult;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs git in one checkout, with the repository's credentials and without prompts. */
final class CheckoutGit {
  /** Credential helpers and ssh-agent still work. SSH_ASKPASS keeps ssh away from the terminal where setsid is not installed. */
  private static final Map<String, String> NO_PROMPTS = Map.of("GIT_TERMINAL_PROMPT", "0", "GIT_ASKPASS", "", "GCM_INTERACTIVE", "never",
      "SSH_ASKPASS", "false", "SSH_ASKPASS_REQUIRE", "force");
  /** As a checkout uses them, these commands start no hook, filter, helper or daemon. */
  private static final Set<String> CHILDLESS = Set.of("init", "remote", "rev-parse", "for-each-ref");
  private static final String SETTING_COUNT = "GIT_CONFIG_COUNT";
  private static final byte[] NO_INPUT = {};

  private final GitRepository repository;
  private final Duration killGrace;
  private final Path directory;
  private final List<String> options;
  private final Map<String, String> variables;
  private final List<String> secrets;

  CheckoutGit(GitRepository repository, Duration killGrace, Path directory, List<String> options, Map<String, String> variables) {
    this(repository, killGrace, directory, options, variables, repository.secrets());
  }

  private CheckoutGit(GitRepository repository, Duration killGrace, Path directory, List<String> options, Map<String, String> variables,
      List<String> secrets) {
    this.repository = repository;
    this.killGrace = killGrace;
    this.directory = directory;
    this.options = options;
    this.variables = variables;
    this.secrets = secrets;
  }

  /**
   * Returns a git with further settings and values to mask. The settings are in the environment, because other users can read arguments.
   *
   * @param settings as {@link #settings} returns them
   */
  CheckoutGit with(List<String> settings, List<String> moreSecrets) {
    Map<String, String> all = new HashMap<>(variables);
    String earlier = all.getOrDefault(SETTING_COUNT, System.getenv().getOrDefault(SETTING_COUNT, ""));
    int count = earlier.matches("\\d{1,9}") ? Integer.parseInt(earlier) : 0;
    for (String setting : settings) {
      String[] parts = setting.split("\n", 2);
      all.put("GIT_CONFIG_KEY_" + count, parts[0]);
      all.put("GIT_CONFIG_VALUE_" + count, parts.length > 1 ? parts[1] : "true");
      count++;
    }
    all.put(SETTING_COUNT, String.valueOf(count));
    return new CheckoutGit(repository, killGrace, directory, options, all, Stream.concat(secrets.stream(), moreSecrets.stream()).toList());
  }

  /** Returns the settings whose keys match, each as its key, a line break and its value. */
  List<String> settings(String keys) throws IOException, InterruptedException {
    return items(value("config", "-z", "--get-regexp", keys).orElse(""));
  }

  boolean isShallow() throws IOException, InterruptedException {
    return resolve("--is-shallow-repository").equals("true");
  }

  /** Returns the ID of an object, or throws if there is none. */
  String resolve(String revision) throws IOException, InterruptedException {
    return String.join("", list("rev-parse", revision)).strip();
  }

  /** Returns the end of git's output, or throws it as the message if git fails. */
  String run(String... arguments) throws IOException, InterruptedException {
    return run(ProcessBuilder.Redirect.PIPE, arguments);
  }

  String run(ProcessBuilder.Redirect input, String... arguments) throws IOException, InterruptedException {
    return text(run(process -> prepare(process.redirectInput(input)), NO_INPUT, arguments), arguments[0]);
  }

  String run(byte[] input, String... arguments) throws IOException, InterruptedException {
    return text(run(this::prepare, input, arguments), arguments[0]);
  }

  private String text(GitResult result, String command) throws IOException {
    OutputTail output = new OutputTail();
    // Masked before it is truncated, which could split a secret.
    try (OutputStream masked = new RedactingStream(() -> secrets, List.of(output))) {
      masked.write(result.output());
    }
    if (!result.succeeded()) {
      throw new IOException("git " + command + " exited with status " + result.status() + "\n" + output.text());
    }
    return output.text();
  }

  boolean succeeds(String... arguments) throws IOException, InterruptedException {
    return run(this::prepare, NO_INPUT, arguments).succeeded();
  }

  /** Returns the NUL-terminated items that git prints. */
  List<String> list(String... arguments) throws IOException, InterruptedException {
    return items(new String(output(arguments), UTF_8));
  }

  private static List<String> items(String output) {
    return Stream.of(output.split("\0")).filter(item -> !item.isEmpty()).toList();
  }

  List<String> lines(String... arguments) throws IOException, InterruptedException {
    return new String(output(arguments), UTF_8).lines().toList();
  }

  /** Returns git's standard output without the last line break, or nothing if git fails. */
  Optional<String> value(String... arguments) throws IOException, InterruptedException {
    return run(process -> prepare(process.redirectErrorStream(false)), NO_INPUT, arguments).value();
  }

  /** Returns git's standard output. */
  byte[] output(String... arguments) throws IOException, InterruptedException {
    GitResult result = run(process -> prepare(process.redirectErrorStream(false)), NO_INPUT, arguments);
    if (!result.succeeded()) {
      throw new IOException("git " + arguments[0] + " exited with status " + result.status());
    }
    return result.output();
  }

  private GitResult run(Consumer<ProcessBuilder> prepare, byte[] input, String... arguments) throws IOException, InterruptedException {
    // Replacement objects would change the commit's content. Unlike GIT_NO_REPLACE_OBJECTS, the setting also applies to submodules.
    List<String> command = new ArrayList<>(List.of("git", "-c", "gc.auto=0", "-c", "core.useReplaceRefs=false"));
    command.addAll(repository.credentialOptions());
    command.addAll(options);
    command.addAll(List.of(arguments));
    try (ProcessTree tree = ProcessTree.start(List.of(), command, killGrace, prepare)) {
      GitResult result = GitProcess.await(tree.process(), input, GitProcess.TIMEOUT, Duration.ZERO,
          CHILDLESS.contains(arguments[0]) ? tree::closeChildless : tree::close);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (result.status() < 0) {
        throw new IOException(result.errors());
      }
      return result;
    }
  }

  private void prepare(ProcessBuilder process) {
    GitCheckout.enter(directory, process);
    process.environment().remove("AGWP_TOKEN");
    process.environment().putAll(NO_PROMPTS);
    process.environment().putAll(repository.credentialVariables());
    process.environment().putAll(variables);
    // GitCheckout matches English messages.
    process.environment().put("LANGUAGE", "en");
  }
}

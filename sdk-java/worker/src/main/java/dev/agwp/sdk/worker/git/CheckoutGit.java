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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs git in one checkout, with the repository's credentials and without prompts. */
final class CheckoutGit {
  /** Credential helpers and ssh-agent still work. SSH_ASKPASS keeps ssh away from the terminal where setsid is not installed. */
  private static final Map<String, String> NO_PROMPTS = Map.of("GIT_TERMINAL_PROMPT", "0", "GIT_ASKPASS", "", "GCM_INTERACTIVE", "never",
      "SSH_ASKPASS", "false", "SSH_ASKPASS_REQUIRE", "force");
  /** As a checkout uses them, these commands start no hook, filter, helper or daemon. */
  private static final Set<String> CHILDLESS = Set.of("init", "remote", "rev-parse");

  private final GitRepository repository;
  private final Duration killGrace;
  private final Path directory;
  private final List<String> options;
  private final Map<String, String> variables;

  CheckoutGit(GitRepository repository, Duration killGrace, Path directory, List<String> options, Map<String, String> variables) {
    this.repository = repository;
    this.killGrace = killGrace;
    this.directory = directory;
    this.options = options;
    this.variables = variables;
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
    GitResult result = run(process -> prepare(process.redirectInput(input)), arguments);
    OutputTail output = new OutputTail();
    // Masked before it is truncated, which could split a secret.
    try (OutputStream masked = new RedactingStream(repository::secrets, List.of(output))) {
      masked.write(result.output());
    }
    if (!result.succeeded()) {
      throw new IOException("git " + arguments[0] + " exited with status " + result.status() + "\n" + output.text());
    }
    return output.text();
  }

  boolean succeeds(String... arguments) throws IOException, InterruptedException {
    return run(this::prepare, arguments).succeeded();
  }

  /** Returns the NUL-terminated items that git prints. */
  List<String> list(String... arguments) throws IOException, InterruptedException {
    return Stream.of(new String(output(arguments), UTF_8).split("\0")).filter(item -> !item.isEmpty()).toList();
  }

  /** Returns git's standard output. */
  byte[] output(String... arguments) throws IOException, InterruptedException {
    GitResult result = run(process -> prepare(process.redirectErrorStream(false)), arguments);
    if (!result.succeeded()) {
      throw new IOException("git " + arguments[0] + " exited with status " + result.status());
    }
    return result.output();
  }

  private GitResult run(Consumer<ProcessBuilder> prepare, String... arguments) throws IOException, InterruptedException {
    // Replacement objects would change the commit's content. Unlike GIT_NO_REPLACE_OBJECTS, the setting also applies to submodules.
    List<String> command = new ArrayList<>(List.of("git", "-c", "gc.auto=0", "-c", "core.useReplaceRefs=false"));
    command.addAll(repository.credentialOptions());
    command.addAll(options);
    command.addAll(List.of(arguments));
    try (ProcessTree tree = ProcessTree.start(List.of(), command, killGrace, prepare)) {
      GitResult result = GitProcess.await(tree.process(), new byte[0], GitProcess.TIMEOUT, Duration.ZERO,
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

package dev.agwp.sdk.worker.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.sdk.worker.process.OutputTail;
import dev.agwp.sdk.worker.process.ProcessTree;
import dev.agwp.sdk.worker.process.RedactingStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs git in one checkout, with the repository's credentials and without prompts. */
final class Git {
  private static final long READ_TO_END_MS = 5_000;
  /** Credential helpers and ssh-agent still work. SSH_ASKPASS keeps ssh away from the terminal where setsid is not installed. */
  private static final Map<String, String> NO_PROMPTS = Map.of("GIT_TERMINAL_PROMPT", "0", "GIT_ASKPASS", "", "GCM_INTERACTIVE", "never",
      "SSH_ASKPASS", "false", "SSH_ASKPASS_REQUIRE", "force");

  private final GitRepository repository;
  private final Duration killGrace;
  private final Path directory;
  private final List<String> options;
  private final Map<String, String> variables;

  Git(GitRepository repository, Duration killGrace, Path directory, List<String> options, Map<String, String> variables) {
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
    OutputTail output = new OutputTail();
    // Masked before it is truncated, which could split a secret.
    int status = run(new RedactingStream(repository::secrets, List.of(output)), process -> prepare(process.redirectInput(input)), arguments);
    if (status != 0) {
      throw new IOException("git " + arguments[0] + " exited with status " + status + "\n" + output.text());
    }
    return output.text();
  }

  boolean succeeds(String... arguments) throws IOException, InterruptedException {
    return run(OutputStream.nullOutputStream(), this::prepare, arguments) == 0;
  }

  /** Returns the NUL-terminated items that git prints. */
  List<String> list(String... arguments) throws IOException, InterruptedException {
    return Stream.of(new String(output(arguments), UTF_8).split("\0")).filter(item -> !item.isEmpty()).toList();
  }

  /** Returns git's standard output. */
  byte[] output(String... arguments) throws IOException, InterruptedException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status = run(output, process -> prepare(process.redirectErrorStream(false).redirectError(ProcessBuilder.Redirect.DISCARD)), arguments);
    if (status != 0) {
      throw new IOException("git " + arguments[0] + " exited with status " + status);
    }
    return output.toByteArray();
  }

  private int run(OutputStream output, Consumer<ProcessBuilder> prepare, String... arguments) throws IOException, InterruptedException {
    // Replacement objects would change the commit's content. Unlike GIT_NO_REPLACE_OBJECTS, the setting also applies to submodules.
    List<String> command = new ArrayList<>(List.of("git", "-c", "gc.auto=0", "-c", "core.useReplaceRefs=false"));
    command.addAll(repository.credentialOptions());
    command.addAll(options);
    command.addAll(List.of(arguments));
    Thread reader;
    int status;
    try (ProcessTree process = ProcessTree.start(List.of(), command, killGrace, prepare)) {
      process.stdin().close();
      reader = process.outputReader(output);
      reader.start();
      status = process.waitFor();
    }
    reader.join(READ_TO_END_MS);
    return status;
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

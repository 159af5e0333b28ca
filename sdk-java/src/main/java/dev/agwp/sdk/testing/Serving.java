package dev.agwp.sdk.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The process of a server that has said where it listens. */
record Serving(Process process, URI uri) {
  private static final Pattern ADDRESS = Pattern.compile("https?://\\S+");
  private static final long START_SECONDS_MAX = 120;

  /**
   * On a free port, unless the options name one. Empty when the program ended without listening, or took too long and was killed.
   *
   * @param program the command line that {@code serve} follows
   * @param log where its standard error goes
   */
  static Optional<Serving> start(List<String> program, String databaseUrl, List<String> options, ProcessBuilder.Redirect log) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("serve", "--db", databaseUrl));
    command.addAll(options);
    if (options.stream().noneMatch(option -> option.matches("--port(=.*)?"))) {
      command.addAll(List.of("--port", "0"));
    }
    try {
      ProcessBuilder server = new ProcessBuilder(command).redirectError(log);
      // These variables configure a real server, whose files and collector a test must not use.
      server.environment().keySet().removeIf(name -> name.startsWith("AGWP_") || name.startsWith("OTEL_"));
      // For when this process is killed. A server ignores an unknown variable, but would reject an unknown option.
      server.environment().put("AGWP_STOP_WITH_PID", String.valueOf(ProcessHandle.current().pid()));
      Process process = server.start();
      return addressOf(process).map(uri -> new Serving(process, uri));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static Optional<URI> addressOf(Process process) {
    CompletableFuture<Void> inTime = new CompletableFuture<Void>().orTimeout(START_SECONDS_MAX, TimeUnit.SECONDS);
    inTime.exceptionally(late -> {
      kill(process);
      return null;
    });
    // The Java runtime may have written a warning before it.
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    Optional<URI> address = output.lines().flatMap(line -> ADDRESS.matcher(line).results()).map(MatchResult::group).map(URI::create).findFirst();
    inTime.complete(null);
    if (address.isEmpty()) {
      kill(process);
    }
    return address;
  }

  /** As a crash does; when this returns another server can listen on its port. */
  void kill() {
    kill(process);
  }

  // What is on the PATH may be a script, whose child the server is.
  private static void kill(Process process) {
    List<ProcessHandle> children = process.descendants().toList();
    children.forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
    children.forEach(child -> child.onExit().completeOnTimeout(child, 1, TimeUnit.SECONDS).join());
  }
}

package dev.agwp.compat.docs;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the {@code sh} blocks of a Markdown page in one shell, in the set-up that the README describes: the launchers on the PATH, a new server on
 * {@code agwp.db} in the working directory, and AGWP_SERVER. Only the ports 8080 to 8089 are changed, to free ones.
 *
 * <p>A {@code text} block directly after a {@code sh} block is its expected output: the lines must appear in that order, and {@code ...} matches
 * any text. A block after {@code <!-- not run: REASON -->} is skipped.
 */
public final class PageExamples {
  private static final Pattern EXAMPLE =
      Pattern.compile("(?ms)(<!-- not run: [^\\n]+ -->\\s*)?^ *```sh\\n(.*?)^ *```\\n(?:\\s*```text\\n(.*?)^ *```$)?");
  private static final Pattern PORT = Pattern.compile("\\b808\\d\\b");
  private static final String SEPARATOR = "--- next example ---";
  private static final int TIMEOUT_SECONDS = 300;
  private static final String SET_UP = """
      set -eu
      trap 'kill $(jobs -p) $example_server 2> /dev/null || true; wait; while kill -0 $example_server 2> /dev/null; do sleep 0.1; done' EXIT
      agwp-server serve --port 8080 > .server.log 2>&1 &
      example_server=$!
      disown
      export AGWP_SERVER=http://127.0.0.1:8080
      until curl -fso /dev/null $AGWP_SERVER/readyz; do kill -0 $example_server || { cat .server.log; exit 1; }; sleep 0.1; done
      """;

  private final Map<String, String> ports = new HashMap<>();
  private final List<Example> examples;

  private record Example(String script, String expectedOutput) {}

  PageExamples(String markdown) {
    examples = EXAMPLE.matcher(markdown).results().filter(block -> block.group(1) == null)
        .map(block -> new Example(block.group(2).stripTrailing().stripIndent(), Objects.toString(block.group(3), ""))).toList();
  }

  /** Checks one page without Maven: {@code java PageExamples.java PAGE LAUNCHER_DIRECTORY}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    System.out.print(new PageExamples(Files.readString(Path.of(args[0]))).run(Path.of(args[1]), Files.createTempDirectory("agwp-examples")));
  }

  boolean isEmpty() {
    return examples.isEmpty();
  }

  /** Returns the combined output. Throws AssertionError if a command fails or its output differs from the page. */
  String run(Path launchers, Path directory) throws IOException, InterruptedException {
    String script = examples.stream().map(example -> "echo '" + SEPARATOR + "'\n" + example.script()).collect(Collectors.joining("\n"));
    Path log = directory.resolve(".examples.log");
    ProcessBuilder command = new ProcessBuilder("bash", "-c", withFreePorts(SET_UP + script))
        .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    command.environment().keySet().removeIf(name -> name.startsWith("AGWP_"));
    // An example ends before the optimizing compiler pays off.
    command.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    command.environment().put("PATH", launchers.toAbsolutePath() + File.pathSeparator + System.getenv("PATH"));
    Process shell = command.start();
    shell.getOutputStream().close();
    if (!shell.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly().waitFor();
    }
    String output = Files.readString(log);
    String[] outputs = output.split(SEPARATOR, -1);
    if (shell.exitValue() != 0 || outputs.length <= examples.size()) {
      throw new AssertionError("Example %d ended the shell with status %d:%n%s".formatted(outputs.length - 1, shell.exitValue(), output));
    }
    for (int i = 0; i < examples.size(); i++) {
      check(examples.get(i), outputs[i + 1]);
    }
    return output;
  }

  private void check(Example example, String output) {
    var actual = normalizedLines(output).iterator();
    for (String expected : normalizedLines(withFreePorts(example.expectedOutput())).filter(line -> !line.equals("...")).toList()) {
      String pattern = Pattern.quote(expected).replace("...", "\\E.*\\Q");
      do {
        if (!actual.hasNext()) {
          throw new AssertionError("%s%ndid not print%n%s%nbut%s".formatted(example.script(), expected, output));
        }
      } while (!actual.next().matches(pattern));
    }
  }

  private static Stream<String> normalizedLines(String text) {
    return text.lines().map(line -> line.strip().replaceAll("\\s+", " ")).filter(line -> !line.isEmpty());
  }

  private String withFreePorts(String text) {
    return PORT.matcher(text).replaceAll(port -> ports.computeIfAbsent(port.group(), unused -> freePort()));
  }

  private static String freePort() {
    try (ServerSocket socket = new ServerSocket(0)) {
      return String.valueOf(socket.getLocalPort());
    } catch (IOException noPort) {
      throw new UncheckedIOException(noPort);
    }
  }
}

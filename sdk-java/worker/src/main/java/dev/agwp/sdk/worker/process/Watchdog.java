package dev.agwp.sdk.worker.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps one process that ends all running {@link ProcessTree}s when this JVM dies, even by SIGKILL. The watchdog reads the list of trees from a pipe,
 * which the kernel closes with the JVM. It runs beside the commands instead of wrapping them, so it cannot change their input, signals or status.
 */
@NullMarked
public final class Watchdog {
  private static final String SHELL = "/bin/sh";
  /**
   * Waits in a shell, which needs far less memory than a JVM, and starts {@link OrphanKiller} only if trees are left. If Java cannot start, the shell
   * kills each command and its process group.
   */
  private static final String SCRIPT = """
      trap '' HUP INT QUIT TERM
      trees=.
      while read -r line; do trees=$line; done
      [ "$trees" = . ] || echo "$trees" | "$@" || for tree in $trees; do
        case $tree in *:*) kill -s KILL -- "-${tree#*:}" "${tree#*:}" ;; esac
      done
      """;
  /** The options of the supervisor's JVM, such as a debugger's port, could keep a second JVM from starting. */
  private static final Set<String> OMITTED_VARIABLES = Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "AGWP_TOKEN");

  /** Each tree as {@link OrphanKiller} reads it, by its mark. */
  private static final Map<String, String> trees = new LinkedHashMap<>();
  private static @Nullable Process process;

  private Watchdog() {}

  /** Registers a tree that is about to start, and starts the watchdog unless it is running. */
  static synchronized void watch(String mark) throws IOException {
    if (process == null || !process.isAlive()) {
      process = start();
    }
    trees.put(mark, mark);
    send();
  }

  static synchronized void started(String mark, long pid) {
    trees.put(mark, mark + ":" + pid);
    send();
  }

  static synchronized void forget(String mark) {
    trees.remove(mark);
    send();
  }

  /** Ends the watchdog unless a tree is running. The JVM would delay its exit by 0.3 s for the thread that waits for this process. */
  public static synchronized void stopIfIdle() {
    if (process != null && trees.isEmpty()) {
      process.destroyForcibly();
      process = null;
    }
  }

  private static void send() {
    if (process == null) {
      return;
    }
    try {
      process.getOutputStream().write((String.join(" ", trees.values()) + OrphanKiller.END_OF_LIST + "\n").getBytes(US_ASCII));
      process.getOutputStream().flush();
    } catch (IOException killed) {
      // The next command starts another watchdog, which receives the whole list.
    }
  }

  private static Process start() throws IOException {
    List<String> command = new ArrayList<>();
    if (ProcessTree.SETSID != null) {
      // In its own session, the watchdog survives a signal to the supervisor's process group.
      command.add(ProcessTree.SETSID);
    }
    if (new File(SHELL).canExecute()) {
      command.addAll(List.of(SHELL, "-c", SCRIPT, "agwp-watchdog"));
    }
    command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m", "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), OrphanKiller.class.getName()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().removeAll(OMITTED_VARIABLES);
    return builder.start();
  }
}

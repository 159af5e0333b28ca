package dev.agwp.sdk.worker.process;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command and all processes it started. It runs in a session of its own where {@code setsid} is at hand, so that a grandchild whose
 * parent has gone is still found by that. Who left that too is found by a mark in its environment. The
 * {@link Watchdog} ends the tree if this process is killed.
 */
@NullMarked
public final class ProcessTree implements AutoCloseable {
  public static final long TERM_MS = 2_000;
  private static final int READ_BYTES_MAX = 64 * 1024;
  static final @Nullable String SETSID = onPath("setsid");
  static final String MARK = "AGWP_PROCESS_TREE";
  private static final int SHEBANG_BYTES_MAX = 256;
  private static final Pattern SHEBANG = Pattern.compile("#![ \\t]*(/[!-~]+\\r?)[ \\t\\n]");

  private final Process process;
  private final String mark;
  private final Duration killGrace;
  private boolean killed;

  private ProcessTree(Process process, String mark, Duration killGrace) {
    this.process = process;
    this.mark = mark;
    this.killGrace = killGrace;
  }

  /**
   * Starts a command with the default time between SIGTERM and SIGKILL.
   *
   * @param prepare sets the environment, and where input and output go if not to pipes of this process
   * @throws NoSuchFileException when there is no such program
   * @throws IOException when it cannot be started
   */
  public static ProcessTree start(List<String> command, Consumer<ProcessBuilder> prepare) throws IOException {
    return start(List.of(), command, Duration.ofMillis(TERM_MS), prepare);
  }

  /**
   * Starts a command through a launcher.
   *
   * @param launcher a program, with its arguments, that replaces itself with the command; may be empty
   * @param killGrace the time between SIGTERM and SIGKILL
   */
  public static ProcessTree start(List<String> launcher, List<String> command, Duration killGrace, Consumer<ProcessBuilder> prepare)
      throws IOException {
    List<String> line = new ArrayList<>(launcher);
    line.addAll(command);
    if (SETSID != null) {
      line.add(0, SETSID);
    }
    ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
    prepare.accept(builder);
    if (File.separatorChar == '/') {
      // setsid would say "no such file" with a status of its own, which would pass for the command's, and without it both faults are one.
      requireProgram(command.get(0), builder.directory());
    }
    String mark = UUID.randomUUID().toString();
    // Beside the marks of trees that this process is in: what it starts belongs to those too.
    builder.environment().put(MARK, (System.getenv().getOrDefault(MARK, "") + " " + mark).strip());
    Process process;
    try {
      // The mark is registered first, so that the command never runs unwatched.
      Watchdog.watch(mark);
      process = builder.start();
    } catch (IOException notStarted) {
      Watchdog.forget(mark);
      throw notStarted;
    } catch (OutOfMemoryError noThread) {
      // Java starts the thread that waits for a process after that process, which would run on unseen.
      TreeKiller.killMarked(mark);
      Watchdog.forget(mark);
      throw new IOException("cannot create a thread to wait for it; raise the process limit", noThread);
    }
    Watchdog.started(mark, process.pid());
    return new ProcessTree(process, mark, killGrace);
  }

  /** Whether commands run in their own session. Otherwise, the terminal's Ctrl-C reaches them directly. */
  public static boolean hasOwnSession() {
    return SETSID != null;
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  public Process process() {
    return process;
  }

  public OutputStream stdin() {
    return process.getOutputStream();
  }

  public InputStream stdout() {
    return process.getInputStream();
  }

  /** Returns a thread, not yet started, that copies the output to the sink and then closes the sink. */
  public Thread outputReader(OutputStream sink) {
    return reader(stdout(), sink, "ag-worker-stdout");
  }

  /** As {@link #outputReader}, for a command whose standard error is not redirected. */
  public Thread errorReader(OutputStream sink) {
    return reader(process.getErrorStream(), sink, "ag-worker-stderr");
  }

  private static Thread reader(InputStream source, OutputStream sink, String name) {
    Thread reader = new Thread(() -> copy(source, sink), name);
    reader.setDaemon(true);
    return reader;
  }

  private static void copy(InputStream stdout, OutputStream sink) {
    byte[] buffer = new byte[READ_BYTES_MAX];
    try (stdout; sink) {
      for (int count = stdout.read(buffer); count >= 0; count = stdout.read(buffer)) {
        sink.write(buffer, 0, count);
      }
    } catch (IOException killed) {
      // The output ends here.
    }
  }

  public int waitFor() throws InterruptedException {
    return process.waitFor();
  }

  /** Returns the exit status, or nothing if the command is still running after the timeout. */
  public OptionalInt waitFor(Duration timeout) throws InterruptedException {
    return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS) ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
  }

  /** Closes the tree of a command that starts no other process. If the command has exited, that saves a search of all processes. */
  public synchronized void closeChildless() {
    if (!process.isAlive()) {
      killed = true;
      Watchdog.forget(mark);
    }
    close();
  }

  /** Ends what is left of the tree: asked first, killed soon after. */
  @Override
  public void close() {
    close(killGrace);
  }

  /** As {@link #close()}, but the other processes get at most this much of the grace period after the command itself has exited. */
  public synchronized void close(Duration afterCommand) {
    if (killed) {
      return;
    }
    killed = true;
    new TreeKiller(mark, process.toHandle()).kill(killGrace, afterCommand);
    Watchdog.forget(mark);
  }

  private static void requireProgram(String program, File workingDirectory) throws IOException {
    File file = new File(program).isAbsolute() ? new File(program) : new File(workingDirectory, program);
    String path = program.contains(File.separator) ? file.getPath() : onPath(program);
    if (path == null || !isProgram(new File(path))) {
      if (program.contains(File.separator) && file.exists()) {
        throw new IOException("it is not an executable file");
      }
      throw new NoSuchFileException(program, null, "there is no such program");
    }
    requireInterpreter(new File(path));
  }

  private static void requireInterpreter(File program) throws IOException {
    if (!program.canRead()) {
      return;
    }
    try (InputStream content = new FileInputStream(program)) {
      Matcher shebang = SHEBANG.matcher(new String(content.readNBytes(SHEBANG_BYTES_MAX), StandardCharsets.ISO_8859_1));
      if (shebang.lookingAt() && !isProgram(new File(shebang.group(1)))) {
        throw new NoSuchFileException(program.getPath(), null, "its interpreter " + shebang.group(1).replace("\r", "\\r") + " is not installed");
      }
    }
  }

  private static @Nullable String onPath(String program) {
    for (String folder : System.getenv().getOrDefault("PATH", "/bin:/usr/bin").split(File.pathSeparator, -1)) {
      File file = new File(folder, program);
      if (isProgram(file)) {
        return file.getPath();
      }
    }
    return null;
  }

  private static boolean isProgram(File file) {
    return file.isFile() && file.canExecute();
  }
}

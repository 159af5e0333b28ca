package dev.agwp.sdk.worker.process;

import static dev.agwp.sdk.worker.process.ProcessTree.MARK;
import static dev.agwp.sdk.worker.process.ProcessTree.SETSID;

import dev.agwp.sdk.nullness.NullMarked;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and ends the processes of a {@link ProcessTree}. The caller need not be the parent of the command. */
@NullMarked
final class TreeKiller {
  private static final long KILL_MS = 5_000;
  /** How long a file descriptor is waited for: without one Java can neither see a process nor end it. */
  private static final long DESCRIPTOR_MS = 60_000;
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final Path PROCESSES = Path.of("/proc");
  private static final boolean ALL_ARE_SEEN = Files.exists(PROCESSES.resolve("self/stat"));
  private static final int STAT_STATE = 0;
  private static final int STAT_GROUP = 2;
  private static final int STAT_SESSION = 3;

  private final String mark;
  private final OptionalLong pid;
  private final Optional<ProcessHandle> command;

  TreeKiller(String mark, ProcessHandle command) {
    this.mark = mark;
    this.pid = OptionalLong.of(command.pid());
    this.command = Optional.of(command);
  }

  /** For a command that may have exited. Its process ID, if known, still identifies its group and its session. */
  TreeKiller(String mark, OptionalLong pid) {
    this.mark = mark;
    this.pid = pid;
    this.command = pid.isPresent() ? ProcessHandle.of(pid.getAsLong()) : Optional.empty();
  }

  /** Sends SIGTERM, and SIGKILL after the grace period. */
  void kill(Duration killGrace) {
    kill(killGrace, killGrace);
  }

  /** As {@link #kill(Duration)}, but the grace period lasts at most {@code afterCommand} beyond the exit of the command itself. */
  void kill(Duration killGrace, Duration afterCommand) {
    Set<ProcessHandle> found = new LinkedHashSet<>(command.stream().toList());
    lookFor(found);
    // The group as one, since no search is as fast as a fork. And each once: many take a second signal for an order to leave out their cleaning up.
    boolean isAsked = groupSignalled("TERM");
    // Who has ended since the look may have started another before.
    if (!isAsked && found.stream().noneMatch(ProcessHandle::isAlive) && !lookFor(found)) {
      return;
    }
    found.stream().filter(each -> !isAsked || ALL_ARE_SEEN && !isLed(each, STAT_GROUP)).forEach(ProcessHandle::destroy);
    long graceEndNanos = after(killGrace.toMillis());
    waitUntilGone(Set.copyOf(command.stream().toList()), graceEndNanos);
    waitUntilGone(found, System.nanoTime() + Math.min(graceEndNanos - System.nanoTime(), afterCommand.toNanos()));
    groupSignalled("KILL");
    found.forEach(ProcessHandle::destroyForcibly);
    // They may start others until the last moment.
    long untilNanos = after(KILL_MS);
    boolean areMore = true;
    while (areMore) {
      areMore = lookFor(found) && untilNanos - System.nanoTime() > 0;
      found.forEach(ProcessHandle::destroyForcibly);
    }
    waitUntilGone(found, untilNanos);
  }

  private static long after(long ms) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** Adds those that there are now, parents first; whether any of them is new. */
  private boolean lookFor(Set<ProcessHandle> found) {
    long untilNanos = after(DESCRIPTOR_MS);
    while (true) {
      try {
        Stream<ProcessHandle> strays = ALL_ARE_SEEN ? ProcessHandle.allProcesses().filter(this::isOfTree) : markedAccordingToPs(mark).stream();
        return found.addAll(Stream.concat(command.stream().filter(ProcessHandle::isAlive).flatMap(ProcessHandle::descendants), strays).toList());
      } catch (RuntimeException noDescriptor) {
        if (System.nanoTime() - untilNanos > 0) {
          throw noDescriptor;
        }
        pause();
      }
    }
  }

  /** Whether the command leads its group, or its session. */
  private boolean isLed(ProcessHandle handle, int field) {
    return SETSID != null && pid.isPresent() && stat(handle, field).equals(String.valueOf(pid.getAsLong()));
  }

  /** Not so one of another user, which could be waited for but not ended. */
  private boolean isOfTree(ProcessHandle handle) {
    return environment(handle).map(variables -> variables.contains(mark) || isLed(handle, STAT_SESSION))
        // A program that holds secrets hides its environment from its own user too.
        .orElseGet(() -> isLed(handle, STAT_SESSION) && handle.info().user().equals(ProcessHandle.current().info().user()));
  }

  /** Finds the processes with a mark where there is no /proc, as on macOS. The option "e" appends the environment to each command line. */
  static List<ProcessHandle> markedAccordingToPs(String mark) {
    Pattern marked = Pattern.compile("^ *(\\d+) .*" + MARK + "=[0-9a-f -]*" + Pattern.quote(mark), Pattern.MULTILINE | Pattern.UNIX_LINES);
    ProcessBuilder ps = new ProcessBuilder("/bin/ps", "axeww", "-o", "pid,command").redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream listing = ps.start().getInputStream()) {
      return marked.matcher(new String(listing.readAllBytes(), StandardCharsets.ISO_8859_1)).results()
          .flatMap(line -> ProcessHandle.of(Long.parseLong(line.group(1))).stream()).toList();
    } catch (IOException | OutOfMemoryError noPsOrNoThread) {
      return List.of();
    }
  }

  /** Kills the processes with a mark immediately, without starting a process or a thread. */
  static void killMarked(String mark) {
    ProcessHandle.allProcesses().filter(each -> environment(each).orElse("").contains(mark)).forEach(ProcessHandle::destroyForcibly);
  }

  private static Optional<String> environment(ProcessHandle handle) {
    try {
      return Optional.of(Files.readString(PROCESSES.resolve(handle.pid() + "/environ"), StandardCharsets.ISO_8859_1));
    } catch (IOException goneOrHidden) {
      return Optional.empty();
    }
  }

  private boolean groupSignalled(String name) {
    if (SETSID == null || pid.isEmpty()) {
      return false;
    }
    try {
      Process kill = new ProcessBuilder("kill", "-" + name, "--", "-" + pid.getAsLong())
          .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
      return uninterrupted(() -> kill.waitFor()) == 0;
    } catch (IOException | OutOfMemoryError noKillProgramOrNoThread) {
      return false;
    }
  }

  private static void waitUntilGone(Set<ProcessHandle> all, long untilNanos) {
    for (ProcessHandle handle : all) {
      while (untilNanos - System.nanoTime() > 0 && isRunning(handle)) {
        // Not onExit: of a process that is no child it asks on a thread of its own, for ever where nobody removes the entry.
        pause();
      }
    }
  }

  private static void pause() {
    uninterrupted(() -> {
      TimeUnit.NANOSECONDS.sleep(LOOK_NANOS);
      return 0;
    });
  }

  /** Not so when only its entry is left, until its parent asks how it ended: a first process that never does keeps it for ever. */
  private static boolean isRunning(ProcessHandle handle) {
    return handle.isAlive() && !stat(handle, STAT_STATE).equals("Z");
  }

  /** Empty where it is not told. @param field counted from the first behind the name */
  private static String stat(ProcessHandle handle, int field) {
    try {
      String stat = Files.readString(PROCESSES.resolve(handle.pid() + "/stat"), StandardCharsets.ISO_8859_1);
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ");
      return field < fields.length ? fields[field] : "";
    } catch (IOException goneOrNotToldHere) {
      return "";
    }
  }

  private interface Wait {
    int run() throws InterruptedException;
  }

  /** Killing goes on although the thread was interrupted: that interrupt is the very reason for it. */
  private static int uninterrupted(Wait wait) {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return wait.run();
        } catch (InterruptedException again) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

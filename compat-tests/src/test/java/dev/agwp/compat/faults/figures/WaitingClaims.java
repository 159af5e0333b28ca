package dev.agwp.compat.faults.figures;

import dev.agwp.compat.faults.figures.Goal.Measured;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** As many claims wait at one server as may, and then a job comes for each. */
final class WaitingClaims {
  private static final int CLAIMS = 10_000;
  private static final String QUEUE = "awaited";
  private static final long MEBIBYTES_MAX = 1_024;
  private static final double PERCENT_MAX = 5;
  private static final double SERVED_SECONDS_MAX = 5;
  /** Of the time for which they wait, what is kept for them to be served in. */
  private static final Duration TO_BE_SERVED = Duration.ofSeconds(10);
  private static final Duration RESTED = Duration.ofSeconds(5);
  /** What Linux counts the time of a thread in. */
  private static final Duration TICK = Duration.ofMillis(10);
  /** Of the line of a thread in /proc: its time in user mode and in the kernel. */
  private static final Pattern OF_COMPILER = Pattern.compile("\\(C\\d CompilerThre\\)(?: \\S+){11} (\\d+) (\\d+)");
  /** In the first ones the JVM's compiler takes as much of the processor as the server does; they end when it takes less than a tenth. */
  private static final int FIRST_ROUNDS_MAX = 20;
  private static final int WARM_AT_ONE_IN = 10;
  /** Of which the median counts: one alone is as the compiler happened to be busy. */
  private static final int COUNTED_ROUNDS = 3;

  private WaitingClaims() {}

  private record Served(long claims, double seconds) {}

  /** Both in percent of a core. */
  private record Watched(double all, double ofCompiler) {}

  /** @param length for which the server is watched while they wait */
  static List<Measured> measure(Duration length) throws IOException {
    // Who enqueues needs a connection, too.
    try (Alone alone = new Alone("--connections-max", String.valueOf(CLAIMS + 100))) {
      List<Served> rounds = warmUp(alone);
      List<Watched> watches = new ArrayList<>();
      while (watches.size() < COUNTED_ROUNDS) {
        long watchedFromNanos = System.nanoTime() + OpenClaims.WAIT.minus(length).minus(TO_BE_SERVED).toNanos();
        try (OpenClaims claims = new OpenClaims(alone.uri(), QUEUE, CLAIMS)) {
          settle(alone.process(), watchedFromNanos);
          watches.add(watch(alone.process(), claims, length));
          rounds.add(serve(alone, claims));
        }
      }
      long mebibytes = peakMebibytes(alone.process());
      return List.of(Goal.WAITING_MEMORY.measured(mebibytes < MEBIBYTES_MAX, "%d MiB resident at most, with -Xmx512m", mebibytes),
          processor(watches, length), served(rounds));
    }
  }

  private static List<Served> warmUp(Alone alone) throws IOException {
    List<Served> rounds = new ArrayList<>();
    boolean warm = false;
    while (!warm && rounds.size() < FIRST_ROUNDS_MAX) {
      Duration compiledBefore = compiled(alone.process());
      Duration before = used(alone.process());
      try (OpenClaims claims = new OpenClaims(alone.uri(), QUEUE, CLAIMS)) {
        rounds.add(serve(alone, claims));
      }
      warm = compiled(alone.process()).minus(compiledBefore).multipliedBy(WARM_AT_ONE_IN).compareTo(used(alone.process()).minus(before)) < 0;
    }
    return rounds;
  }

  /** For the JVM to compile what it took them in with: until its compiler, which works in bursts, has rested, or no time is left. */
  private static void settle(ProcessHandle server, long endNanos) {
    Duration before;
    do {
      before = compiled(server);
      LockSupport.parkNanos(RESTED.toNanos());
    } while (!compiled(server).equals(before) && System.nanoTime() + RESTED.toNanos() < endNanos);
  }

  private static Watched watch(ProcessHandle server, OpenClaims claims, Duration length) throws IOException {
    Duration compiledBefore = compiled(server);
    Duration before = used(server);
    long beganNanos = System.nanoTime();
    LockSupport.parkNanos(length.toNanos());
    double percent = 100.0 * used(server).minus(before).toNanos() / (System.nanoTime() - beganNanos);
    double ofCompiler = 100.0 * compiled(server).minus(compiledBefore).toNanos() / (System.nanoTime() - beganNanos);
    if (claims.waiting() != CLAIMS) {
      throw new IllegalStateException("waits of " + OpenClaims.WAIT.toSeconds() + " s ended while the server was watched; give fewer --seconds");
    }
    return new Watched(percent, ofCompiler);
  }

  private static Measured processor(List<Watched> watches, Duration length) {
    double percent = median(watches, Watched::all);
    return Goal.WAITING_PROCESSOR.measured(percent < PERCENT_MAX,
        "%.1f %%, the median of %s, each over %d s in which no wait began or ended; of those the JVM's compiler took %s", percent,
        each(watches, Watched::all), length.toSeconds(), each(watches, Watched::ofCompiler));
  }

  private static Served serve(Alone alone, OpenClaims claims) {
    long beganNanos = System.nanoTime();
    alone.enqueue(QUEUE, CLAIMS);
    long served = claims.answers().stream().filter(answer -> answer.startsWith("HTTP/1.1 200") && answer.contains("\"job_id\"")).count();
    return new Served(served, (System.nanoTime() - beganNanos) / 1e9);
  }

  /** The first rounds tell what it takes a server that has just started. */
  private static Measured served(List<Served> rounds) {
    double seconds = median(rounds.subList(rounds.size() - COUNTED_ROUNDS, rounds.size()), Served::seconds);
    long fewest = rounds.stream().mapToLong(Served::claims).min().orElseThrow();
    return Goal.WAITING_SERVED.measured(fewest == CLAIMS && seconds <= SERVED_SECONDS_MAX,
        "%,d in %.1f s from the first enqueue on, the median of the last %d; from its start on the server took %s s", fewest, seconds, COUNTED_ROUNDS,
        each(rounds, Served::seconds));
  }

  private static <T> double median(List<T> all, ToDoubleFunction<T> figure) {
    return all.stream().mapToDouble(figure).sorted().toArray()[all.size() / 2];
  }

  private static <T> String each(List<T> all, ToDoubleFunction<T> figure) {
    return all.stream().map(one -> Figures.text("%.1f", figure.applyAsDouble(one))).collect(Collectors.joining(", "));
  }

  private static Duration used(ProcessHandle server) {
    return server.info().totalCpuDuration().orElseThrow();
  }

  /** What its compiler has used of the processor. */
  private static Duration compiled(ProcessHandle server) {
    String threads = Command.run(Path.of("/proc/" + server.pid() + "/task"), List.of("sh", "-c", "cat */stat")).output();
    return TICK.multipliedBy(OF_COMPILER.matcher(threads).results()
        .mapToLong(thread -> Long.parseLong(thread.group(1)) + Long.parseLong(thread.group(2))).sum());
  }

  private static long peakMebibytes(ProcessHandle server) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + server.pid() + "/status")).stream().filter(line -> line.startsWith("VmHWM:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1_024).findFirst().orElseThrow();
  }
}

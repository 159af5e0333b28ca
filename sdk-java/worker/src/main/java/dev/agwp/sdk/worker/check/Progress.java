package dev.agwp.sdk.worker.check;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reports the steps of a preparation that take long, and stays silent about quick ones. */
final class Progress {
  private static final Duration FIRST_REPORT = Duration.ofSeconds(3);
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(15);

  @FunctionalInterface
  interface Step<T, E extends Exception> {
    T run() throws E, InterruptedException;
  }

  private final Consumer<String> lines;
  private final Duration firstReport;
  private final Duration interval;

  /** Creates a reporter that calls the consumer from another thread, but only while a step runs. */
  Progress(Consumer<String> lines) {
    this(lines, FIRST_REPORT, REPORT_INTERVAL);
  }

  Progress(Consumer<String> lines, Duration firstReport, Duration interval) {
    this.lines = lines;
    this.firstReport = firstReport;
    this.interval = interval;
  }

  /** Runs a step whose activity reads like "Pulling the image". */
  <T, E extends Exception> T during(String activity, Step<T, E> step) throws E, InterruptedException {
    long start = System.nanoTime();
    CountDownLatch ended = new CountDownLatch(1);
    Thread reporter = new Thread(() -> report(activity, start, ended), "ag-worker-progress");
    reporter.setDaemon(true);
    reporter.start();
    try {
      return step.run();
    } finally {
      ended.countDown();
      reporter.join();
    }
  }

  private void report(String activity, long start, CountDownLatch ended) {
    try {
      if (ended.await(firstReport.toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
      do {
        lines.accept(activity + ": " + secondsSince(start) + " s so far");
      } while (!ended.await(interval.toMillis(), TimeUnit.MILLISECONDS));
      lines.accept(activity + ": ended after " + secondsSince(start) + " s");
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static long secondsSince(long start) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
  }
}

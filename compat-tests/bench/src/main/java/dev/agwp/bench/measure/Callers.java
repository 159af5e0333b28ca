package dev.agwp.bench.measure;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Callers side by side, each with a thread and a connection of its own, timed from their common start. */
public final class Callers {
  private static final long RUN_SECONDS_MAX = 120;

  private Callers() {}

  public interface Caller extends AutoCloseable {
    /** One turn, as claiming and ending what the claim gives. Answers how many jobs that were. */
    int step() throws IOException, SQLException;

    @Override
    void close() throws IOException, SQLException;
  }

  /** Opens the connection of the caller with this number. */
  public interface Opening {
    Caller open(int number) throws IOException, SQLException;
  }

  /** Until so many jobs have ended. */
  public static Contender.Result run(int jobs, int callers, Opening opening) throws IOException, SQLException, InterruptedException {
    Contender.Result result = runFor(Duration.ofSeconds(RUN_SECONDS_MAX), jobs, callers, opening);
    if (result.jobs() < jobs) {
      throw new IOException("only " + result.jobs() + " of " + jobs + " jobs ended in " + RUN_SECONDS_MAX + " s");
    }
    return result;
  }

  /** For so long, or until so many jobs have ended. */
  public static Contender.Result runFor(Duration time, int jobs, int callers, Opening opening)
      throws IOException, SQLException, InterruptedException {
    List<Caller> opened = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      for (int i = 0; i < callers; i++) {
        opened.add(opening.open(i));
      }
      AtomicInteger ended = new AtomicInteger();
      long start = System.nanoTime();
      long end = start + time.toNanos();
      List<Future<Void>> done = threads.invokeAll(opened.stream().map(caller -> work(caller, ended, jobs, end)).toList());
      double seconds = (System.nanoTime() - start) / 1e9;
      for (Future<Void> one : done) {
        one.get();
      }
      return new Contender.Result(ended.get(), seconds);
    } catch (ExecutionException failed) {
      throw new IOException("a caller failed: " + failed.getCause(), failed.getCause());
    } finally {
      threads.shutdownNow();
      for (Caller caller : opened) {
        caller.close();
      }
    }
  }

  private static Callable<Void> work(Caller caller, AtomicInteger ended, int jobs, long end) {
    return () -> {
      try {
        while (ended.get() < jobs && System.nanoTime() < end) {
          ended.addAndGet(caller.step());
        }
        return null;
      } catch (IOException | SQLException failed) {
        // What it had claimed will not end: the others need not look for it.
        ended.addAndGet(jobs);
        throw failed;
      }
    };
  }
}

package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.RunSpec.Service;
import dev.agwp.checks.run.SetupFailure;
import dev.agwp.sdk.worker.process.OutputTail;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * The services of one try of a check. The launcher starts the script only on the worker's request, and no service can fail the set-up after that
 * request, so a script cannot disguise its failure as that of a service.
 */
final class Services implements AutoCloseable {
  /** Held while services can listen on the ports of the worker's machine. */
  private static final Semaphore SHARED_PORTS = new Semaphore(1, true);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  /** For a readiness test before the service starts or after the script, where the test may wait for a service that never comes. */
  private static final Duration EXTRA_TEST_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MAX_DRAIN_TIME = Duration.ofSeconds(1);
  private static final int LINES_IN_MESSAGE = 3;

  private final List<Service> declared;
  private final boolean sharesPorts;
  private final boolean storesOutput;
  private final ServiceLog log;
  private final List<Started> started = new ArrayList<>();
  private final CompletableFuture<Started> firstFailure = new CompletableFuture<>();
  private final Map<String, String> losses = new LinkedHashMap<>();
  private boolean scriptFailed;

  private record Started(Service service, ServiceLog.Source output, CompletableFuture<Integer> status) {
    boolean hasFailed() {
      return status.getNow(0) != 0;
    }
  }

  /** If the services would share the ports of the worker's machine, waits until those of other checks have ended. */
  Services(CheckJob job, boolean sharesPorts) throws IOException, InterruptedException {
    this.declared = job.spec().services();
    this.sharesPorts = sharesPorts;
    this.storesOutput = job.storesOutput();
    this.log = new ServiceLog(job.log(), job.maskedValues());
    if (sharesPorts && !SHARED_PORTS.tryAcquire(0, TimeUnit.SECONDS)) {
      log.remark("Waiting for another check with services, because both use this machine's ports.");
      SHARED_PORTS.acquire();
    }
  }

  OutputStream scriptOutput() {
    return log.script();
  }

  /** Starts the services in order, each after the one before it is ready. */
  void start(LauncherCommands launcher, CompletableFuture<?> launcherExit) throws SetupException, IOException, InterruptedException {
    for (Service service : declared) {
      if (sharesPorts) {
        CompletableFuture<Integer> test = launcher.startTest(service.ready(), OutputStream.nullOutputStream());
        awaitAny(EXTRA_TEST_TIMEOUT, test, launcherExit);
        if (test.getNow(1) == 0) {
          throw failure(service, "was ready before it was started, so the check would use another program on this machine; "
              + "give the service its own port, or use a sandbox", "");
        }
      }
      ServiceLog.Source output = log.service(service.name());
      Started running = new Started(service, output, launcher.startService(service.run(), output));
      started.add(running);
      CompletableFuture<?> unused = running.status.thenAccept(status -> {
        if (status != 0) {
          firstFailure.complete(running);
        }
      });
      awaitReady(running, launcher, launcherExit);
      log.remark("Service " + service.name() + " is ready.");
    }
  }

  private void awaitReady(Started running, LauncherCommands launcher, CompletableFuture<?> launcherExit)
      throws SetupException, InterruptedException {
    Service service = running.service;
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(service.timeoutSeconds());
    String testOutput = "";
    while (true) {
      OutputTail tail = new OutputTail();
      CompletableFuture<Integer> test = launcher.startTest(service.ready(), log.masked(tail));
      awaitAny(Duration.ofNanos(deadline - System.nanoTime()), test, firstFailure, launcherExit);
      boolean ready = test.getNow(1) == 0;
      if (test.isDone() || testOutput.isEmpty()) {
        testOutput = ServiceLog.lastLines(tail, 1);
      }
      if (!ready) {
        awaitAny(POLL_INTERVAL, firstFailure, launcherExit);
      }
      if (firstFailure.isDone()) {
        Started failed = firstFailure.join();
        throw failure(failed.service, "exited with status " + failed.status.join(), failed.output.lastLines(LINES_IN_MESSAGE));
      }
      if (launcherExit.isDone()) {
        throw failure(service, "ended with its sandbox", running.output.lastLines(LINES_IN_MESSAGE));
      }
      if (ready) {
        return;
      }
      if (System.nanoTime() - deadline >= 0) {
        throw failure(service, "was not ready after " + service.timeoutSeconds() + " s",
            (testOutput.isEmpty() ? "" : "ready: " + testOutput + "\n") + running.output.lastLines(LINES_IN_MESSAGE));
      }
    }
  }

  private SetupException failure(Service service, String problem, String output) {
    return new SetupException(SetupFailure.SERVICE_FAILED,
        "service " + service.name() + " " + problem + (storesOutput && !output.isBlank() ? ": " + output.strip() : ""));
  }

  /** Runs the script, and returns whether it ended in time. */
  boolean runScript(LauncherCommands launcher, CompletableFuture<?> launcherExit, Duration timeout) throws InterruptedException {
    log.scriptStarts();
    boolean ended = awaitAny(timeout, launcher.startScript(), launcherExit);
    // After a timeout, the launcher accepts no command.
    List<Started> unready = ended ? testAgain(launcher, launcherExit) : List.of();
    long deadline = System.nanoTime() + MAX_DRAIN_TIME.toNanos();
    while (ended && log.sinceLastServiceOutput().compareTo(POLL_INTERVAL) < 0 && System.nanoTime() - deadline < 0) {
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
    for (Started each : started) {
      String name = "Service " + each.service.name();
      if (each.hasFailed()) {
        losses.put(each.service.name(), name + " exited with status " + each.status.join() + " while the script ran.");
      } else if (unready.contains(each)) {
        losses.put(each.service.name(), name + " was no longer ready when the script ended.");
      }
    }
    return ended;
  }

  /** Returns the services that fail their readiness test, which is the only sign that a daemon has died. */
  private List<Started> testAgain(LauncherCommands launcher, CompletableFuture<?> launcherExit) throws InterruptedException {
    Map<Started, CompletableFuture<Integer>> tests = new LinkedHashMap<>();
    started.stream().filter(each -> !each.hasFailed())
        .forEach(each -> tests.put(each, launcher.startTest(each.service.ready(), OutputStream.nullOutputStream())));
    awaitAny(EXTRA_TEST_TIMEOUT, CompletableFuture.allOf(tests.values().toArray(CompletableFuture<?>[]::new)), launcherExit);
    return tests.entrySet().stream().filter(test -> test.getValue().getNow(0) != 0).map(Map.Entry::getKey).toList();
  }

  private static boolean awaitAny(Duration timeout, CompletableFuture<?>... events) throws InterruptedException {
    try {
      CompletableFuture.anyOf(events).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException none) {
      return Stream.of(events).anyMatch(CompletableFuture::isDone);
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Returns the names of the services that stopped while the script ran. */
  List<String> lost() {
    return List.copyOf(losses.keySet());
  }

  void scriptFailed() {
    scriptFailed = true;
  }

  /** Completes the log. No process of the check may be left. */
  @Override
  public void close() throws IOException {
    if (sharesPorts) {
      SHARED_PORTS.release();
    }
    log.close(scriptFailed);
    for (String loss : losses.values()) {
      log.remark(loss);
    }
  }
}

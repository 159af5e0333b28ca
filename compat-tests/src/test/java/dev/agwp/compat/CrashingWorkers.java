package dev.agwp.compat;

import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListAuditEventsQuery;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.testing.FaultProxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;

/** A test in which a job passes through several worker processes, and a request of a stale worker reaches the server late. */
abstract class CrashingWorkers {
  static final int SHORT_LEASE_SECONDS = 3;

  final CompletableFuture<Boolean> staleRequestSent = new CompletableFuture<>();
  final CompletableFuture<Boolean> staleRequestDelivered = new CompletableFuture<>();
  final CompletableFuture<Boolean> staleRequestProcessed = new CompletableFuture<>();
  private final Class<? extends BlockingHandlers> program;
  private final List<Driver> workers = new ArrayList<>();

  CrashingWorkers(Class<? extends BlockingHandlers> program) {
    this.program = program;
  }

  @AfterEach
  void killWorkers() {
    staleRequestDelivered.complete(true);
    workers.forEach(Driver::kill);
  }

  /** Holds back the matching request, until the test delivers it. */
  FaultProxy delaying(URI server, Predicate<FaultProxy.Seen> isStale) {
    FaultProxy proxy = new FaultProxy(server);
    proxy.faults(request -> {
      if (isStale.test(request)) {
        staleRequestSent.complete(true);
        staleRequestDelivered.join();
      }
      return FaultProxy.Fault.PASS;
    });
    proxy.beforeAnswers(request -> {
      if (isStale.test(request)) {
        staleRequestProcessed.complete(true);
      }
    });
    return proxy;
  }

  Driver start(URI server, int leaseSeconds, String blockedStep, String jobs) {
    ProcessBuilder command = Driver.onClasses(program.getName(), Releases.workerJar(Releases.CURRENT));
    List<String> commandLine = new ArrayList<>(command.command());
    commandLine.addAll(List.of(server.toString(), String.valueOf(leaseSeconds), blockedStep, jobs));
    Driver worker = new Driver(command.command(commandLine));
    workers.add(worker);
    return worker;
  }

  /** Returns the job's audit events, which are listed only after the server has sealed them. */
  static List<AuditEvent> sealedHistory(AgwpClient client, String jobId) {
    return await().atMost(Duration.ofSeconds(30)).until(
        () -> client.listAuditEvents(new ListAuditEventsQuery().limit(1000)).getEvents().stream()
            .filter(event -> jobId.equals(event.getJobId())).toList(),
        events -> events.stream().anyMatch(event -> event.getKind().equals("job_completed")));
  }

  /** Returns the steps whose functions each worker ran, in the order in which the workers started. */
  List<List<String>> functionsRun() {
    return workers.stream().map(worker -> worker.events().stream().filter(event -> event.get("event").asText().equals("ran"))
        .map(event -> event.get("name").asText()).toList()).toList();
  }
}

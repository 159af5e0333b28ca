package dev.agwp.server.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.server.testing.faults.DatabaseLine;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server in a process of its own that has just started, and a supervisor that connects anew for each probe. */
@Timed
@Isolated
@Thorough
final class HealthUnderLoadTest {
  private static final int CLAIMS = 3_500;
  private static final String CLAIM = "{\"queues\": [\"q\"], \"worker\": \"w\", \"wait_seconds\": 60}";
  private static final byte[] REQUEST = ("POST /v1/jobs/claim HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
      + CLAIM.length() + "\r\n\r\n" + CLAIM).getBytes(StandardCharsets.US_ASCII);

  private final List<Socket> workers = new CopyOnWriteArrayList<>();
  private Duration probeLimit;

  @AfterEach
  void close() throws IOException {
    for (Socket worker : workers) {
      worker.close();
    }
  }

  @ParameterizedTest(name = "on a port of their own: {0}")
  @ValueSource(booleans = {false, true})
  @Execution(ExecutionMode.SAME_THREAD)
  void probes_respond_within_their_documented_limit_while_thousands_of_claims_begin_to_wait_and_the_database_freezes(boolean onTheirOwnPort,
      @TempDir Path folder) throws IOException {
    // On the shared port, a probe queues behind the other new connections (docs/limits.md).
    probeLimit = Duration.ofSeconds(onTheirOwnPort ? 1 : 5);
    try (TestDatabase database = TestDatabase.postgresql();
        DatabaseLine line = new DatabaseLine(database);
        Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--health-port", "0", "--db", line.url())) {
      URI address = server.address();
      URI ofProbes = URI.create(server.process().inputReader(StandardCharsets.UTF_8).readLine().replace("Probes are answered at ", ""));
      URI probes = onTheirOwnPort ? ofProbes : address;
      // As a start-up probe does.
      await().atMost(Duration.ofSeconds(30)).until(() -> Api.at(probes).get("/readyz").status() == 200);

      CompletableFuture<Void> first = beginToWait(address);
      probeUntil(probes, first::isDone);
      probeUntil(probes, () -> Api.at(address).get("/metrics").text().matches("(?s).*agwp_claims_waiting \\d{3}.*"));
      line.freeze();
      CompletableFuture<Void> second = beginToWait(address);
      probeUntil(probes, () -> second.isDone() && probe(probes, "/readyz").contains("the database does not respond"));

      CompletableFuture.allOf(first, second).join();
      line.mend();
      probeUntil(probes, () -> probe(probes, "/readyz").startsWith("HTTP/1.1 200"));
    }
  }

  /** Done when the server has read them all. */
  private CompletableFuture<Void> beginToWait(URI server) {
    return CompletableFuture.runAsync(() -> {
      try {
        for (int i = 0; i < CLAIMS; i++) {
          Socket worker = new Socket(server.getHost(), server.getPort());
          workers.add(worker);
          worker.getOutputStream().write(REQUEST);
        }
        // Unlike a claim, an invalid request does not wait for a thread.
        assertThat(new RawHttp(server).send("no request\r\n\r\n")).startsWith("HTTP/1.1 400");
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }, work -> new Thread(work, "workers").start());
  }

  private void probeUntil(URI server, Callable<Boolean> over) {
    await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(50)).until(() -> {
      assertThat(probe(server, "/healthz")).startsWith("HTTP/1.1 200");
      probe(server, "/readyz");
      return over.call();
    });
  }

  private String probe(URI server, String path) {
    long begun = System.nanoTime();
    String answer = new RawHttp(server).send("GET " + path + " HTTP/1.1", "", new byte[0]);
    assertThat(Duration.ofNanos(System.nanoTime() - begun)).as(path).isLessThan(probeLimit);
    return answer;
  }
}

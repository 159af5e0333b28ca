package dev.agwp.server.audit.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.audit.ALog;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many read a thousand events with long texts at once. The server's heap is small, and it ends at the first OutOfMemoryError. */
@Thorough
final class LargeEventsTest {
  @TempDir
  private Path folder;
  @AutoClose
  private final TestDatabase database = TestDatabase.sqlite();

  @BeforeEach
  void write() {
    Event failed = Event.of(EventKind.JOB_FAILED, 1_000).with(Field.QUEUE, "q").with(Field.REASON, "€".repeat(256));
    try (ALog log = new ALog(database)) {
      log.database().inTransaction(tx -> {
        IntStream.range(0, 1_000).forEach(i -> AuditLog.add(tx, failed));
        return null;
      });
      log.seal();
    }
  }

  @Test
  void a_crowd_that_lists_them_is_answered_whole_pages_or_told_to_come_again() throws IOException {
    try (Running server = serve()) {
      Api api = Api.at(server.address());
      HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

      var answers = IntStream.range(0, 100)
          .mapToObj(i -> client.sendAsync(api.request("/v1/audit/events?limit=1000").build(), BodyHandlers.discarding())).toList();

      assertThat(answers.stream().map(answer -> answer.join().statusCode())).contains(200).isSubsetOf(200, 503);
      assertThat(api.get("/v1/audit/events?limit=1000").ok().get("events")).hasSize(1_000);
    }
  }

  @Test
  void a_hundred_webhooks_that_wait_for_their_receiver_hold_few_of_them() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress()); Running server = serve()) {
      Api api = Api.at(server.address());
      String webhook = "{\"url\": \"http://127.0.0.1:" + silent.getLocalPort() + "/\", \"secret\": \"" + Webhooks.SECRET + "\", \"after\": 0}";
      IntStream.range(0, 100).forEach(i -> api.patch("/v1/webhooks/w" + i, webhook).ok());

      silent.setSoTimeout(20_000);
      List<Socket> waiting = new ArrayList<>();
      while (waiting.size() < 100) {
        waiting.add(silent.accept());
      }

      assertThat(api.get("/healthz").status()).isEqualTo(200);
      for (Socket delivery : waiting) {
        delivery.close();
      }
    }
  }

  private Running serve() throws IOException {
    return new AgwpCommand(folder).serveWithHeap(96, "--db", database.url(), "--webhook-host", "127.0.0.1", "--webhook-network", "127.0.0.1/32");
  }
}

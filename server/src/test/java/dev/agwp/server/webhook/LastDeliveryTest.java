package dev.agwp.server.webhook;

import static dev.agwp.server.webhook.WebhooksTest.PATH;
import static dev.agwp.server.webhook.WebhooksTest.answer;
import static dev.agwp.server.webhook.WebhooksTest.listening;
import static dev.agwp.server.webhook.WebhooksTest.make;
import static dev.agwp.server.webhook.WebhooksTest.readRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A turn at a webhook is under way when that is paused, or the server stops. */
@Timed
@Thorough
final class LastDeliveryTest {
  @Test
  void what_a_receiver_answers_while_the_server_stops_counts() throws IOException, InterruptedException {
    try (TestDatabase database = TestDatabase.sqlite(); ServerSocket receiver = listening()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, "http://127.0.0.1:" + receiver.getLocalPort()).ok();
      api.aQueuedJob();
      Thread stop = new Thread(api.server()::close);

      try (Socket call = receiver.accept()) {
        readRequest(call);
        stop.start();
        await().until(() -> Stream.of(stop.getStackTrace()).anyMatch(at -> at.getClassName().equals(Deliveries.class.getName())));
        answer(call, "410 Gone");
      }

      stop.join();
      assertThat(database.rows("select last_error from webhook where paused")).containsExactly("event 2 failed with HTTP status 410");
    }
  }

  @Test
  void a_send_that_a_stop_breaks_off_is_no_failure_of_its_receiver_and_the_next_server_may_repeat_it_at_once() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); ServerSocket receiver = listening()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, "http://127.0.0.1:" + receiver.getLocalPort()).ok();
      api.aQueuedJob();

      try (Socket call = receiver.accept()) {
        readRequest(call);
        api.server().close();
      }

      // Event 2 is that of the job. The one before, which is not wanted, may have been passed over in a turn of its own.
      assertThat(database.rows("select name from webhook where after_seq < 2 and last_error is null and turn is null")).containsExactly("ci");
    }
  }

  @Test
  void an_event_that_is_still_being_read_when_its_webhook_is_paused_is_not_sent() throws IOException, SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); ServerSocket receiver = listening(); Connection prompt = database.connect();
        Statement typed = prompt.createStatement()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, "http://127.0.0.1:" + receiver.getLocalPort()).ok();
      api.patch(PATH, "{\"paused\": true}").ok();
      api.aQueuedJob();
      AuditRows.awaitSealed(database);
      typed.execute("begin; lock table audit_event");
      database.change("update webhook set paused = false, after_seq = 1");
      await().until(() -> database.number("select count(turn) from webhook") == 1 && database.waitingForLocks() > 0);

      api.patch(PATH, "{\"paused\": true}").ok();
      typed.execute("rollback");

      await().atMost(Duration.ofSeconds(30)).until(() -> database.number("select count(turn) from webhook") == 0);
      receiver.setSoTimeout(1);
      assertThatThrownBy(receiver::accept).isInstanceOf(SocketTimeoutException.class);
    }
  }
}

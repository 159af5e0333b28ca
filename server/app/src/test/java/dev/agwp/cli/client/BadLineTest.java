package dev.agwp.cli.client;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.server.testing.faults.Gateway;
import dev.agwp.testing.Thorough;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands that call a server, through a gateway that loses answers. */
@Thorough
final class BadLineTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve(Webhooks.LOOPBACK);
  private final Gateway gateway = new Gateway(api);

  @AfterEach
  void stop() {
    gateway.close();
    database.close();
  }

  @Test
  void a_change_of_many_whose_answer_was_lost_is_made_once_and_followed_to_its_end() {
    api.aQueuedJob();
    AtomicInteger changes = new AtomicInteger();
    gateway.answers(call -> call.contains("\"dry_run\":false") && changes.incrementAndGet() == 1, 504, "<p>Too late");

    Ran cancel = call("jobs", "cancel", "--queue", "q", "--yes");

    assertThat(cancel.out()).isEqualTo("Changed 1 of 1 job.\n");
    assertThat(cancel.err()).contains("The operation may have started");
    assertThat(changes).hasValue(2);
  }

  @Test
  void what_may_have_been_done_is_told_as_such() {
    gateway.answers(call -> !call.startsWith("GET"), Gateway.BREAKS, "");
    assertThat(call("jobs", "enqueue", "q").err()).contains("may still have been applied").doesNotContain("Start the server");
    assertThat(call("webhooks", "set", "ci", "http://127.0.0.1:1/").err()).contains("run the command again with --new-secret");

    gateway.answers(call -> true, 504, "<p>Too late");
    assertThat(call("jobs", "enqueue", "q").err()).contains("may still have been applied", "If it came from a proxy");
    assertThat(call("queues").err()).contains("If it came from a proxy").doesNotContain("may still have been applied");
    assertThat(call("jobs", "cancel", "--queue", "q").err()).as("which only counts").contains("504").doesNotContain("may still have been applied");
  }

  @Test
  void a_redirect_is_no_success() {
    gateway.answers(call -> true, 302, "{\"message\": \"log in\"}");

    Ran cancel = call("jobs", "cancel", api.aQueuedJob());

    assertThat(cancel.status()).isEqualTo(69);
    assertThat(cancel.err()).contains("returned 302", "requires a login");
  }

  @Test
  void the_ok_of_a_gateway_is_neither_a_job_nor_an_empty_list() {
    gateway.answers(call -> true, 200, "{\"status\": \"ok\"}");

    for (Ran ran : List.of(call("jobs", "enqueue", "q"), call("jobs", "cancel", api.aQueuedJob()), call("queues"))) {
      assertThat(ran.status()).isEqualTo(69);
      assertThat(ran.err()).contains("returned 200, which is not an AGWP response");
    }
  }

  @Test
  void a_page_that_comes_again_ends_a_list() {
    AtomicInteger pages = new AtomicInteger();
    gateway.answers(call -> call.startsWith("GET /v1/queues") && pages.incrementAndGet() <= 2, 200, "{\"queues\": [], \"next_page_token\": \"t\"}");

    assertThat(call("queues").err()).contains("returned the same page again");
  }

  @Test
  void the_json_of_a_gateway_does_not_fail_a_gate() {
    String id = api.aClaimedJob("w");
    AtomicInteger calls = new AtomicInteger();
    gateway.answers(call -> {
      boolean isSecond = calls.incrementAndGet() == 2;
      if (isSecond) {
        api.call("complete", id, "w").ok();
      }
      return isSecond;
    }, 502, "{\"code\": 502}");

    assertThat(call("jobs", "wait", id).status()).isZero();
  }

  private Ran call(String... words) {
    return here(Stream.concat(Stream.of(words), Stream.of("--server", gateway.uri().toString())).toArray(String[]::new));
  }
}

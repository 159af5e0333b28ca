package dev.agwp.server.remote;

import static dev.agwp.server.testing.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.server.testing.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands against a server of another release, whose responses a gateway imitates. */
@CiTier
final class ServerVersionsTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();
  private final Gateway gateway = new Gateway(api);

  @AfterEach
  void stop() {
    gateway.close();
    database.close();
  }

  @Test
  void workers_and_doctor_work_without_the_list_of_workers() {
    api.aClaimedJob("w");
    api.aQueuedJob();
    gateway.answers(call -> call.startsWith("GET /v1/workers"), 404, api.get("/v1/absent").text());

    Ran workers = call("workers", "--json");
    Ran doctor = call("doctor");

    assertThat(workers.status()).isZero();
    assertThat(workers.output()).matches("\\{\"worker\":\"local\\|w\",\"claims\":1,\"heard_at\":\"[^\"]+\"}\n");
    assertThat(doctor.status()).isZero();
    assertThat(doctor.out()).contains("audit log").doesNotContain("workers");
  }

  @Test
  void doctor_only_warns_if_the_list_of_workers_fails() {
    gateway.answers(call -> call.startsWith("GET /v1/workers"), 500, "{\"code\": \"internal\", \"detail\": \"internal error\"}");

    Ran doctor = call("doctor");

    assertThat(doctor.status()).isZero();
    assertThat(doctor.out()).containsPattern("warning +workers +not checked");
    assertThat(call("workers").status()).isOne();
  }

  @Test
  void doctor_does_not_count_a_silent_worker_that_still_holds_a_claim() {
    api.aQueuedJob();
    gateway.answers(call -> call.startsWith("GET /v1/workers"), 200, """
        {"workers": [{"principal": "local", "worker": "w", "queues": ["q"], "last_seen_at": "2020-01-01T00:00:00.000Z", "claims": 1}]}""");

    assertThat(call("doctor").out()).containsPattern("warning +workers +.* in q\\. ");
  }

  @Test
  void missing_operation_points_to_the_age_of_the_server() {
    gateway.answers(call -> true, 404, api.get("/v1/absent").text());

    assertThat(call("jobs", "log", api.aQueuedJob()).err()).contains("the server is too old for this command");
  }

  @Test
  void tables_fall_back_to_succeeded_and_attempts() {
    JsonNode job = api.job(api.aClaimedJob("w", "\"max_attempts\": 7")).without("attempts_used");
    gateway.answers(call -> true, 200, "{\"jobs\": [" + job + "]}");
    assertThat(call("jobs", "list").out()).contains(" 1/7 ");

    gateway.answers(call -> true, 200, """
        {"queues": [{"queue": "q", "paused": false, "depth": {"queued": 1, "claimed": 2, "succeeded": 3, "dead": 4, "cancelled": 5}}]}""");
    assertThat(call("queues").out()).containsPattern("CLAIMED +SUCCEEDED +DEAD +CANCELLED\nq +active +1 +- +2 +3 +4 +5\n");
  }

  @Test
  void queues_set_fails_only_if_the_server_ignored_a_fairness_setting() {
    gateway.answers(call -> true, 200, "{\"queue\": \"q\", \"paused\": false}");

    Ran ignored = call("queues", "set", "q", "{\"rate_limit_per_key\": 0}", "--no-fair");

    assertThat(ignored.status()).isOne();
    assertThat(ignored.err()).contains("did not apply fair, rate_limit_per_key", "1.10.0");
    assertThat(call("queues", "set", "q", "{\"rate_limit\": 5}").status()).isZero();
  }

  @Test
  void jobs_show_works_without_steps() {
    String id = api.aClaimedJob("w");
    gateway.answers(call -> call.contains("/steps"), 404, api.get("/v1/absent").text());

    Ran ran = call("jobs", "show", id);

    assertThat(ran.status()).isZero();
    assertThat(ran.out()).contains(id);
  }

  @Test
  void doctor_uses_the_claimable_age_if_the_server_reports_no_demand() {
    api.aQueuedJob();
    gateway.answers(call -> call.startsWith("GET /v1/queues?"), 200, """
        {"queues": [{"queue": "q", "paused": false, "depth": {"queued": 1}, "oldest_claimable_age_seconds": 900}]}""");

    assertThat(call("doctor").out()).containsPattern("warning +waiting +.* in q\\. ");
  }

  @Test
  void release_reports_a_delay_that_the_server_ignored() {
    String id = api.aClaimedJob("w");
    gateway.answers(call -> call.contains("/release"), 200, api.job(id).put("state", "queued").toString());

    Ran ran = call("jobs", "release", "--queue", "q", "--delay", "10m", "--yes");

    assertThat(ran.status()).isOne();
    assertThat(ran.err()).startsWith(id + " was released without a delay");
  }

  @Test
  void ignored_fields_cause_one_warning_for_all_pages() throws IOException {
    HttpServer stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    stub.createContext("/", call -> {
      boolean isLastPage = call.getRequestURI().getQuery().contains("page_token");
      byte[] body = (isLastPage ? "{\"queues\": []}" : "{\"queues\": [], \"next_page_token\": \"t\"}").getBytes(UTF_8);
      call.getResponseHeaders().add("Agwp-Ignored-Fields", "depends_on,timezone");
      call.sendResponseHeaders(200, body.length);
      call.getResponseBody().write(body);
      call.close();
    });
    stub.start();
    try {
      assertThat(here("queues", "--json", "--server", "http://127.0.0.1:" + stub.getAddress().getPort()))
          .isEqualTo(new Ran(0, "", "Warning: the server ignored these unknown fields or parameters: depends_on, timezone\n"));
    } finally {
      stub.stop(0);
    }
  }

  private Ran call(String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--server", gateway.uri().toString())).toArray(String[]::new));
  }
}

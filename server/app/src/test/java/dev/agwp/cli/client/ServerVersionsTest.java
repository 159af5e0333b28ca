package dev.agwp.cli.client;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import dev.agwp.spec.Contract;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
    gateway.answers(call -> call.contains("/log"), 404, api.get("/v1/absent").text());

    assertThat(call("jobs", "log", api.aQueuedJob()).err()).contains("the server is too old for this command");
  }

  @Test
  void ignored_field_is_an_error_and_the_request_is_not_repeated() throws IOException {
    List<String> declared = new CopyOnWriteArrayList<>();
    HttpServer stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    stub.createContext("/", call -> {
      byte[] body = "{\"job_id\": \"j1\", \"queues\": []}".getBytes(UTF_8);
      if (call.getRequestURI().getPath().startsWith("/v1/")) {
        declared.add(call.getRequestHeaders().getFirst("Agwp-Contract"));
        call.getResponseHeaders().add("Agwp-Ignored-Fields", "priority, timezone");
      }
      call.getResponseHeaders().add("Agwp-Version", "1.10.0");
      call.sendResponseHeaders(200, body.length);
      call.getResponseBody().write(body);
      call.close();
    });
    stub.start();
    try {
      String url = "http://127.0.0.1:" + stub.getAddress().getPort();

      assertThat(here("jobs", "enqueue", "q", "--server", url)).isEqualTo(new Ran(1, "",
          "The server applied the request (job j1), but ignored fields or parameters that it does not know: priority, timezone. "
              + "Check the result, and upgrade the server.\n"));
      assertThat(declared).containsExactly(Contract.load().version());
      assertThat(here("queues", "--json", "--server", url).status()).isOne();
    } finally {
      stub.stop(0);
    }
  }

  private Ran call(String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--server", gateway.uri().toString())).toArray(String[]::new));
  }
}

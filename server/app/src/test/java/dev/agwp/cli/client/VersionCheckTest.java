package dev.agwp.cli.client;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The commands reject a server before 1.10.0. A gateway imitates the root response of each release. */
final class VersionCheckTest {
  private static final String OLD_ROOT = "{\"name\": \"AGWP\", \"version\": \"1.9.0\"}";

  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();
  private final Gateway gateway = new Gateway(api);
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    gateway.close();
    database.close();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      200 | {"name": "AGWP", "version": "1.7.0"}                          | 1.7.0
      200 | {"name": "AGWP", "version": "1.9.0"}                          | 1.9.0
      404 | {"code": "not_found", "detail": "no operation has this path"} | older than 1.6.0
      """)
  void old_server_is_rejected_before_any_change(int status, String root, String version) {
    imitate(status, root);

    for (String command : List.of("jobs enqueue q", "queues set q --fair", "jobs cancel --queue q --yes", "jobs cancel a b", "jobs list")) {
      Ran ran = run(command);

      assertThat(ran.status()).as(command).isOne();
      assertThat(ran.err()).as(command)
          .containsOnlyOnce(" needs AGWP server 1.10.0 or later, but the server is " + version + ". Upgrade the server.");
    }
    assertThat(requests).allMatch(request -> request.startsWith("GET "));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      200 | {"name": "AGWP", "version": "1.10.0"}
      200 | {"name": "proxy", "version": "1.2.0"}
      404 | <p>No route
      """)
  void supported_or_unknown_server_is_checked_once(int status, String root) {
    imitate(status, root);
    Server server = client();

    enqueue(server);
    enqueue(server);

    assertThat(requests).containsExactly("GET /", "POST /v1/jobs", "POST /v1/jobs");
  }

  @Test
  void version_header_saves_the_extra_request() {
    gateway.answers(call -> !requests.add(methodAndPath(call)), 200, "");
    Server server = client();

    server.api().listQueues();
    enqueue(server);

    assertThat(requests).containsExactly("GET /v1/queues", "POST /v1/jobs");
  }

  @Test
  void overloaded_server_of_an_unknown_version_gets_no_change() {
    imitate(503, "{\"code\": \"unavailable\", \"detail\": \"overloaded\"}");

    assertThat(run("jobs enqueue q").err()).contains("overloaded").doesNotContain("may still have been applied");
    assertThat(requests).containsExactly("GET /");
  }

  @ParameterizedTest
  @CsvSource({"0", "502"})
  void version_is_checked_again_after_an_outage(int status) {
    Server server = client();
    enqueue(server);
    gateway.answers(call -> true, status, "<p>Bad gateway");
    assertThatThrownBy(() -> server.api().listQueues()).isInstanceOf(AgwpException.class);
    imitate(200, OLD_ROOT);

    assertThatThrownBy(() -> enqueue(server)).hasMessageEndingWith("is 1.9.0. Upgrade the server.");
    assertThat(database.number("select count(*) from job")).isOne();
  }

  private void imitate(int status, String root) {
    gateway.hideVersionHeader();
    gateway.answers(call -> requests.add(methodAndPath(call)) && call.startsWith("GET / "), status, root);
  }

  private static String methodAndPath(String call) {
    return call.substring(0, call.indexOf(' ', call.indexOf('/')));
  }

  private static void enqueue(Server server) {
    server.api().enqueueJob(new EnqueueJobRequest().queue("q"));
  }

  private Server client() {
    CommandSpec command = new CommandLine(CommandSpec.create()).getCommandSpec();
    return new Server(gateway.uri(), AgwpClient.builder(gateway.uri()), AgwpClient.Builder::build, command);
  }

  private Ran run(String command) {
    return here((command + " --server " + gateway.uri()).split(" "));
  }
}

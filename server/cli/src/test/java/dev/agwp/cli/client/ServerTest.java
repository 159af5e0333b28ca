package dev.agwp.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.sdk.AgwpClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** No command waits for a proxy without a limit, or without a word. */
@Timeout(60)
final class ServerTest {
  private final StringWriter err = new StringWriter();
  private HttpServer proxy;

  @AfterEach
  void stop() {
    proxy.stop(0);
  }

  @Test
  void half_an_answer_is_not_waited_for_longer_than_none() throws IOException {
    Server server = behind(call -> {
      call.sendResponseHeaders(200, 100);
      call.getResponseBody().write('{');
      call.getResponseBody().flush();
    });

    assertThatThrownBy(() -> server.readOnly(server.api().withRequestTimeout(Duration.ofSeconds(2))::listQueues)).isInstanceOf(CallFailed.class)
        .hasMessageContaining("did not respond in time");
  }

  @Test
  void a_long_wait_that_is_asked_for_is_told() throws IOException {
    Server server = behind(call -> {
      call.getResponseHeaders().set("Retry-After", "3600");
      call.sendResponseHeaders(429, -1);
    });
    FutureTask<?> asking = new FutureTask<>(() -> server.api().listQueues());
    new Thread(asking).start();

    await().atMost(Duration.ofSeconds(50)).untilAsserted(() -> assertThat(err.toString()).contains("returned 429; retrying in 3600 s"));
    asking.cancel(true);
  }

  private Server behind(HttpHandler answers) throws IOException {
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext("/", answers);
    proxy.start();
    CommandSpec command = new CommandLine(CommandSpec.create()).setErr(new PrintWriter(err, true)).getCommandSpec();
    URI uri = URI.create("http://127.0.0.1:" + proxy.getAddress().getPort());
    return new Server(uri, AgwpClient.builder(uri), AgwpClient.Builder::build, command);
  }
}

package dev.agwp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Api.Answer;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.NoThreads;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server to which the system gives no more threads, as at the limit of processes of its container. */
@EnabledOnOs(OS.LINUX)
@Thorough
final class ShortageTest {
  @TempDir
  private Path folder;

  @Test
  void a_server_that_gets_no_more_threads_answers_probes_and_those_who_wait_and_calls_webhooks() throws IOException {
    CompletableFuture<Void> called = new CompletableFuture<>();
    HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext("/", exchange -> {
      exchange.sendResponseHeaders(204, -1);
      called.complete(null);
    });
    receiver.start();
    AgwpCommand agwp = new AgwpCommand(folder);
    ProcessBuilder serve = agwp.command("serve", "--port", "0", "--webhook-host", "127.0.0.1", "--webhook-network", "127.0.0.1/32");
    serve.environment().put("JDK_JAVA_OPTIONS", NoThreads.JVM_OPTION);
    try (Running server = agwp.start(serve)) {
      Api api = Api.at(server.address());
      NoThreads.fromNowOn(server.process());
      CompletableFuture<Answer> claim = api.postLater("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\", " + Api.SOON + "}");
      CompletableFuture<Answer> events = api.getLater("/v1/events?after=0&queue=q&wait_seconds=20");
      api.patch("/v1/webhooks/hook",
          "{\"url\": \"http://127.0.0.1:%d\", \"secret\": \"%s\"}".formatted(receiver.getAddress().getPort(), Webhooks.SECRET)).ok();

      String jobId = api.aQueuedJob();

      assertThat(claim.join().ok().at("/jobs/0/job_id").asText()).isEqualTo(jobId);
      assertThat(events.join().ok().get("events")).isNotEmpty();
      assertThat(called).succeedsWithin(Duration.ofMinutes(1));
      await().until(() -> api.get("/readyz").status() == 200);
    } finally {
      receiver.stop(0);
    }
  }
}

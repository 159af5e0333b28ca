package dev.agwp.server.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WebhookTimeoutTest {
  @Test
  @CiTier
  void silent_receiver_fails_after_the_configured_timeout(@TempDir Path folder) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--webhook-host", "127.0.0.1", "--webhook-network", "127.0.0.0/8",
            "--webhook-timeout", "2s")) {
      Api api = Api.at(server.address());
      api.patch(WebhooksTest.PATH, "{\"url\": \"http://127.0.0.1:%d/\", \"secret\": \"%s\"}".formatted(silent.getLocalPort(), Webhooks.SECRET)).ok();
      api.aQueuedJob();

      await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(api.get(WebhooksTest.PATH).text()).contains("within 2 seconds"));
    }
  }

  @Test
  void turn_outlasts_the_longest_timeout() {
    Duration timeout = Duration.ofMinutes(5);

    assertThat(Deliveries.turnLength(new Destinations(Webhooks.LOOPBACK.hosts(), Webhooks.LOOPBACK.networks(), timeout))).isGreaterThan(timeout);
    assertThat(Deliveries.turnLength(Destinations.NONE)).hasSeconds(30);
  }
}

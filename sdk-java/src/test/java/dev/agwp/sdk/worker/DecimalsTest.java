package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Command;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Numbers of a payload with more digits than a double has. */
final class DecimalsTest {
  private static final List<BigDecimal> NUMBERS = Stream.of("12345678901234567.89", "1E+400", "0.1").map(BigDecimal::new).toList();

  private final String queue = SharedServer.aName();

  @Test
  void a_client_rounds_them_unless_it_is_told_not_to() {
    try (AgwpClient usual = AgwpClient.builder(SharedServer.uri()).build();
        AgwpClient exact = AgwpClient.builder(SharedServer.uri()).exactDecimals().build()) {
      String jobId = enqueue(usual);

      assertThat(usual.getJob(jobId).getPayload()).containsEntry("n", List.of(12345678901234568.0, Double.POSITIVE_INFINITY, 0.1));
      assertThat(exact.withTriesMax(1).getJob(jobId).getPayload()).containsEntry("n", List.of(NUMBERS.get(0), NUMBERS.get(1), 0.1));
    }
  }

  @Test
  void the_command_of_ag_worker_gets_all_their_digits() {
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      String jobId = enqueue(client);

      Command.run(new ProcessBuilder(Command.java("-cp", System.getProperty("java.class.path"), AgWorker.class.getName(),
          "--server", SharedServer.uri().toString(), "--queue", queue, "--once", "--", "cat"))).orThrow();

      assertThat(client.getJob(jobId).getSummary()).isEqualTo("{\"n\":[12345678901234567.89,1E+400,0.1]}");
    }
  }

  private String enqueue(AgwpClient client) {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue).payload(Map.of("n", NUMBERS))).getJobId();
  }
}

package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Command;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Numbers of a payload with more digits than a double has. */
final class DecimalsTest {
  private static final List<BigDecimal> NUMBERS = Stream.of("12345678901234567.89", "1E+400", "0.1").map(BigDecimal::new).toList();

  private final String queue = SharedServer.aName();

  @Test
  void a_client_rounds_them_only_on_request() {
    try (AgwpClient rounding = AgwpClient.builder(SharedServer.uri()).exactDecimals(false).build();
        AgwpClient exact = AgwpClient.builder(SharedServer.uri()).build()) {
      String jobId = enqueue(rounding);

      assertThat(rounding.getJob(jobId).getPayload()).containsEntry("n", List.of(12345678901234568.0, Double.POSITIVE_INFINITY, 0.1));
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

  @Test
  void the_command_of_ag_worker_gets_numbers_as_the_server_returns_them() {
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      Map<String, Object> payload = new TreeMap<>(
          Map.of("amount", new BigDecimal("12345678.90"), "rate", new BigDecimal("0.0005"), "version", new BigDecimal("3.10")));
      String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).payload(payload)).getJobId();

      Command.run(new ProcessBuilder(Command.java("-cp", System.getProperty("java.class.path"), AgWorker.class.getName(),
          "--server", SharedServer.uri().toString(), "--queue", queue, "--once", "--",
          "sh", "-c", "echo $AGWP_PAYLOAD_AMOUNT $AGWP_PAYLOAD_RATE $AGWP_PAYLOAD_VERSION; echo $AGWP_PAYLOAD; cat"))).orThrow();

      String json = "{\"amount\":12345678.90,\"rate\":0.0005,\"version\":3.10}";
      assertThat(client.getJob(jobId).getSummary().lines()).containsExactly("12345678.90 0.0005 3.10", json, json);
    }
  }

  private String enqueue(AgwpClient client) {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue).payload(Map.of("n", NUMBERS))).getJobId();
  }
}

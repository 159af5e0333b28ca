package dev.agwp.sdk.worker.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ag-worker as cron or a bare container starts it, without a locale. */
@CiTier
final class LocaleTest {
  @ParameterizedTest
  @CsvSource({"C.UTF-8, b\u00fccher, b\u00fccher", "C, b\\u00FCcher, none"})
  void a_variable_holds_what_the_payload_says_or_is_left_out(String locale, String inJson, String inVariable) {
    String queue = SharedServer.aName();
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).payload(Map.of("path", "b\u00fccher"))).getJobId();
      ProcessBuilder worker = new ProcessBuilder(Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker.AgWorker",
          "--server", SharedServer.uri().toString(), "--queue", queue, "--once", "--",
          "sh", "-c", "printf '%s %s' \"$AGWP_PAYLOAD\" \"${AGWP_PAYLOAD_PATH:-none}\""));
      worker.environment().put("LC_ALL", locale);

      String told = Command.run(worker).output();

      assertThat(client.getJob(jobId).getSummary()).isEqualTo("{\"path\":\"" + inJson + "\"} " + inVariable);
      assertThat(told.contains("runs without AGWP_PAYLOAD_PATH")).as(told).isEqualTo(locale.equals("C"));
    }
  }

  @Test
  void lines_of_json_lose_no_character() {
    String queue = SharedServer.aName();
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      client.enqueueJob(new EnqueueJobRequest().queue(queue).payload(Map.of("path", "b\u00fccher")));
      ProcessBuilder worker = new ProcessBuilder(Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker.AgWorker",
          "--server", SharedServer.uri().toString(), "--queue", queue, "--once", "--json", "--", "cat"));
      worker.environment().put("LC_ALL", "C");

      assertThat(Command.run(worker).output()).contains("b\\u00FCcher");
    }
  }
}

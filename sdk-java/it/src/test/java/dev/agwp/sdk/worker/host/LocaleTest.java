package dev.agwp.sdk.worker.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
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
  @CsvSource({"C.UTF-8, b\u00fccher", "C, b\\u00FCcher"})
  void a_variable_holds_what_the_payload_says(String locale, String inJson) {
    String summary = summaryOf(locale, "b\u00fccher", "printf '%s %s' \"$AGWP_PAYLOAD\" \"$AGWP_PAYLOAD_PATH\"");

    assertThat(summary).isEqualTo("{\"path\":\"" + inJson + "\"} b\u00fccher");
  }

  @Test
  void without_a_locale_no_character_is_interpreted_and_standard_input_is_complete() throws JsonProcessingException {
    // The UTF-8 of the first letters has the bytes that dash uses as internal markers.
    String path = "\u00c1\u00c2\u00c3\u00c4\u00c8 \ud83d\ude80 'a' \"b\" $(echo c) `echo d` $1 \\n \\ * %s\r\n\n\t";

    String summary = summaryOf("C", path, "printf '<%s>' \"$AGWP_PAYLOAD_PATH\"; cat");

    assertThat(summary).startsWith("<" + path + ">");
    assertThat(new ObjectMapper().readTree(summary.substring(path.length() + 2)).get("path").asText()).isEqualTo(path);
  }

  @Test
  void without_a_locale_the_whole_payload_is_passed_even_if_its_escaped_form_is_too_large() {
    String summary = summaryOf("C", "\u0436".repeat(25_000), "printf %s \"$AGWP_PAYLOAD\" | wc -c");

    assertThat(summary.strip()).isEqualTo(String.valueOf(50_000 + "{\"path\":\"\"}".length()));
  }

  private static String summaryOf(String locale, String path, String script) {
    String queue = SharedServer.aName();
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).payload(Map.of("path", path))).getJobId();
      ProcessBuilder worker = new ProcessBuilder(Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker.AgWorker",
          "--server", SharedServer.uri().toString(), "--queue", queue, "--once", "--", "sh", "-c", script));
      worker.environment().put("LC_ALL", locale);

      Command.run(worker).orThrow();

      return client.getJob(jobId).getSummary();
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

package dev.agwp.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RequestsTest {
  @Test
  void request_keeps_exact_numbers_and_nulls() throws JsonProcessingException {
    String json = """
        {"payload":{"z":1.20,"a":null,"n":12345678901234567.89},"max_attempts":3,"name":"","sequence_mode":"wait"}""";

    assertThat(Json.line(request(json))).isEqualTo(json);
  }

  @Test
  void integer_may_have_any_form_that_the_server_accepts() throws JsonProcessingException {
    assertThat(request("{\"priority\": 1.0, \"max_attempts\": \"2\"}")).isEqualTo(new EnqueueJobRequest().priority(1).maxAttempts(2L));
  }

  @Test
  void model_prints_the_fields_of_a_newer_server_and_no_absent_ones() {
    Job job = new Job().jobId("j").putAdditionalProperty("newer", Collections.singletonMap("a", null));

    assertThat(Json.line(job)).isEqualTo("{\"job_id\":\"j\",\"newer\":{\"a\":null}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2037-01-31T06:00:00Z", "2037-01-31t06:00:00.000z", "2037-01-31 08:00:00+02:00", "2037-01-31T08:00:00+0200",
      "2037-01-31 11:30:00 +0530", "2037-01-31 08:00:00+02"})
  void time_may_have_any_common_form(String time) throws JsonProcessingException {
    assertThat(Json.line(request("{\"run_at\": \"" + time + "\"}"))).isEqualTo("{\"run_at\":\"2037-01-31T06:00:00.000Z\"}");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"priority": 1.5}                    | priority must be an integer
      {"priority": "1"}                    | priority must be an integer
      {"priority": ""}                     | priority must be an integer
      {"priority": 99999999999}            | priority is out of range
      {"nmae": "a"}                        | nmae is not a known field
      {"name": 5}                          | name must be a string
      {"labels": ["a", true]}              | labels[1] must be a string
      {"labels": "a"}                      | labels must be an array
      {"payload": []}                      | payload must be an object
      {"sequence_mode": "later"}           | sequence_mode must be one of wait, replace, cancel
      {"run_at": 1700000000}               | run_at must be an RFC 3339 time
      {"run_at": "2037-01-31T06:00:00"}    | run_at must be an RFC 3339 time
      {"run_at": "2037-02-30T06:00:00Z"}   | run_at must be an RFC 3339 time
      """)
  void value_is_rejected_instead_of_changed(String json, String message) {
    assertThatIllegalArgumentException().isThrownBy(() -> request(json)).withMessageStartingWith(message);
  }

  private static EnqueueJobRequest request(String json) throws JsonProcessingException {
    return Requests.from(Json.MAPPER.readTree(json), EnqueueJobRequest.class);
  }
}

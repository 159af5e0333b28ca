package dev.agwp.checks.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RunSpecTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void a_payload_is_read_as_it_was_written() throws IOException {
    RunSpec spec = new RunSpec("make", Map.of("A", "1"), List.of("TOKEN"), true, List.of("lfs"), 2, 60,
        new RunSpec.Files(List.of(), List.of("dist"), List.of("*.xml"), List.of("build")));

    assertThat(RunSpec.of(JSON.readTree(spec.toPayload().toString()))).isEqualTo(spec);
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "{'agwp_run_v2': {'script': 'x', 'timeout_seconds': 1}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1}, 'more': 1}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'shell': 'zsh'}}",
      "{'agwp_run_v1': {'timeout_seconds': 1}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'checkout': ['annex']}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'env': {'A=B': ''}}}"})
  void an_unknown_version_key_or_value_is_rejected(String payload) throws IOException {
    JsonNode json = JSON.readTree(payload.replace('\'', '"'));

    assertThat(RunSpec.isIn(json)).isTrue();
    assertThatThrownBy(() -> RunSpec.of(json)).isInstanceOf(IllegalArgumentException.class);
  }
}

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
        new RunSpec.Files(List.of(), List.of("dist"), List.of("*.xml"), List.of("build")),
        "registry.example:5000/ci/node:22@sha256:" + "a".repeat(64),
        List.of(new RunSpec.Service("db", "serve", "probe", 60), new RunSpec.Service("cache", "serve", "probe", 5)));

    assertThat(RunSpec.of(JSON.readTree(spec.toPayload().toString()))).isEqualTo(spec);
  }

  @Test
  void a_payload_without_image_and_services_has_neither_key() {
    assertThat(new RunSpec("make", Map.of(), List.of(), false, List.of(), 0, 60, RunSpec.Files.NONE).toPayload())
        .hasToString("{\"agwp_run_v1\":{\"script\":\"make\",\"timeout_seconds\":60}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "{'agwp_run_v2': {'script': 'x', 'timeout_seconds': 1}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1}, 'more': 1}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'shell': 'zsh'}}",
      "{'agwp_run_v1': {'timeout_seconds': 1}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'image': 'node:22'}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'services': [{'name': 'db', 'run': 'x', 'timeout_seconds': 1}]}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'services': [{'name': '../db', 'run': 'x', 'ready': 'x', 'timeout_seconds': 1}]}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'checkout': ['annex']}}",
      "{'agwp_run_v1': {'script': 'x', 'timeout_seconds': 1, 'env': {'A=B': ''}}}"})
  void an_unknown_version_key_or_value_is_rejected(String payload) throws IOException {
    JsonNode json = JSON.readTree(payload.replace('\'', '"'));

    assertThat(RunSpec.isIn(json)).isTrue();
    assertThatThrownBy(() -> RunSpec.of(json)).isInstanceOf(IllegalArgumentException.class);
  }
}

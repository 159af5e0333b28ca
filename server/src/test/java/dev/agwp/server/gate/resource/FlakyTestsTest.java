package dev.agwp.server.gate.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;

final class FlakyTestsTest {
  @EveryDatabase
  void a_flaky_test_makes_its_check_flaky(TestDatabase database) {
    GateCalls gate = new GateCalls(database.serve(), 1).create("{name: unit, queue: ci}");

    gate.enqueue("unit", "ci", "").complete("ci", "passed", "result: {tests: {total: 3, flaky: 1, flakes: [total]}}");

    JsonNode result = gate.get();
    assertThat(result.get("summary").asText()).endsWith("1 check passed. Flaky: unit.");
    assertThat(result.at("/checks/0/details").asText()).isEqualTo("3 tests passed, 1 flaky");
    assertThat(result.at("/checks/0/earlier_failures").findValuesAsText("reason")).containsExactly("test total failed");
  }
}

package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which fields of a payload become environment variables. */
final class PayloadVariablesTest {
  @Test
  void characters_that_a_variable_name_cannot_have_become_underscores() {
    PayloadVariables variables = PayloadVariables.of(Map.of("commit-sha", "abc", "build.id", 7, "2fa", true));

    assertThat(variables.values()).containsEntry("AGWP_PAYLOAD_COMMIT_SHA", "abc").containsEntry("AGWP_PAYLOAD_BUILD_ID", "7")
        .containsEntry("AGWP_PAYLOAD_2FA", "true").doesNotContainKey("AGWP_OMITTED_FIELDS");
  }

  @Test
  void an_exact_key_wins_over_a_mapped_key_in_either_order() {
    for (List<String> keys : List.of(List.of("commit-sha", "commit_sha"), List.of("commit_sha", "commit-sha"))) {
      Map<String, Object> payload = new LinkedHashMap<>();
      keys.forEach(key -> payload.put(key, "from " + key));

      assertThat(PayloadVariables.of(payload).values()).containsEntry("AGWP_PAYLOAD_COMMIT_SHA", "from commit_sha")
          .containsEntry("AGWP_OMITTED_FIELDS", "[\"commit-sha\"]");
    }
  }

  @Test
  void an_exact_key_may_start_with_a_digit() {
    Map<String, Object> payload = new LinkedHashMap<>(Map.of("2fa_code", "exact"));
    payload.put("2fa-code", "mapped");

    assertThat(PayloadVariables.of(payload).values()).containsEntry("AGWP_PAYLOAD_2FA_CODE", "exact");
  }

  @Test
  void every_field_without_a_variable_is_named() {
    Map<String, Object> payload = new LinkedHashMap<>(Map.of("list", List.of(1), "zero", "a\0b", "half", "\ud800", "ok", "yes"));
    payload.put("nothing", null);

    PayloadVariables variables = PayloadVariables.of(payload);

    assertThat(variables.omitted()).containsOnlyKeys("list", "zero", "half", "nothing");
    assertThat(variables.values()).containsOnlyKeys("AGWP_PAYLOAD", "AGWP_PAYLOAD_OK", "AGWP_OMITTED_FIELDS");
  }

  @Test
  void the_size_limit_counts_bytes() {
    assertThat(PayloadVariables.of(Map.of("ascii", "e".repeat(70_000), "accents", "é".repeat(70_000))).omitted()).containsOnlyKeys("accents");
  }

  @Test
  void very_many_fields_stay_within_the_limits_of_the_environment() {
    Map<String, Object> payload = new LinkedHashMap<>();
    for (int i = 0; i < 40_000; i++) {
      payload.put("k" + i, 0);
    }

    PayloadVariables variables = PayloadVariables.of(payload);

    assertThat(variables.values()).containsKey("AGWP_PAYLOAD_K0");
    assertThat(variables.values().get("AGWP_OMITTED_FIELDS")).hasSizeLessThan(128 * 1024).startsWith("[\"k").endsWith("\"]");
    assertThat(variables.values().entrySet().stream().mapToInt(variable -> variable.toString().length()).sum()).isLessThan(768 * 1024);
  }
}

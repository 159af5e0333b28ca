package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Outcomes as the tests of a handler meet them. */
final class OutcomeTest {
  @Test
  void outcomes_are_equal_where_they_report_the_same() {
    assertThat(outcomes()).isEqualTo(outcomes()).doesNotHaveDuplicates();
    assertThat(Set.copyOf(outcomes())).isEqualTo(Set.copyOf(outcomes()));
    assertThat(outcomes().subList(0, 3)).hasToString("[Outcome[retry a], Outcome[giveUp a: b], Outcome[failed: a]]");
  }

  private static List<Outcome> outcomes() {
    return List.of(Outcome.retry("a", null, null), Outcome.giveUp("a", "b"), Outcome.failed("a"), Outcome.passed("a"),
        Outcome.passed("a").withAttestation("a/b", new byte[] {1}), Outcome.passed("a").withAttestation("a/b", new byte[] {2}));
  }
}

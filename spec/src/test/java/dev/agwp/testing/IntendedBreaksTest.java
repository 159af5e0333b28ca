package dev.agwp.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class IntendedBreaksTest {
  private static final String ENTRY = """
      - reason: No page shows the function.
        changelog: Removed `old`; call `next`.
        findings:
          go: ['Client.old(*): removed']
      """;
  private static final String CHANGELOG = """
      # Changelog

      ## 3.0.0 - 2030-01-01

      - Removed `old`; call `next`.

      ## 2.0.0 - 2029-01-01
      """;
  private static final String REMOVED = "Client.old(int): removed";

  @Test
  void an_entry_accepts_only_its_own_findings() throws IOException {
    IntendedBreaks breaks = new IntendedBreaks(ENTRY, CHANGELOG);
    List<String> others = List.of("Client.other(int): removed", "Client_old(int): removed", REMOVED + " twice");

    assertThat(breaks.unintended("go", "2.0.0", List.of(REMOVED))).isEmpty();
    assertThat(breaks.unintended("go", "2.0.0", others)).isEqualTo(others);
    assertThat(breaks.unintended("rust", "2.0.0", List.of(REMOVED))).containsExactly(REMOVED);
  }

  @Test
  void an_entry_does_not_apply_to_the_release_that_has_it() throws IOException {
    IntendedBreaks breaks = new IntendedBreaks(ENTRY, CHANGELOG);

    assertThat(breaks.unintended("go", "3.0.0", List.of(REMOVED))).containsExactly(REMOVED);
    assertThat(breaks.unused("go", "3.0.0", List.of())).isEmpty();
  }

  @Test
  void a_pattern_that_matches_nothing_is_reported() throws IOException {
    IntendedBreaks breaks = new IntendedBreaks(ENTRY, CHANGELOG);

    assertThat(breaks.unused("go", "2.0.0", List.of())).containsExactly("Client.old(*): removed");
    assertThat(breaks.unused("go", "2.0.0", List.of(REMOVED))).isEmpty();
  }

  @Test
  void an_entry_needs_a_reason_a_changelog_line_and_known_checks() {
    assertThatIllegalArgumentException().isThrownBy(() -> new IntendedBreaks(ENTRY.replace("No page shows the function.", "''"), CHANGELOG))
        .withMessageContaining("needs reason");
    assertThatIllegalArgumentException().isThrownBy(() -> new IntendedBreaks(ENTRY, CHANGELOG.replace("; call `next`", "")))
        .withMessageContaining("the changelog has no line");
    assertThatIllegalArgumentException().isThrownBy(() -> new IntendedBreaks(ENTRY.replace("go:", "golang:"), CHANGELOG))
        .withMessageContaining("keys of findings");
  }
}

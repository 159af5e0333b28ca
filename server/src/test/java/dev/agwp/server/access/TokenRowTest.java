package dev.agwp.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** To the millisecond, which no test with a running clock can hit. */
final class TokenRowTest {
  private static final long NOW = 100_000;

  @ParameterizedTest
  @CsvSource({", false", "100001, false", "100000, true", "99999, true"})
  void a_token_has_expired_from_the_very_moment_that_it_names(Long expiresAt, boolean hasExpired) {
    assertThat(row(expiresAt, null).hasExpired()).isEqualTo(hasExpired);
  }

  @ParameterizedTest
  @CsvSource({", true", "40000, true", "40001, false"})
  void the_use_of_a_token_is_stored_once_a_minute(Long lastUsedAt, boolean isToBeStored) {
    assertThat(row(null, lastUsedAt).isUseToBeStored()).isEqualTo(isToBeStored);
  }

  @Test
  void a_token_is_revoked_once_it_says_when() {
    assertThat(row(null, null).isRevoked()).isFalse();
    assertThat(new TokenRow("id", "hash", "ci", "read", "*", 0, null, NOW, null, NOW).isRevoked()).isTrue();
  }

  @Test
  void a_scope_of_a_later_release_gives_nothing() {
    assertThat(row(null, null).caller()).isEqualTo(new Caller("ci", Set.of(Scope.READ), new NamePatterns(List.of("a", "b*"))));
  }

  private static TokenRow row(Long expiresAt, Long lastUsedAt) {
    return new TokenRow("id", "hash", "ci", TokenRow.text(List.of("read", "rule")), "a b*", 0, expiresAt, null, lastUsedAt, NOW);
  }
}

package dev.agwp.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TokenTextTest {
  private static final String NAME = "agwp_0123456789abcdef";
  private static final String TEXT = NAME + "_" + "A".repeat(43);

  @Test
  void no_two_tokens_have_one_id_or_one_secret() {
    TokenText one = TokenText.random();
    TokenText other = TokenText.random();

    assertThat(TokenText.parse(one.text())).isEqualTo(one);
    assertThat(one.id()).isNotEqualTo(other.id());
    assertThat(one.text().substring(NAME.length())).isNotEqualTo(other.text().substring(NAME.length()));
  }

  /** Databases hold such sums: another way to make them would lock everybody out. */
  @Test
  void a_token_is_stored_as_the_sha_256_of_all_of_it_and_shown_without_its_secret() {
    assertThat(TokenText.parse(TEXT).hash()).isEqualTo("2af4d8833aea397f4f135aacd1ed6df265af10d9e3912651f707ddb2e2e9c7c3");
    assertThat(TokenText.parse(TEXT)).hasToString(NAME);
    assertThat(TokenText.parse(TEXT + "A")).isNull();
  }
}

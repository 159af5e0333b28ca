package dev.agwp.checks.git;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommitContextTest {
  @ParameterizedTest
  @CsvSource({
      "https://user:secret@git.example:8443/acme/shop.git, git.example/acme/shop",
      "https://git.example/acme/shop/, git.example/acme/shop",
      "ssh://git@git.example:22/acme/shop.git, git.example/acme/shop",
      "git@git.example:acme/shop.git, git.example/acme/shop",
      "file:///srv/git/shop.git, shop",
      "/srv/shop/.git, shop"})
  void every_form_of_a_url_gives_one_name_without_credentials(String url, String name) {
    assertThat(CommitContext.repositoryName(url)).isEqualTo(name);
  }
}

package dev.agwp.checks.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepositoryNameTest {
  @ParameterizedTest
  @CsvSource({
      "https://user:secret@git.example:8443/acme/shop.git, shop",
      "https://user:secret@git.example, git.example",
      "https://git.example/acme/shop.git?token=secret, shop",
      "https://git.example/acme/shop.js/, shop.js",
      "git@git.example:shop.git, shop",
      "file:///srv/git/shop.git, shop",
      "/srv/shop/.git, shop",
      "/srv/shop/src/.., shop",
      "C:\\src\\shop, shop",
      "/srv/My shop (old), My-shop-old",
      "/srv/--help, help",
      "/, checks",
      "https://git.example/商店, checks"})
  void the_queue_is_the_last_path_segment_as_a_valid_name(String location, String queue) {
    assertThat(RepositoryName.queueOf(location)).isEqualTo(queue);
  }

  @Test
  void a_relative_path_is_resolved() {
    assertThat(RepositoryName.queueOf(".")).isEqualTo(RepositoryName.queueOf(Path.of("").toAbsolutePath().toString())).isNotEmpty();
    assertThat(RepositoryName.queueOf("shop/.")).isEqualTo("shop");
  }

  @Test
  void a_long_name_is_truncated() {
    assertThat(RepositoryName.queueOf("/srv/" + "a".repeat(200))).isEqualTo("a".repeat(100));
  }
}

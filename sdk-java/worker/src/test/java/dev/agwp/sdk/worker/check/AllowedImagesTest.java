package dev.agwp.sdk.worker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AllowedImagesTest {
  private static final String DIGEST = "@sha256:" + "1".repeat(64);

  @ParameterizedTest
  @CsvSource(textBlock = """
      ghcr.io/acme/ci,        ghcr.io/acme/ci,               true
      ghcr.io/acme/ci,        ghcr.io/acme/ci:1.2,           true
      ghcr.io/acme,           ghcr.io/acme/ci,               true
      ghcr.io/acme/,          ghcr.io/acme/ci,               true
      ghcr.io,                ghcr.io/acme/ci,               true
      localhost:5000,         localhost:5000/ci,             true
      registry:5000/,         registry:5000/ci:1,            true
      node,                   docker.io/library/node:22,     true
      docker.io/library,      node,                          true
      docker.io/node,         index.docker.io/library/node,  true
      docker.io/acme,         acme/ci,                       true
      ghcr.io/acme,           ghcr.io/acme-other/ci,         false
      ghcr.io/acme/ci,        ghcr.io/acme/ci2,              false
      ghcr.io/acme,           ghcr.io/acme/../other/ci,      false
      ghcr.io/acme,           other.test/ghcr.io/acme/ci,    false
      ghcr.io,                ghcr.io.other.test/ci,         false
      ghcr.io,                ghcr.io:444/ci,                false
      node,                   node/other,                    false
      docker.io/library,      Host/ci,                       false
      """)
  void a_prefix_ends_at_a_path_boundary(String option, String image, boolean allowed) {
    assertThat(allows(List.of(option), image + DIGEST)).isEqualTo(allowed);
  }

  @Test
  void a_pinned_reference_allows_only_that_repository_and_digest() {
    List<String> options = List.of("node:22" + DIGEST);

    assertThat(allows(options, "docker.io/library/node" + DIGEST)).isTrue();
    assertThat(allows(options, "node:22" + DIGEST.replace('1', '2'))).isFalse();
    assertThat(allows(options, "python" + DIGEST)).isFalse();
  }

  @Test
  void nothing_is_allowed_by_default() {
    assertThat(allows(List.of(), "node" + DIGEST)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/", "*", "ghcr.io/*", "node:22", "ghcr.io/acme/ci:latest", "https://ghcr.io", "node@sha256:1"})
  void tags_and_wildcards_are_rejected(String option) {
    assertThatIllegalArgumentException().isThrownBy(() -> new AllowedImages(List.of(option))).withMessageContaining("without a tag or a wildcard");
  }

  private static boolean allows(List<String> options, String reference) {
    return new AllowedImages(options).contains(ImageName.parse(reference));
  }
}

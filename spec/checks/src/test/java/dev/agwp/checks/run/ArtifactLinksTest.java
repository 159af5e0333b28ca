package dev.agwp.checks.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ArtifactLinksTest {
  private final ArtifactLinks links = new ArtifactLinks(List.of("dist/v1/lib", "top"),
      Map.of("dist/current", "v1", "dist/v1/up", "..", "dist/root", "..", "dist/out", "../..", "dist/loop", "loop"));

  @ParameterizedTest
  @CsvSource({"v1/lib, dist/v1/lib", "./v1//, dist/v1", "../top, top", "., dist", "current/up/current/lib, dist/v1/lib"})
  void link_leads_to_an_artifact_or_its_directory(String target, String end) {
    assertThat(links.resolve("dist/link", target).orElseThrow()).endsWith(end);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/dist/v1", "..", "../..", "../../dist", "../.git", "missing", "v1/lib/more", "out", "root", "loop", "v1/up/../..",
      "v1/../v1", "..\\..", "v1\0"})
  void any_other_link_is_invalid(String target) {
    assertThat(links.resolve("dist/link", target)).isEmpty();
  }

  @Test
  void link_cannot_have_artifacts_below_it() {
    assertThat(links.resolve("dist/v1", "../top")).isEmpty();
  }

  @Test
  void digest_of_received_artifacts_covers_links() {
    SignedArtifact file = new SignedArtifact("a", "sha256:00", false, SignedArtifact.FILE);
    List<SignedArtifact> others = List.of(new SignedArtifact("b", "sha256:01", false, SignedArtifact.SYMLINK),
        new SignedArtifact("b", "sha256:02", false, SignedArtifact.SYMLINK), new SignedArtifact("b", "sha256:01", false, SignedArtifact.FILE));

    assertThat(others.stream().map(other -> SignedArtifact.digest(List.of(file, other)))).doesNotHaveDuplicates()
        .doesNotContain(SignedArtifact.digest(List.of(file)));
  }
}

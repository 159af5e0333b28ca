package dev.agwp.checks.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.testing.Checkout;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class InputDigestTest {
  private static JsonNode published() throws IOException {
    return new ObjectMapper().readTree(Checkout.path("spec/input-digest-vectors.json").toFile());
  }

  static Stream<Arguments> vectors() throws IOException {
    return published().get("vectors").valueStream()
        .map(vector -> argumentSet("v" + vector.get("version") + ": " + vector.get("name").asText(), vector));
  }

  @ParameterizedTest
  @MethodSource("vectors")
  void digest_matches_the_published_vector(JsonNode vector) throws IOException {
    Map<String, String> received = vector.get("artifacts").propertyStream()
        .collect(
            Collectors.toMap(Map.Entry::getKey, check -> SignedArtifact.digest(check.getValue().valueStream().map(SignedArtifact::of).toList())));
    JsonNode payload = vector.get("payload");
    String check = vector.get("check").asText();
    List<String> inputs = RunSpec.of(payload).files().inputs();
    boolean current = vector.get("version").asInt() == InputDigest.VERSION;
    List<GitTree.Entry> files = current ? tree().select(inputs) : tree().matching(inputs);

    assertThat(files).map(GitTree.Entry::path).isEqualTo(vector.get("files").valueStream().map(JsonNode::asText).toList());
    assertThat(current ? InputDigest.of(check, payload, received, files) : InputDigest.ofVersion1(check, payload, received, tree()))
        .isEqualTo(vector.get("digest").asText());
  }

  @Test
  void input_whose_files_are_all_excluded_is_rejected() {
    assertThatThrownBy(() -> tree().select(List.of("!*.md", "README.md", "src")))
        .hasMessage("no file of the commit that is not excluded matches the input README.md");
  }

  private static GitTree tree() throws IOException {
    return GitTree.parse(published().get("tree").valueStream().map(entry -> entry.asText() + "\0").collect(Collectors.joining()).getBytes(UTF_8));
  }
}

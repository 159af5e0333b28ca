package dev.agwp.attestation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

final class CanonicalJsonTest {
  private static final ObjectMapper JSON = JsonMapper.builder()
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
      .build();

  @TestFactory
  Stream<DynamicTest> published_vectors_match() throws IOException {
    JsonNode vectors = JSON.readTree(Path.of("../canonical-json-vectors.json").toFile()).get("vectors");
    assertThat(vectors).isNotEmpty();
    return StreamSupport.stream(vectors.spliterator(), false).map(vector -> dynamicTest(vector.get("name").textValue(), () -> {
      JsonNode input = JSON.readTree(vector.get("input").textValue());

      assertThat(new String(CanonicalJson.of(input), UTF_8)).isEqualTo(vector.get("canonical").textValue());
      assertThat(CanonicalJson.digest(input)).isEqualTo(vector.get("digest").textValue());
    }));
  }

  @Test
  void floats_and_doubles_have_the_value_that_jackson_writes() {
    assertThat(CanonicalJson.of(JSON.createArrayNode().add(0.1f).add(0.1).add(-0.0).add(1e10))).asString(UTF_8).isEqualTo("[0.1,0.1,0,10000000000]");
  }

  @Test
  void exponent_may_exceed_an_int() throws IOException {
    assertThat(CanonicalJson.of(JSON.readTree("1000e2147483647"))).asString(UTF_8).isEqualTo("1e+2147483650");
  }

  @Test
  void values_outside_json_are_rejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> CanonicalJson.of(DoubleNode.valueOf(Double.NaN))).withMessage("NaN is not a JSON number");
    assertThatIllegalArgumentException().isThrownBy(() -> CanonicalJson.of(MissingNode.getInstance()));
  }
}

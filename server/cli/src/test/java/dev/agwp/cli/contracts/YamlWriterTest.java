package dev.agwp.cli.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.Json;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.text.CiCommandFilter;
import dev.agwp.spec.text.YamlDocument;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

final class YamlWriterTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "no", "N", "On", "null", "~", "1.0", "1e3", "0o17", "1_000", "12:30", "2030-01-31", "200", "<<", "=", "a: b",
      "a #b", " a ", "it's", "^\\d+$", "*a", "one\ntwo", "one\n  two\n", "\n\n", " one\ntwo\n\n", "one \ntwo", "a\tb\r\n", "größer 😀",
      "a\u0085b\u2028c", "\u001b[31m", "##[error]a", "a\n::error::b"})
  void string_is_read_back_in_yaml_1_1_and_1_2_and_cannot_control_a_terminal(String text) {
    ObjectNode value = Json.MAPPER.createObjectNode();
    value.putArray(text).add(text);

    String yaml = YamlWriter.write(value) + "\n";

    assertThat(read(yaml)).isEqualTo(value);
    assertThat(new Yaml().<Object>load(yaml)).isEqualTo(Map.of(text, List.of(text)));
    assertThat(yaml).matches("[ -~\n]*").isEqualTo(CiCommandFilter.apply(yaml));
  }

  @Test
  void keys_keep_their_order_and_numbers_their_digits() throws IOException {
    JsonNode value = Json.MAPPER.readTree("""
        {"z": 0.10, "y1": 9007199254740993.000000000000000001, "x": 123456789012345678901234567890, "w": 1e3, "v": 1e-400,
         "a": [true, null, {}, []]}""");

    String yaml = YamlWriter.write(value);

    assertThat(yaml).startsWith("""
        z: 0.10
        y1: 9007199254740993.000000000000000001
        x: 123456789012345678901234567890
        w: 1000
        v: 1.0E-400
        a:
          - true
          - null
        """);
    assertThat(JsonValues.areEqual(read(yaml), value)).isTrue();
  }

  private static JsonNode read(String yaml) {
    return YamlDocument.read(yaml.getBytes(UTF_8), "written.yaml").root();
  }
}

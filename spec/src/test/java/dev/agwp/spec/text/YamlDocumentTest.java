package dev.agwp.spec.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonPointer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class YamlDocumentTest {
  @Test
  void aliases_of_a_long_string_are_rejected() {
    String yaml = "a0: &a0 " + "x".repeat(10_000) + levels(4, 10);

    assertThatThrownBy(() -> read(yaml)).isInstanceOf(InvalidInputException.class).hasMessageStartingWith("file.yaml:5: the aliases expand to");
  }

  @Test
  void aliases_cannot_exceed_the_nesting_limit() {
    assertThatThrownBy(() -> read("a0: &a0 x" + levels(200, 1))).isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("more than 100 levels");
  }

  @Test
  void a_thousand_entries_can_share_a_large_anchor() {
    String yaml = "shared: &shared [" + "value, ".repeat(200) + "]\nall: [" + "*shared, ".repeat(1000) + "]";

    assertThat(read(yaml).root().at("/all/999/199").asText()).isEqualTo("value");
  }

  @Test
  void merged_value_keeps_its_own_line_and_source_text() {
    YamlDocument document = read("a: &a\n  version: 3.10\n  name: first\nb:\n  <<: *a\n  name: second");

    assertThat(document.sourceText(JsonPointer.compile("/b/version"))).isEqualTo("3.10");
    assertThat(document.location(JsonPointer.compile("/b/version"))).isEqualTo("file.yaml:2");
    assertThat(document.location(JsonPointer.compile("/b/name"))).isEqualTo("file.yaml:6");
    assertThat(document.location(JsonPointer.compile("/b/missing"))).isEqualTo("file.yaml:4");
  }

  @Test
  void utf16_needs_a_byte_order_mark() {
    assertThat(YamlDocument.read("a: b".getBytes(StandardCharsets.UTF_16), "file.yaml").root().path("a").asText()).isEqualTo("b");
    assertThatThrownBy(() -> YamlDocument.read("a: b".getBytes(StandardCharsets.UTF_16LE), "file.yaml"))
        .hasMessageStartingWith("file.yaml: is not UTF-8 text");
  }

  private static String levels(int count, int aliasesPerLevel) {
    StringBuilder yaml = new StringBuilder();
    for (int level = 1; level <= count; level++) {
      yaml.append("\na%d: &a%d [%s]".formatted(level, level, ("*a" + (level - 1) + ", ").repeat(aliasesPerLevel)));
    }
    return yaml.toString();
  }

  private static YamlDocument read(String yaml) {
    return YamlDocument.read(yaml.getBytes(UTF_8), "file.yaml");
  }
}

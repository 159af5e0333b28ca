package dev.agwp.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Trees are what Jackson's own mapper makes of a text. */
final class TreesTest {
  @Test
  void every_kind_of_value_is_read_and_written_as_a_mapper_does() throws IOException {
    String text = Contract.load().yaml() + "x-all: [1, 4294967296, 18446744073709551616, 0.1, 1e3, true, null, '\"', !!binary YQ==, {}, []]";
    JsonNode expected = new YAMLMapper().readTree(text);

    assertThat(Trees.parseYaml(text)).isEqualTo(expected);
    assertThat(Trees.toJson(expected)).isEqualTo(expected.toString());
  }

  @Test
  void empty_scalar_is_a_string() {
    assertThat(Trees.parseYaml("a:\nb: ~")).hasToString("{\"a\":\"\",\"b\":null}");
  }

  @Test
  void version_keeps_its_text_through_aliases_and_merge_keys() {
    assertThat(Trees.parseYaml("x: &info {version: 1.10}\ninfo: *info").at("/info/version").asText()).isEqualTo("1.10");
    assertThat(Trees.parseYaml("- &first {version: 1.10}\n- {<<: *first}").findValuesAsText("version")).containsExactly("1.10", "1.10");
    assertThat(Trees.parseYaml("- {<<: {version: 1.10}}").at("/0/version").asText()).isEqualTo("1.10");
  }

  @Test
  void alias_is_a_copy_and_can_be_a_key() {
    JsonNode tree = Trees.parseYaml("a: &list [&name NO]\nb: *list\n*name : 1");

    assertThat(tree).hasToString("{\"a\":[\"NO\"],\"b\":[\"NO\"],\"NO\":1}");
    assertThat(tree.get("b")).isNotSameAs(tree.get("a"));
  }

  @Test
  void what_is_not_exactly_one_object_is_refused() {
    for (String text : new String[] {"", "[1]", "a: [", "{\"a\": [", "{} {}", "a: 1\n---\nb: 2", "a: 1\na: 2", "a: " + "[".repeat(5_000)}) {
      assertThatIllegalArgumentException().as(text).isThrownBy(() -> Contract.parse(text)).withMessageStartingWith("not ");
    }
  }
}

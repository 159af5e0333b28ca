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

    assertThat(Trees.yaml(text)).isEqualTo(expected);
    assertThat(Trees.toJson(expected)).isEqualTo(expected.toString());
  }

  @Test
  void what_is_not_exactly_one_object_is_refused() {
    for (String text : new String[] {"", "[1]", "a: [", "{\"a\": [", "{} {}", "a: 1\n---\nb: 2", "a: 1\na: 2", "a: " + "[".repeat(5_000)}) {
      assertThatIllegalArgumentException().as(text).isThrownBy(() -> Contract.parse(text)).withMessageStartingWith("not ");
    }
  }
}

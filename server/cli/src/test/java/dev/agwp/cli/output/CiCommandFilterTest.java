package dev.agwp.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.text.CiCommandFilter;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CiCommandFilterTest {
  @ParameterizedTest
  @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
      ok ##[error]x ###[group] => ok ## [error]x ### [group]
      ##vso[task.complete] ##teamcity[buildStatus] => ##vso [task.complete] ##teamcity [buildStatus]
      ::error::x|  ::add-mask::y => :: error::x|  :: add-mask::y
      ::1 localhost|a::b|## Title [link]|#[test] => ::1 localhost|a::b|## Title [link]|#[test]
      """)
  void commands_become_text_wherever_the_output_is_split(String lines, String expected) throws IOException {
    String text = lines.replace('|', '\n');
    for (int split = 0; split <= text.length(); split++) {
      StringWriter out = new StringWriter();
      new CiCommandFilter(out).append(text.substring(0, split)).append(text.substring(split));

      assertThat(out).hasToString(expected.replace('|', '\n'));
    }
  }

  @Test
  void a_table_cell_cannot_issue_a_command() {
    assertThat(DisplayText.printable("failed ##[error]x")).isEqualTo("failed ## [error]x");
  }
}

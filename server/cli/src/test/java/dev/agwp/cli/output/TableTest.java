package dev.agwp.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

@CiTier
final class TableTest {
  private static final String ID = "019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55";

  private final Table jobs = new Table("JOB", "LABELS", "DETAILS").shortenIds("JOB").truncate("DETAILS", 16).hide("LABELS").truncate("DETAILS", 8);

  TableTest() {
    jobs.row(ID, "source=gate", "one two three four five");
  }

  @Test
  void steps_apply_in_order_until_the_table_fits() {
    assertThat(onTerminal(jobs, 74)).last().isEqualTo(ID + "  source=gate  one two three four five");
    assertThat(onTerminal(jobs, 73)).last().isEqualTo("8f1d3c55  source=gate  one two three four five");
    assertThat(onTerminal(jobs, 39)).last().isEqualTo("8f1d3c55  source=gate  one two three...");
    assertThat(onTerminal(jobs, 38)).containsExactly("JOB       DETAILS", "8f1d3c55  one two three four five");
    assertThat(onTerminal(jobs, 5)).last().isEqualTo("8f1d3c55  one t...");
  }

  @Test
  void first_column_can_be_hidden() {
    Table gates = new Table("GATE", "COMMIT").hide("GATE");
    gates.row("abcdef", "123456");

    assertThat(onTerminal(gates, 10)).containsExactly("COMMIT", "123456");
  }

  @Test
  void other_ids_stay_complete() {
    String operation = ID.replace('c', 'd');
    Table events = new Table("TARGET").shortenIds("TARGET", ID::equals);
    events.row("q " + ID);
    events.row(operation);

    assertThat(onTerminal(events, 20)).containsExactly("TARGET", "q 8f1d3c55", operation);
  }

  @Test
  void output_keeps_its_end_and_loses_its_colours() {
    jobs.row(ID, null, "\033[32mok\033[0m ok ok ok ok \033[31m\033[Kerror\033[m");
    jobs.keepEndOfLastCell();

    assertThat(onTerminal(jobs, 21)).endsWith("8f1d3c55  one two ...", "8f1d3c55  ...ok error");
  }

  @Test
  void wide_characters_count_twice() {
    jobs.row(ID, null, "合計が一致しません");

    assertThat(onTerminal(jobs, 20)).last().isEqualTo("8f1d3c55  合計が...");
  }

  @Test
  void wrapping_keeps_all_text_and_starts_no_ci_command() {
    Table fields = new Table("FIELD", "VALUE").wrapLastColumn();
    fields.row("a", "see " + ID + " ::error::x " + "y".repeat(40));

    assertThat(onTerminal(fields, 43)).containsExactly("FIELD  VALUE", "a      see", "       " + ID, "       :: error::x", "       " + "y".repeat(36),
        "       yyyy");
  }

  private static List<String> onTerminal(Table table, int width) {
    return table.text(Ansi.OFF, width).lines().toList();
  }
}

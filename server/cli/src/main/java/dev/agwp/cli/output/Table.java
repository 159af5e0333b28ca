package dev.agwp.cli.output;

import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.spec.text.CiCommandFilter;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.Terminal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Columns for people. If the table is wider than the terminal, IDs are shortened, and then the calls of {@link #truncate}, {@link #hide} and
 * {@link #wrapLastColumn} apply in their order until it fits. Other columns are never cut, because people copy their values into commands.
 */
public final class Table {
  public static final int SHORT_ID_LENGTH = 8;
  public static final String ELLIPSIS = "...";

  private static final String EMPTY = "-";
  private static final int UUID_LENGTH = 36;
  private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{4}(\\p{XDigit}{8})");
  private static final Map<String, String> COLOURS = Map.of("dead", "red", "fault", "red", "warning", "yellow", "paused", "yellow",
      "claimed", "cyan", "succeeded", "green", "passed", "green", "failed", "red", "ok", "green", "failing", "red");

  private final List<List<String>> rows = new ArrayList<>();
  private final List<TableLayout.Step> steps = new ArrayList<>();
  private final Map<Integer, Predicate<String>> idColumns = new HashMap<>();
  private final Set<Integer> optionalColumns = new HashSet<>();
  private final Set<Integer> rowsThatKeepTheirEnd = new HashSet<>();
  private boolean wraps;

  public Table(String... head) {
    row((Object[]) head);
  }

  /** Adds a row with one cell for each column. A null or empty cell shows a dash. */
  public void row(@Nullable Object... cells) {
    rows.add(Stream.of(cells).map(cell -> Objects.toString(cell, "")).map(cell -> cell.isEmpty() ? EMPTY : DisplayText.printable(cell)).toList());
  }

  /** Truncates the last cell of the latest row at its start, as suits a program's output. */
  public void keepEndOfLastCell() {
    rowsThatKeepTheirEnd.add(rows.size() - 1);
  }

  /** Lets a terminal show only the end of the job IDs in a column. A pipe always gets full IDs. */
  public Table shortenIds(String heading) {
    return shortenIds(heading, id -> true);
  }

  /** As {@link #shortenIds(String)}, for a column that also has other IDs, which commands accept only in full. */
  public Table shortenIds(String heading, Predicate<String> isJobId) {
    idColumns.put(column(heading), isJobId);
    return this;
  }

  /** Omits a column, at any width, if no row has a value for it. */
  public Table omitIfEmpty(String heading) {
    optionalColumns.add(column(heading));
    return this;
  }

  public Table truncate(String heading, int minWidth) {
    steps.add(new TableLayout.Step(column(heading), minWidth));
    return this;
  }

  public Table hide(String heading) {
    return truncate(heading, 0);
  }

  /** Continues the last column on further lines, which stay wide enough for a job ID. */
  public Table wrapLastColumn() {
    wraps = true;
    steps.add(new TableLayout.Step(rows.get(0).size() - 1, UUID_LENGTH));
    return this;
  }

  private int column(String heading) {
    return Objects.checkIndex(rows.get(0).indexOf(heading), rows.get(0).size());
  }

  /** Truncates text to a width, with an ellipsis at the end. */
  public static String startOf(String text, int width) {
    return TableLayout.width(text) <= width ? text : TableLayout.start(text, width - ELLIPSIS.length()) + ELLIPSIS;
  }

  /** Truncates text to a width, with an ellipsis at the start. */
  public static String endOf(String text, int width) {
    return TableLayout.width(text) <= width ? text : ELLIPSIS + TableLayout.end(text, width - ELLIPSIS.length());
  }

  /** Formats the table for standard output, without a final line separator. */
  public String text(Ansi ansi) {
    CommandSpec detectsWidth = CommandSpec.create();
    detectsWidth.usageMessage().autoWidth(true);
    // Scripts search the output of a pipe, so it stays complete even if COLUMNS is exported.
    return text(ansi, Terminal.isTerminal() ? Terminal.width(detectsWidth.usageMessage()::width) : Integer.MAX_VALUE);
  }

  String text(Ansi ansi, int available) {
    List<List<String>> shown = TableLayout.total(naturalWidths(rows)) > available ? withShortIds() : rows;
    // Empty columns are the least important.
    Stream<TableLayout.Step> emptyColumns = steps.stream().filter(step -> step.width() == 0 && isEmpty(step.column()));
    int[] widths = TableLayout.fit(naturalWidths(shown), Stream.concat(emptyColumns, steps.stream()).toList(), available);
    return IntStream.range(0, shown.size()).mapToObj(row -> lines(shown.get(row), widths, rowsThatKeepTheirEnd.contains(row), ansi))
        .collect(Collectors.joining(System.lineSeparator()));
  }

  private int[] naturalWidths(List<List<String>> shown) {
    int[] widths = TableLayout.naturalWidths(shown);
    optionalColumns.stream().filter(this::isEmpty).forEach(column -> widths[column] = 0);
    return widths;
  }

  private boolean isEmpty(int column) {
    return rows.stream().skip(1).allMatch(row -> row.get(column).equals(EMPTY));
  }

  private List<List<String>> withShortIds() {
    return rows.stream().map(row -> IntStream.range(0, row.size())
        .mapToObj(column -> shortened(row.get(column), idColumns.getOrDefault(column, id -> false))).toList()).toList();
  }

  private static String shortened(String cell, Predicate<String> isJobId) {
    return UUID.matcher(cell).replaceAll(id -> isJobId.test(id.group()) ? id.group(1) : id.group());
  }

  private String lines(List<String> row, int[] widths, boolean keepsEnd, Ansi ansi) {
    StringBuilder line = new StringBuilder();
    int last = widths.length - 1;
    for (int i = 0; i <= last; i++) {
      if (i == last && wraps) {
        String newLine = System.lineSeparator() + " ".repeat(TableLayout.total(widths) - widths[last]);
        // A continuation can start with text that a CI runner would read as a command.
        line.append(TableLayout.wrap(row.get(i), widths[i]).stream().map(part -> coloured(CiCommandFilter.apply(part), ansi))
            .collect(Collectors.joining(newLine)));
      } else if (widths[i] > 0) {
        String cell = i == last && keepsEnd ? endOf(row.get(i), widths[i]) : startOf(row.get(i), widths[i]);
        line.append(coloured(cell, ansi)).append(" ".repeat(widths[i] - TableLayout.width(cell) + TableLayout.GAP));
      }
    }
    return line.toString().stripTrailing();
  }

  private static String coloured(String cell, Ansi ansi) {
    String colour = COLOURS.get(cell);
    return colour == null ? cell : ansi.string("@|" + colour + " " + cell + "|@");
  }
}

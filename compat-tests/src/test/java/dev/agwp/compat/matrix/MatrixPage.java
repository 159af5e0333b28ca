package dev.agwp.compat.matrix;

import dev.agwp.compat.Releases;
import dev.agwp.compat.matrix.MatrixTest.Cell;
import dev.agwp.compat.matrix.MatrixTest.WorkerCell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the matrix as Markdown. Clients with the same results share a row. */
final class MatrixPage {
  private static final String PAGE = """
      # Compatibility matrix

      This page shows which clients work with which servers. The [changelog](../../spec/CHANGELOG.md) names the newest release. The
      [compatibility gate](../README.md#the-matrix) generates the page, and fails if the page is out of date. The results hold apart from
      the [intended breaks](../../spec/intended-breaks.yaml).

      ## Clients

      The last three columns show what happens to a heartbeat and a completion with that fencing token. A token of 0 counts as none. Release 1.0.0
      has no fencing token: its clients cannot send one, and its server ignores one.

      | Client | Server | Operations | No token | Current token | Stale token | Tested with |
      | --- | --- | --- | --- | --- | --- | --- |
      %s

      ## Workers

      | Worker | Server | Result | Tested with |
      | --- | --- | --- | --- |
      %s
      """;

  private MatrixPage() {}

  static String of(List<Cell> cells, List<WorkerCell> workers) {
    return PAGE.formatted(
        rows(cells, MatrixPage::results, cell -> cell.client().name()),
        rows(workers, cell -> List.of(worker(cell), label(cell.server()), cell.result()), WorkerCell::language));
  }

  /** The newest release has no number here, so that cutting a release leaves the page valid. */
  private static String label(String release) {
    return release.equals(Releases.CURRENT) ? "main" : release.equals(Releases.FIRST) ? release : "newest release";
  }

  private static String worker(WorkerCell cell) {
    return label(cell.release()) + (cell.requiresFencing() ? ", with `require_fencing`" : "");
  }

  private static List<String> results(Cell cell) {
    Map<Token, String> tokens = cell.tokens();
    return List.of(label(cell.client().release()), label(cell.server()), operations(cell), tokens.get(Token.NONE), tokens.get(Token.CURRENT),
        tokens.get(Token.STALE));
  }

  /** The wording does not depend on what main has added since the newest release, because a release would then outdate the page. */
  private static String operations(Cell cell) {
    Scenario.Result result = cell.operations();
    if (cell.server().equals(Releases.FIRST)) {
      return "Claim, heartbeat, complete and fail work" + (result.tooOld() > 0 ? "; other calls report that the server is too old" : "");
    }
    return "All that both sides have work";
  }

  private static <T> String rows(List<T> cells, Function<T, List<String>> results, Function<T, String> name) {
    Map<List<String>, String> rows = cells.stream()
        .collect(Collectors.groupingBy(results, LinkedHashMap::new, Collectors.mapping(name, Collectors.joining(", "))));
    return rows.entrySet().stream().map(row -> "| " + String.join(" | ", row.getKey()) + " | " + row.getValue() + " |")
        .collect(Collectors.joining("\n"));
  }
}

package dev.agwp.bench.report;

import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Horizontal bars, the fastest first. The chart paints its own background, because a page's theme may differ from the system's. */
final class Chart {
  private static final int WIDTH = 760;
  private static final int MARGIN = 16;
  private static final int BARS = 660;
  private static final int ROW = 36;
  private static final int TOP = 60;
  private static final String STYLE = """
      <style>
        text { font-family: system-ui, sans-serif; font-size: 13px; fill: #1f2328 } .bold { font-weight: 600 } .page { fill: #ffffff }
        .ours { fill: #218bff } .theirs { fill: #afb8c1 } .spread { stroke: #1f2328; stroke-width: 1.5 }
        @media (prefers-color-scheme: dark) {
          text { fill: #e6edf3 } .page { fill: #0d1117 } .ours { fill: #388bfd } .theirs { fill: #6e7681 } .spread { stroke: #e6edf3 }
        }
      </style>
      """;

  private Chart() {}

  static String of(Map<Row, Spread> throughput) {
    List<Map.Entry<Row, Spread>> fastestFirst = new ArrayList<>(throughput.entrySet());
    fastestFirst.removeIf(entry -> entry.getKey().id().startsWith(Report.BASELINE));
    fastestFirst.sort(Comparator.comparingDouble((Map.Entry<Row, Spread> entry) -> entry.getValue().median()).reversed());
    double most = throughput.values().stream().mapToDouble(Spread::max).max().orElse(1);
    int height = TOP + ROW * fastestFirst.size() + MARGIN;
    StringBuilder svg = new StringBuilder(String.format(Locale.ROOT, """
        <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" role="img">
        <title>Jobs completed per second</title>
        %3$s<rect class="page" width="%1$d" height="%2$d" rx="6"/>
        <text class="bold" x="%4$d" y="26">Jobs completed per second</text>
        <text x="%4$d" y="44">Bars show the median, with AGWP in blue. Lines span the slowest and the fastest round.</text>
        """, WIDTH, height, STYLE, MARGIN));
    int y = TOP;
    for (Map.Entry<Row, Spread> entry : fastestFirst) {
      svg.append(bar(entry.getKey(), entry.getValue(), y, BARS / most));
      y += ROW;
    }
    return svg.append("</svg>\n").toString();
  }

  private static String bar(Row row, Spread spread, int y, double scale) {
    return String.format(Locale.ROOT, """
        <text x="%d" y="%d">%s (concurrency %,d)</text>
        <rect class="%s" x="%d" y="%d" width="%.1f" height="12" rx="2"/>
        <line class="spread" x1="%.1f" x2="%.1f" y1="%d" y2="%d"/>
        <text x="%.1f" y="%d">%s</text>
        """,
        MARGIN, y + 13, row.contender().name(), row.callers(),
        row.ours() ? "ours" : "theirs", MARGIN, y + 18, spread.median() * scale,
        MARGIN + spread.min() * scale, MARGIN + spread.max() * scale, y + 24, y + 24,
        MARGIN + spread.max() * scale + 6, y + 29, Spread.shown(spread.median()));
  }
}

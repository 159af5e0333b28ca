package dev.agwp.bench.report;

import dev.agwp.bench.measure.Spread;
import java.util.List;
import java.util.Locale;

/** Values over time, one curve below the other, each from 0 to its greatest. Readable on a light and on a dark page. */
public final class Curves {
  private static final int WIDTH = 800;
  private static final int HEIGHT = 110;
  private static final int TITLE = 26;
  private static final int VALUES = 70;
  private static final String STYLE = """
      <style>
        text { font: 13px system-ui, sans-serif; fill: #1f2328 }
        polyline { fill: none; stroke: #1a7f37; stroke-width: 2 } line { stroke: #8c959f; stroke-width: 1 }
        @media (prefers-color-scheme: dark) { text { fill: #e6edf3 } polyline { stroke: #3fb950 } line { stroke: #6e7681 } }
      </style>
      """;

  /** @param values one for each minute */
  public record Curve(String title, List<Double> values) {}

  private Curves() {}

  public static String of(List<Curve> curves) {
    StringBuilder svg =
        new StringBuilder(String.format(Locale.ROOT, "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\">%n",
            WIDTH + VALUES, curves.size() * (HEIGHT + TITLE) + TITLE));
    svg.append("<title>Minute by minute</title>\n").append(STYLE);
    int top = 0;
    for (Curve curve : curves) {
      top += TITLE;
      svg.append(drawn(curve, top));
      top += HEIGHT;
    }
    return svg.append("</svg>\n").toString();
  }

  private static String drawn(Curve curve, int top) {
    double most = curve.values().stream().mapToDouble(Double::doubleValue).max().orElse(1);
    StringBuilder points = new StringBuilder();
    for (int i = 0; i < curve.values().size(); i++) {
      double x = curve.values().size() == 1 ? 0 : (double) WIDTH * i / (curve.values().size() - 1);
      points.append(String.format(Locale.ROOT, "%.1f,%.1f ", x, top + HEIGHT * (1 - curve.values().get(i) / most)));
    }
    double last = curve.values().get(curve.values().size() - 1);
    return String.format(Locale.ROOT, """
        <text x="0" y="%d">%s, at most %s</text>
        <line x1="0" x2="%d" y1="%d" y2="%d"/>
        <polyline points="%s"/>
        <text x="%d" y="%.1f">%s</text>
        """,
        top - 8, curve.title(), Spread.shown(most), WIDTH, top + HEIGHT, top + HEIGHT, points.toString().strip(),
        WIDTH + 6, top + HEIGHT * (1 - last / most) + 5, Spread.shown(last));
  }
}

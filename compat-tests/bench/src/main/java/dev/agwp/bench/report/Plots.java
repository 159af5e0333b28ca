package dev.agwp.bench.report;

import java.util.List;
import java.util.Locale;

/** Plots over one axis, one below the other, each with up to four curves and from 0 to its greatest value. Readable on a light and on a dark page. */
public final class Plots {
  private static final int LEFT = 60;
  private static final int WIDTH = 640;
  private static final int LEGEND = 100;
  private static final int HEIGHT = 180;
  private static final int TITLE = 34;
  private static final int AXIS = 26;
  private static final int LINE = 18;
  private static final String STYLE = """
      <style>
        text { font: 13px system-ui, sans-serif; fill: #1f2328 } line { stroke: #8c959f; stroke-width: 0.5 }
        polyline { fill: none; stroke: currentColor; stroke-width: 2 } circle, g text { fill: currentColor }
        .c0 { color: #1a7f37 } .c1 { color: #cf222e } .c2 { color: #0969da } .c3 { color: #6e7781 }
        @media (prefers-color-scheme: dark) {
          text { fill: #e6edf3 } .c0 { color: #3fb950 } .c1 { color: #f85149 } .c2 { color: #58a6ff } .c3 { color: #8b949e }
        }
      </style>
      """;

  /** @param values one for each place on the axis; no number where there is none */
  public record Curve(String name, List<Double> values) {}

  public record Plot(String title, List<Curve> curves) {}

  private final StringBuilder svg = new StringBuilder();
  private final List<Double> places;

  private Plots(List<Double> places) {
    this.places = places;
  }

  /** @param places on the axis, rising */
  public static String of(String axis, List<Double> places, List<Plot> plots) {
    Plots all = new Plots(places);
    int bottom = plots.size() * (TITLE + HEIGHT + AXIS) + LINE;
    all.add("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\">", LEFT + WIDTH + LEGEND, bottom + LINE);
    all.add("<title>%s</title>", axis);
    all.svg.append(STYLE);
    for (int i = 0; i < plots.size(); i++) {
      all.draw(plots.get(i), i * (TITLE + HEIGHT + AXIS) + TITLE);
    }
    all.add("<text x=\"%d\" y=\"%d\" text-anchor=\"middle\">%s</text>", LEFT + WIDTH / 2, bottom, axis);
    return all.svg.append("</svg>\n").toString();
  }

  private void draw(Plot plot, int top) {
    double most = plot.curves().stream().flatMap(curve -> curve.values().stream()).filter(Double::isFinite).reduce(1.0, Math::max);
    add("<text x=\"%d\" y=\"%d\">%s</text>", LEFT, top - 12, plot.title());
    for (double part : List.of(0.0, 0.5, 1.0)) {
      double y = top + HEIGHT * (1 - part);
      add("<line x1=\"%d\" x2=\"%d\" y1=\"%.1f\" y2=\"%3$.1f\"/>", LEFT, LEFT + WIDTH, y);
      add("<text x=\"%d\" y=\"%.1f\" text-anchor=\"end\">%,.0f</text>", LEFT - 6, y + 4, most * part);
    }
    places.forEach(place -> add("<text x=\"%.1f\" y=\"%d\" text-anchor=\"middle\">%.1f</text>", x(place), top + HEIGHT + LINE, place));
    for (int i = 0; i < plot.curves().size(); i++) {
      add("<g class=\"c%d\"><text x=\"%d\" y=\"%d\">%s</text>", i, LEFT + WIDTH + LINE, top + (i + 1) * LINE, plot.curves().get(i).name());
      draw(plot.curves().get(i), top, most);
      add("</g>");
    }
  }

  private void draw(Curve curve, int top, double most) {
    StringBuilder points = new StringBuilder();
    for (int i = 0; i < places.size(); i++) {
      double y = top + HEIGHT * (1 - curve.values().get(i) / most);
      if (Double.isFinite(y)) {
        points.append(String.format(Locale.ROOT, "%.1f,%.1f ", x(places.get(i)), y));
        add("<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3\"/>", x(places.get(i)), y);
      }
    }
    add("<polyline points=\"%s\"/>", points.toString().strip());
  }

  private double x(double place) {
    return LEFT + WIDTH * place / places.get(places.size() - 1);
  }

  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }
}

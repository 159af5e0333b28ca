package dev.agwp.bench.measure;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** What the rounds of one row gave. */
public record Spread(List<Double> rounds) {
  public double median() {
    List<Double> sorted = rounds.stream().sorted().toList();
    int middle = sorted.size() / 2;
    return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
  }

  /** The median of the ratios in each round: what slows a round down slows both sides. */
  public double to(Spread other) {
    return new Spread(IntStream.range(0, Math.min(rounds.size(), other.rounds.size()))
        .mapToObj(round -> rounds.get(round) / other.rounds.get(round))
        .toList()).median();
  }

  public double min() {
    return rounds.stream().min(Double::compare).orElseThrow();
  }

  public double max() {
    return rounds.stream().max(Double::compare).orElseThrow();
  }

  /** Whole numbers from 100 on; below that two digits after the point, as milliseconds need. */
  public static String shown(double value) {
    return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : "%.2f", value);
  }
}

package dev.agwp.bench.measure;

import java.math.BigDecimal;
import java.math.MathContext;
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

  /** Rounds to two significant digits, because rounds differ by more than that. */
  public static String shown(double value) {
    if (!Double.isFinite(value)) {
      return String.valueOf(value);
    }
    BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(2));
    return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
  }
}

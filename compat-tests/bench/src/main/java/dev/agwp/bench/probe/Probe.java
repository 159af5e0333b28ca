package dev.agwp.bench.probe;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** A figure of the product alone, that no peer is held against: how long one call takes, how fast jobs come in. */
public interface Probe {
  int WARM_UP_SAMPLES = 100;

  String name();

  /** Before the rounds that count: does what will be measured, at most for so long where it takes no fixed time. */
  default void warmUp(Duration atMost) throws IOException, SQLException, InterruptedException {
    run(WARM_UP_SAMPLES);
  }

  /** Figures by what they are, unit included, in the order to show them. */
  Map<String, Double> run(int samples) throws IOException, SQLException, InterruptedException;
}

package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Timing;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;

/** A measurement of AGWP alone. It runs once, after the throughput rounds. */
public record Probe(String name, Figures figures) {
  public interface Figures {
    /** Returns values by label, in display order. A label includes the unit. */
    Map<String, Double> measure(Timing timing) throws IOException, SQLException, InterruptedException;
  }
}

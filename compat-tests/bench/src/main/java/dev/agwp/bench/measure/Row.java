package dev.agwp.bench.measure;

import java.io.IOException;
import java.sql.SQLException;

/**
 * A contender with so many callers.
 *
 * @param id what {@code --only} takes
 */
public record Row(String id, boolean ours, int callers, Contender contender, Pace pace) {
  /** Begins the ids of rows that take long to fill and are measured only when asked for. */
  public static final String FLAT = "flat-";

  public Row(String id, boolean ours, int callers, Contender contender) {
    this(id, ours, callers, contender, new Pace());
  }

  /** For at least so long. */
  public Contender.Result run(double seconds) throws IOException, SQLException, InterruptedException {
    return pace.lasting(seconds, jobs -> contender.run(jobs, callers));
  }
}

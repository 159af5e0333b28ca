package dev.agwp.bench.measure;

import java.io.IOException;
import java.sql.SQLException;

/** Makes runs last: all jobs are enqueued before the clock starts, and how many that must be the last run told. */
public final class Pace {
  /** Of the first run, which nobody knows anything of. */
  private static final double PER_SECOND_AT_FIRST = 200;
  /** One that gets a little faster lasts as long, too. */
  private static final double SPARE = 1.1;
  /** The shortest run that counts, as a share of the requested time. Repeating a slightly short run would double its cost. */
  private static final double ENOUGH = 0.75;
  /** A run that fits in one batch of results takes almost no time, which says little about the rate. */
  private static final double GROWTH_MAX = 10;

  private double perSecond = PER_SECOND_AT_FIRST;

  /** What a run of so many jobs gave. */
  public interface Timed {
    double seconds();

    double perSecond();
  }

  /** Does so many jobs. */
  public interface Run<T extends Timed> {
    T of(int jobs) throws IOException, SQLException, InterruptedException;
  }

  /** The first run that takes about so long; one that was too fast for it is done again with more jobs. */
  public <T extends Timed> T lasting(double seconds, Run<T> run) throws IOException, SQLException, InterruptedException {
    T did;
    do {
      did = run.of((int) Math.ceil(perSecond * seconds * SPARE));
      perSecond = Math.min(did.perSecond(), perSecond * GROWTH_MAX);
    } while (did.seconds() < seconds * ENOUGH);
    return did;
  }
}

package dev.agwp.bench.measure;

import java.io.IOException;
import java.sql.SQLException;

/** A contender at one concurrency. The ID is the name that {@code --only} accepts. */
public final class Row {
  private final String id;
  private final int callers;
  private final Contender contender;
  private final Pace pace = new Pace();
  private boolean warm;

  public Row(String id, int callers, Contender contender) {
    this.id = id;
    this.callers = callers;
    this.contender = contender;
  }

  public String id() {
    return id;
  }

  public int callers() {
    return callers;
  }

  public Contender contender() {
    return contender;
  }

  public boolean ours() {
    return contender.name().startsWith("AGWP");
  }

  /** Only the first call has an effect. A contender that is a new process in each run runs briefly, to estimate its speed. */
  public void warmUp(Timing timing) throws IOException, SQLException, InterruptedException {
    if (warm) {
      return;
    }
    if (contender.keepsWarm()) {
      WarmUp.run(timing.warmUp(), span -> run(span).perSecond());
    } else {
      run(1);
    }
    warm = true;
  }

  /** Warms up if necessary, then measures. */
  public Contender.Result run(Timing timing) throws IOException, SQLException, InterruptedException {
    warmUp(timing);
    return run(timing.seconds());
  }

  private Contender.Result run(double seconds) throws IOException, SQLException, InterruptedException {
    return pace.lasting(seconds, jobs -> contender.run(jobs, callers));
  }
}

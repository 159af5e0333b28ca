package dev.agwp.bench.product;

import dev.agwp.bench.measure.Callers;
import dev.agwp.bench.measure.Contender;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** One at a time over HTTP, but only in the first seconds in which a server is ready: it is started anew until so many jobs have ended. */
public final class Cold implements Contender {
  private static final Duration AFTER_READY = Duration.ofSeconds(5);
  private static final long ASK_AGAIN_NANOS = 1_000_000;

  private final Agwp beside;
  private final Supplier<Agwp> replica;
  private String version = "";

  /**
   * @param beside has run for a while on the database of the replica, and enqueues
   * @param replica makes one that does not run yet
   */
  public Cold(Agwp beside, Supplier<Agwp> replica) {
    this.beside = beside;
    this.replica = replica;
  }

  @Override
  public String name() {
    return "AGWP, one at a time, in the first " + AFTER_READY.toSeconds() + " s after it is ready";
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public boolean keepsWarm() {
    return false;
  }

  @Override
  public Result run(int jobs, int callers) throws IOException, SQLException, InterruptedException {
    String queue = HttpClaims.nextQueue();
    // The last start must not run out of them.
    beside.fill(queue, 2 * jobs);
    int ended = 0;
    double seconds = 0;
    while (ended < jobs) {
      try (Agwp server = replica.get()) {
        URI uri = readyOne(server);
        Result first = Callers.runFor(AFTER_READY, jobs, callers,
            number -> Way.ONE_AT_A_TIME.caller(HttpCaller.Client.LEAN.connect(uri), queue, "w" + number));
        ended += first.jobs();
        seconds += first.seconds();
        version = server.version();
      }
    }
    return new Result(ended, seconds);
  }

  private static URI readyOne(Agwp server) throws IOException, SQLException {
    URI uri = server.uri();
    try (LeanHttp http = new LeanHttp(uri)) {
      while (!http.succeeds("/readyz")) {
        LockSupport.parkNanos(ASK_AGAIN_NANOS);
      }
    }
    return uri;
  }
}

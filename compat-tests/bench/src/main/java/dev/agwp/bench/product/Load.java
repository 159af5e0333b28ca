package dev.agwp.bench.product;

import dev.agwp.bench.measure.Callers;
import dev.agwp.bench.measure.Contender;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;

/** The ways to claim and complete whose cost is told in detail. */
public enum Load {
  ONE_AT_A_TIME("64 callers", Way.ONE_AT_A_TIME, 64),
  CLAIM_NEXT("64 callers with claim_next", Way.CLAIM_NEXT, 64),
  MANY_AT_ONCE("16 callers x 32", Way.MANY_A_CLAIM_COMPLETED_AT_ONCE, 16);

  private final String says;
  private final Way way;
  private final int callers;

  Load(String says, Way way, int callers) {
    this.says = says;
    this.way = way;
    this.callers = callers;
  }

  public String says() {
    return says;
  }

  public Contender.Result run(URI server, String queue, int jobs) throws IOException, SQLException, InterruptedException {
    return Callers.run(jobs, callers, number -> way.caller(HttpCaller.Client.LEAN.connect(server), queue, "w" + number));
  }
}

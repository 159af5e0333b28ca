package dev.agwp.bench.product;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Row;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Plain HTTP clients that claim and complete jobs singly or in batches. */
public record HttpClaims(Agwp server, int batchSize) implements Contender {
  public static final int BATCH = 32;

  public static Row single(Agwp server) {
    return new Row("agwp-64", 64, new HttpClaims(server, 1));
  }

  public static Row batches(Agwp server) {
    return new Row("agwp-16x32", 16, new HttpClaims(server, BATCH));
  }

  @Override
  public String name() {
    return (batchSize == 1 ? "AGWP, one request per call" : "AGWP batch API, " + batchSize + " jobs per request") + ", with attestation";
  }

  @Override
  public String version() {
    return server.version();
  }

  @Override
  public Result run(int jobs, int callers) throws IOException, SQLException, InterruptedException {
    return drain(server.fill(jobs), jobs, callers);
  }

  /** Completes this many jobs of a filled queue. */
  public Result drain(String queue, int jobs, int callers) throws IOException, SQLException, InterruptedException {
    return Callers.run(jobs, callers, server.uri(), (http, number) -> {
      HttpWorker worker = new HttpWorker(http, queue, "w" + number);
      List<Claimed> claimed = worker.claim(batchSize);
      if (!claimed.isEmpty() && batchSize == 1) {
        worker.complete(claimed.get(0));
      } else if (!claimed.isEmpty()) {
        worker.completeAll(claimed, job -> Agwp.ATTESTATION);
      }
      return claimed.size();
    });
  }
}

package dev.agwp.bench.product;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Row;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Plain HTTP clients that claim and complete jobs singly or in batches. */
public record HttpClaims(Agwp server, int batchSize, boolean attested) implements Contender {
  public static final int BATCH = 32;

  public static Row single(Agwp server) {
    return new Row("agwp-64", 64, new HttpClaims(server, 1, true));
  }

  public static Row batches(Agwp server) {
    return new Row("agwp-16x32", 16, new HttpClaims(server, BATCH, true));
  }

  /** One client without attestations. Each request is a transaction of its own, because there is no other to share it with. */
  public static Row alone(Agwp server, int batchSize) {
    return new Row("agwp-1x" + batchSize, 1, new HttpClaims(server, batchSize, false));
  }

  @Override
  public String name() {
    return (batchSize == 1 ? "AGWP, one request per call" : "AGWP batch API, " + batchSize + " jobs per request")
        + (attested ? ", with attestation" : "");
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
    String attestation = attested ? Agwp.ATTESTATION : "";
    return Callers.run(jobs, callers, server.uri(), (http, number) -> {
      HttpWorker worker = new HttpWorker(http, queue, "w" + number);
      List<Claimed> claimed = worker.claim(batchSize);
      if (!claimed.isEmpty() && batchSize == 1) {
        worker.complete(claimed.get(0), attestation);
      } else if (!claimed.isEmpty()) {
        worker.completeAll(claimed, job -> attestation);
      }
      return claimed.size();
    });
  }
}

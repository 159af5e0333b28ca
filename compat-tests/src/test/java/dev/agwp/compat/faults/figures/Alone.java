package dev.agwp.compat.faults.figures;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.cluster.Disk;
import dev.agwp.compat.faults.cluster.FaultyPostgres;
import dev.agwp.sdk.testing.ServerProcess;
import java.net.URI;

/** One server as it is deployed, on a PostgreSQL of its own, with no link between them. */
final class Alone implements AutoCloseable {
  private static final int JOBS_A_CALL = 1_000;

  private final Disk disk = new Disk();
  final FaultyPostgres postgres = new FaultyPostgres(disk);
  final ServerProcess server;
  final Session operator;

  /** @param options more of {@code serve} */
  Alone(String... options) {
    server = ServerProcess.start(Figure.DEPLOYED, FaultyPostgres.url(postgres.port()), options);
    operator = Session.patient(server.uri());
  }

  URI uri() {
    return server.uri();
  }

  ProcessHandle process() {
    return ProcessHandle.of(server.pid()).orElseThrow();
  }

  /** Of a job with a payload of 100 bytes, as the bench has them. */
  static ObjectNode job(String queue) {
    ObjectNode job = Session.body().put("queue", queue);
    job.putObject("payload").put("text", "x".repeat(89));
    return job;
  }

  static ObjectNode claim(String queue, String worker) {
    ObjectNode claim = Session.body().put("worker", worker);
    claim.putArray("queues").add(queue);
    return claim;
  }

  /** What a holder says in each call about a job that it was given. */
  static ObjectNode holding(JsonNode job, String worker) {
    return Session.body().put("worker", worker).put("fencing_token", job.get("attempts").asLong());
  }

  void enqueue(String queue, int count) {
    for (int left = count; left > 0; left -= JOBS_A_CALL) {
      ObjectNode body = Session.body();
      ArrayNode jobs = body.putArray("jobs");
      for (int i = 0; i < Math.min(left, JOBS_A_CALL); i++) {
        jobs.add(job(queue));
      }
      operator.post("/v1/jobs/batch", body).orThrow();
    }
  }

  @Override
  public void close() {
    operator.close();
    server.close();
    postgres.close();
    disk.close();
  }
}

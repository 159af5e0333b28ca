package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Sql;
import dev.agwp.bench.measure.Timing;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.Claimed;
import dev.agwp.bench.product.HttpClaims;
import dev.agwp.bench.product.HttpWorker;
import dev.agwp.bench.product.LeanHttp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** By how much a database grows with each job that has ended, including indexes, where what is dead is vacuumed in time. */
public record BytesOfAJob(Supplier<Agwp> started) implements Probe.Figures {
  private static final Pattern BYTES =
      Pattern.compile("(?m)^agwp_database_bytes\\{table=\"(job|job_definition|attestation|audit_event|all)\"} (\\S+)$");
  private static final int JOBS_A_ROUND = 1_000;
  private static final int ROUNDS_BEFORE = 3;
  private static final int ROUNDS = 15;
  private static final int DIGEST_BYTES = 32;
  /** About 1 KiB, and not that of the other rows: their padding would be compressed to nothing. */
  private static final String STATEMENT = """
      {"_type":"https://in-toto.io/Statement/v1","subject":[{"name":"release.tar.gz","digest":{"sha256":"%s"}}],\
      "predicateType":"https://in-toto.io/attestation/test-result/v0.1","predicate":{"result":"PASSED","configuration":[\
      {"name":"ci/validate.yaml","downloadLocation":"https://git.example/acme/shop/blob/main/ci/validate.yaml","digest":{"sha256":"%s"}}],\
      "url":"https://ci.example/acme/shop/runs/%s","passedTests":["build (17, linux-x64)","build (25, linux-x64)","build (25, linux-arm64)",\
      "unit tests (17, linux-x64)","unit tests (25, linux-x64)","unit tests (25, linux-arm64)","integration tests (postgresql)",\
      "integration tests (sqlite)","contract is compatible","licences are allowed","no known vulnerabilities","format and lint",\
      "package is reproducible","upgrade from the last release"],"warnedTests":["documentation links"],"failedTests":[]}}""";

  @Override
  public Map<String, Double> measure(Timing timing) throws IOException, SQLException, InterruptedException {
    try (Agwp server = started.get(); LeanHttp http = new LeanHttp(server.uri())) {
      double before = bytesAfter(ROUNDS_BEFORE, server, http);
      return Map.of("bytes", (bytesAfter(ROUNDS, server, http) - before) / (ROUNDS * JOBS_A_ROUND));
    }
  }

  private static double bytesAfter(int rounds, Agwp server, LeanHttp http) throws IOException, SQLException, InterruptedException {
    HttpWorker worker = new HttpWorker(http, "validate", "w1");
    for (int i = 0; i < rounds; i++) {
      server.enqueue(worker.queue(), JOBS_A_ROUND, JOBS_A_ROUND, 1);
      for (List<Claimed> jobs = worker.claim(HttpClaims.BATCH); !jobs.isEmpty(); jobs = worker.claim(HttpClaims.BATCH)) {
        worker.completeAll(jobs, BytesOfAJob::attestation);
      }
      if (server.onPostgres()) {
        try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
          Sql.run(connection, "vacuum-postgresql.sql");
        }
      }
    }
    server.awaitSealed();
    return BYTES.matcher(http.get("/metrics")).results().mapToDouble(line -> Double.parseDouble(line.group(2))).sum();
  }

  private static String attestation(Claimed job) {
    return Base64.getEncoder().encodeToString(STATEMENT.formatted(digest(), digest(), job.id()).getBytes(StandardCharsets.US_ASCII));
  }

  private static String digest() {
    byte[] digest = new byte[DIGEST_BYTES];
    ThreadLocalRandom.current().nextBytes(digest);
    return HexFormat.of().formatHex(digest);
  }
}

package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Sql;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.Claimed;
import dev.agwp.bench.product.LeanHttp;
import dev.agwp.bench.product.Way;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** By how much a database grows with each job that has ended, by table with its indexes, where what is dead is vacuumed in time. */
public record BytesOfAJob(String where, Supplier<Agwp> started) implements Probe {
  private static final Pattern BYTES = Pattern.compile("(?m)^agwp_database_bytes\\{table=\"(job|attestation|audit_event|all)\"} (\\S+)$");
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
  public String name() {
    return "bytes a job, " + where;
  }

  /** Sizes are the same cold. */
  @Override
  public void warmUp(Duration atMost) {}

  @Override
  public Map<String, Double> run(int samples) throws IOException, SQLException {
    try (Agwp server = started.get(); LeanHttp http = new LeanHttp(server.uri())) {
      Map<String, Double> before = bytesAfter(ROUNDS_BEFORE, server, http);
      Map<String, Double> figures = bytesAfter(ROUNDS, server, http);
      figures.replaceAll((table, bytes) -> (bytes - before.get(table)) / (ROUNDS * JOBS_A_ROUND));
      figures.put("all", figures.values().stream().mapToDouble(Double::doubleValue).sum());
      return figures;
    }
  }

  private static Map<String, Double> bytesAfter(int rounds, Agwp server, LeanHttp http) throws IOException, SQLException {
    Way.Connection worker = new Way.Connection(http, "validate", "w1");
    for (int i = 0; i < rounds; i++) {
      server.enqueue(worker.queue(), JOBS_A_ROUND);
      for (List<Claimed> jobs = worker.claim(Way.JOBS_PER_CLAIM); !jobs.isEmpty(); jobs = worker.claim(Way.JOBS_PER_CLAIM)) {
        worker.completeAll(jobs, BytesOfAJob::attestation);
      }
      if (server.jdbcUrl().startsWith("jdbc:postgresql:")) {
        try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
          Sql.run(connection, "vacuum-postgresql.sql");
        }
      }
    }
    while (http.get("/v1/audit/head").contains("unsealed_age_seconds")) {
      Thread.onSpinWait();
    }
    Map<String, Double> bytes = new LinkedHashMap<>();
    BYTES.matcher(http.get("/metrics")).results().forEach(line -> bytes.put(line.group(1), Double.valueOf(line.group(2))));
    return bytes;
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

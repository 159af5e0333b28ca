package dev.agwp.bench.product;

import dev.agwp.bench.measure.ChildProcess;
import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Sql;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** The product: its runnable jar on a database, and the messages its callers send. */
public final class Agwp implements AutoCloseable {
  public static final int JOBS_PER_ENQUEUE = 1_000;
  private static final int FILLING_PRODUCERS = 3;
  private static final long READINESS_POLL_NANOS = 1_000_000;
  private static final long SEAL_POLL_NANOS = 50_000_000;
  private static final AtomicInteger QUEUES = new AtomicInteger();
  private static final int ATTESTATION_BYTES = 1_024;
  /** An attestation, a real one: what says that it is an in-toto Statement is read. */
  static final String STATEMENT = statement();
  static final String ATTESTATION = Base64.getEncoder().encodeToString(STATEMENT.getBytes(StandardCharsets.US_ASCII));
  public static final String PAYLOAD = "{\"path\":\"" + "p".repeat(88) + "\"}";

  private final String name;
  private final Path jar;
  private final Storage storage;
  private final String[] options;
  private ChildProcess process;
  private String jdbcUrl;
  private String firstLine = "";
  private long nanosToReady;

  /** @param options more of {@code serve} */
  public Agwp(String name, Path jar, Storage storage, String... options) {
    this.name = name;
    this.jar = jar;
    this.storage = storage;
    this.options = options;
  }

  static List<String> java() {
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx512m", "-XX:+UseParallelGC");
  }

  private static String statement() {
    String statement = "{\"_type\":\"https://in-toto.io/Statement/v1\",\"subject\":[{\"digest\":{\"sha256\":\"" + "ab".repeat(32)
        + "\"}}],\"predicateType\":\"https://example.com/measured\",\"predicate\":{\"text\":\"%s\"}}";
    return statement.formatted("a".repeat(ATTESTATION_BYTES - statement.formatted("").length()));
  }

  /** @param attestation in base64; empty for none */
  static String completion(String worker, Claimed job, String attestation) {
    String field = ",\"attestation\":{\"media_type\":\"application/vnd.in-toto+json\",\"body\":\"" + attestation + "\"}";
    return "{\"worker\":\"" + worker + "\",\"outcome\":\"passed\",\"fencing_token\":" + job.token() + (attestation.isEmpty() ? "" : field) + "}";
  }

  public static String enqueueing(String queue) {
    return enqueueing(queue, "");
  }

  private static String enqueueing(String queue, String fields) {
    return "{\"queue\":\"" + queue + "\",\"payload\":" + PAYLOAD + fields + "}";
  }

  /** Starts the server on first use, and waits until it is ready. */
  public URI uri() throws IOException, SQLException {
    if (process == null) {
      jdbcUrl = storage.create();
      List<String> command = new ArrayList<>(java());
      Path archive = jar.resolveSibling(jar.getFileName().toString().replace(".jar", ".jsa"));
      if (Files.exists(archive)) {
        command.add("-XX:SharedArchiveFile=" + archive);
      }
      Collections.addAll(command, "-jar", jar.toString(), "serve", "--port", "0", "--db", jdbcUrl);
      Collections.addAll(command, options);
      long start = System.nanoTime();
      process = ChildProcess.start(name, command);
      firstLine = process.lineWith(" serves ");
      try (LeanHttp http = new LeanHttp(uri())) {
        while (!http.succeeds("/readyz")) {
          LockSupport.parkNanos(READINESS_POLL_NANOS);
        }
      }
      nanosToReady = System.nanoTime() - start;
    }
    return URI.create(firstLine.substring(firstLine.lastIndexOf(' ') + 1));
  }

  /** The time from the start of the process to the first success of {@code /readyz}. */
  public double secondsToReady() throws IOException, SQLException {
    uri();
    return nanosToReady / 1e9;
  }

  public boolean onPostgres() {
    return jdbcUrl.startsWith("jdbc:postgresql:");
  }

  /** Known once {@link #uri} was asked for. */
  public String jdbcUrl() {
    return jdbcUrl;
  }

  /** What its heap holds when all that nobody needs is collected; its last line says so, in bytes. */
  public long liveHeapBytes() throws IOException, SQLException {
    uri();
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try (ChildProcess histogram = ChildProcess.start("jcmd", List.of(jcmd, Long.toString(pid()), "GC.class_histogram"))) {
      return Long.parseLong(histogram.lineWith("Total ").trim().split("\\s+")[2]);
    }
  }

  /** Known once {@link #uri} was asked for. */
  public long pid() {
    return process.pid();
  }

  public String version() {
    return firstLine.replaceFirst(" serves .*", "");
  }

  /** Returns a new queue name, because a server may cache what it knows about a queue. */
  public static String nextQueue() {
    return "bench-" + QUEUES.incrementAndGet();
  }

  /** Deletes all jobs, enqueues this many in a new queue, and returns the queue's name. */
  public String fill(int jobs) throws IOException, SQLException, InterruptedException {
    return fill(jobs, "");
  }

  String fill(int jobs, String jobFields) throws IOException, SQLException, InterruptedException {
    uri();
    try (Connection connection = DriverManager.getConnection(jdbcUrl)) {
      Sql.run(connection, "empty-" + (onPostgres() ? "postgresql" : "sqlite") + (hasDefinitions(connection) ? "" : "-1.x") + ".sql");
    }
    String queue = nextQueue();
    send(enqueueing(queue, jobFields), jobs, JOBS_PER_ENQUEUE, FILLING_PRODUCERS);
    awaitSealed();
    return queue;
  }

  /** Releases 1.x, which serve as baselines, have no table job_definition. */
  private static boolean hasDefinitions(Connection connection) throws SQLException {
    try (ResultSet tables = connection.getMetaData().getTables(null, null, "job_definition", null)) {
      return tables.next();
    }
  }

  /** Waits until the audit log has sealed all events, so that a measurement does not pay for earlier work. */
  public void awaitSealed() throws IOException, SQLException {
    try (LeanHttp http = new LeanHttp(uri())) {
      while (http.get("/v1/audit/head").contains("unsealed_age_seconds")) {
        LockSupport.parkNanos(SEAL_POLL_NANOS);
      }
    }
  }

  /** Enqueues exactly this many jobs from concurrent producers. A batch size of 1 uses the operation for single jobs. */
  public Contender.Result enqueue(String queue, int jobs, int batchSize, int producers) throws IOException, SQLException, InterruptedException {
    return send(enqueueing(queue), jobs, batchSize, producers);
  }

  private Contender.Result send(String job, int jobs, int batchSize, int producers) throws IOException, SQLException, InterruptedException {
    URI uri = uri();
    AtomicInteger left = new AtomicInteger(jobs);
    return Callers.run(jobs, producers, uri, (http, number) -> {
      int size = Math.min(batchSize, left.getAndAdd(-batchSize));
      if (size > 0 && batchSize == 1) {
        http.post("/v1/jobs", job);
      } else if (size > 0) {
        http.post("/v1/jobs/batch", "{\"jobs\":[" + String.join(",", Collections.nCopies(size, job)) + "]}");
      }
      return size > 0 ? size : Callers.DONE;
    });
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}

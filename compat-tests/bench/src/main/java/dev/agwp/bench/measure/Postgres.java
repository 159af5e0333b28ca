package dev.agwp.bench.measure;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** The PostgreSQL that all share, as durable as it comes: a commit is on the disk before it is answered. */
public final class Postgres implements AutoCloseable {
  private static final String CONNECTIONS_MAX = "300";

  private final EmbeddedPostgres process;
  private final AtomicInteger databases = new AtomicInteger();

  private Postgres(EmbeddedPostgres process) {
    this.process = process;
  }

  public static Postgres start() throws IOException, SQLException {
    // Embedded PostgreSQL is made for tests and starts with fsync=off.
    Postgres started = new Postgres(EmbeddedPostgres.builder()
        .setServerConfig("fsync", "on")
        .setServerConfig("synchronous_commit", "on")
        .setServerConfig("max_connections", CONNECTIONS_MAX)
        .setServerConfig("shared_preload_libraries", "pg_stat_statements")
        .start());
    started.run("count-no-statements.sql");
    started.run("look-at-statements.sql");
    for (String setting : new String[] {"fsync", "synchronous_commit", "full_page_writes"}) {
      if (!started.ask("show " + setting).equals("on")) {
        throw new IllegalStateException(setting + " is not on: what is measured would not be durable");
      }
    }
    return started;
  }

  public String version() throws SQLException {
    return "PostgreSQL " + ask("show server_version");
  }

  /** Of all its processes, since each connection has one; also of those that have ended, as the ones that vacuum do. */
  Duration processorTime() throws SQLException, IOException {
    ProcessHandle postmaster = postmaster();
    return postmaster.descendants()
        .map(ProcessorTime::used)
        .reduce(ProcessorTime.usedByEndedChildrenOf(String.valueOf(postmaster.pid())), Duration::plus);
  }

  /** The WAL that has been written since the start, for all databases. */
  public long walBytes() throws SQLException {
    return Long.parseLong(ask("select pg_current_wal_insert_lsn() - '0/0'"));
  }

  private ProcessHandle postmaster() throws SQLException {
    return ProcessHandle.of(Long.parseLong(ask("select split_part(pg_read_file('postmaster.pid'), e'\\n', 1)"))).orElseThrow();
  }

  /** Creates an empty database; what was written before is flushed first, so that no run pays for the one before. */
  public Database create() throws SQLException {
    String name = "bench_" + databases.incrementAndGet();
    execute("create database " + name);
    execute("checkpoint");
    return new Database(name);
  }

  @Override
  public void close() throws IOException {
    process.close();
  }

  /** Runs the statements of a file beside this class, in no database of a measurement. */
  public void run(String file) throws SQLException {
    try (Connection connection = connect()) {
      Sql.run(connection, file);
    }
  }

  Connection connect() throws SQLException {
    return connect("postgres");
  }

  private String ask(String question) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet answer = statement.executeQuery(question)) {
      answer.next();
      return answer.getString(1);
    }
  }

  private void execute(String command) throws SQLException {
    try (Connection connection = connect(); Statement statement = connection.createStatement()) {
      statement.execute(command);
    }
  }

  private Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(process.getJdbcUrl("postgres", database));
  }

  /** A database of one measurement, dropped after it. */
  public final class Database implements AutoCloseable {
    private final String name;

    private Database(String name) {
      this.name = name;
    }

    public String jdbcUrl() {
      return process.getJdbcUrl("postgres", name);
    }

    /** As libpq, Node.js and Go write it. */
    public String url() {
      return "postgres://postgres:postgres@localhost:" + process.getPort() + "/" + name + "?sslmode=disable";
    }

    public Connection connect() throws SQLException {
      return Postgres.this.connect(name);
    }

    @Override
    public void close() throws SQLException {
      execute("drop database " + name + " with (force)");
    }
  }
}

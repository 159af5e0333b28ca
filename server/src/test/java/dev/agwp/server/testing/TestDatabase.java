package dev.agwp.server.testing;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.AgwpServer;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.access.Tokens;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.TlsFiles;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.job.artifact.ArtifactLimits;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.RemovalMapper;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.PoolSize;
import dev.agwp.server.webhook.Destinations;
import dev.agwp.testing.Scratch;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.awaitility.Awaitility;

/** An empty database for one test, the servers started on it, and the hands that move its rows. */
public final class TestDatabase implements AutoCloseable {
  private static final Limits ANY_NUMBER = Limits.of(Limits.CONNECTIONS_MAX_DEFAULT, Limits.CONNECTIONS_MAX_DEFAULT);
  private static final String SQLITE_URL = "jdbc:sqlite:";

  static {
    // Awaitility would fail whichever test is waiting when any thread throws, as Grizzly's shutdown thread can in a test that runs in parallel.
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }

  private final String name;
  private final String url;
  private final List<AgwpServer> servers = new ArrayList<>();
  /** Kept, since tests ask again and again: for each new one SQLite reads the whole schema, and PostgreSQL starts a process. */
  private Connection reader;

  private TestDatabase(String name, String url) {
    this.name = name;
    this.url = url;
  }

  public static TestDatabase sqlite() {
    TestDatabase copy = emptySqlite();
    try {
      Files.copy(Template.SQLITE, file(copy));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return copy;
  }

  public static TestDatabase postgresql() {
    return postgresql(PostgresqlTemplate.NAME);
  }

  /** One without a schema. */
  public static TestDatabase emptySqlite() {
    return new TestDatabase("SQLite", SQLITE_URL + Scratch.folder("agwp-test").resolve("agwp.db"));
  }

  /** One without a schema. */
  public static TestDatabase emptyPostgresql() {
    return postgresql("template1");
  }

  /** One without a schema, with more clauses of {@code create database}, as its encoding. */
  public static TestDatabase emptyPostgresql(String clauses) {
    return postgresql("template0 " + clauses);
  }

  /** One without a schema in a PostgreSQL of its own, with which it goes. Its commits are synchronous. */
  public static TestDatabase emptyIn(EmbeddedPostgres own) {
    TestDatabase first = new TestDatabase("PostgreSQL", own.getJdbcUrl("postgres", "postgres"));
    first.change("create database own");
    first.change("alter database own set synchronous_commit = on");
    return new TestDatabase("PostgreSQL", own.getJdbcUrl("postgres", "own"));
  }

  /** Another of this kind, without a schema. */
  public TestDatabase empty() {
    return isPostgresql() ? emptyPostgresql() : emptySqlite();
  }

  /** A restored backup that a server cannot detect, as if it had been taken before any server started. No server may have this database open. */
  public TestDatabase restoredBackup() {
    TestDatabase copy = copy();
    copy.change("update restore_guard set system_id = null, object_ids = null, timeline = null");
    return copy;
  }

  /** What this database holds now, in another one. No server may have it open. */
  public TestDatabase copy() {
    if (isPostgresql()) {
      closeReader();
      return postgresql(name(this));
    }
    TestDatabase copy = emptySqlite();
    change("vacuum into '" + file(copy) + "'");
    return copy;
  }

  private static TestDatabase postgresql(String template) {
    String database = "agwp_" + UUID.randomUUID().toString().replace("-", "");
    TestPostgresql.execute("create database " + database + " template " + template + " strategy file_copy");
    return new TestDatabase("PostgreSQL", TestPostgresql.url(database));
  }

  private static Path file(TestDatabase sqlite) {
    return Path.of(sqlite.url.substring(SQLITE_URL.length()));
  }

  /** Databases that have the schema and nothing else. A test begins with a copy: to bring the schema up takes longer than most tests do. */
  private static final class Template {
    static final Path SQLITE = untilTheEnd(file(withSchema(emptySqlite())));

    private static Path untilTheEnd(Path file) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> Scratch.delete(file.getParent())));
      return file;
    }

    private static TestDatabase withSchema(TestDatabase database) {
      AgwpDatabase.open(database.url).close();
      return database;
    }
  }

  private static String name(TestDatabase postgresql) {
    String path = URI.create(postgresql.url.substring("jdbc:".length())).getPath();
    return path.substring(1);
  }

  private static final class PostgresqlTemplate {
    static final String NAME = name(Template.withSchema(emptyPostgresql()));
  }

  public String url() {
    return url;
  }

  public boolean isPostgresql() {
    return name.equals("PostgreSQL");
  }

  /** Starts a server on a free port; call it again for a replica. */
  public Api serve() {
    return serve(AccessOptions.DEFAULTS);
  }

  /** Starts a server on a cluster of the test's own. The caller closes it. */
  public static AgwpServer serve(InstalledPostgres postgres) {
    return new TestDatabase("PostgreSQL", postgres.url()).serve().server();
  }

  /** As {@link #serve}, with options of access. */
  public Api serve(AccessOptions access) {
    return serve(false, access, ANY_NUMBER, null, AuditOptions.NONE, Retention.FOR_EVER);
  }

  /** As {@link #serve}, with {@code --require-fencing}. */
  public Api serveRequiringFencing() {
    return serve(true, AccessOptions.DEFAULTS, ANY_NUMBER, null, AuditOptions.NONE, Retention.FOR_EVER);
  }

  /** As {@link #serve}, with {@code --audit-key} and {@code --audit-checkpoints}. */
  public Api serve(AuditOptions audit) {
    return serve(audit, Retention.FOR_EVER);
  }

  /** As {@link #serve}, with {@code --retain-succeeded} and the like. */
  public Api serve(Retention retention) {
    return serve(AuditOptions.NONE, retention);
  }

  /** As {@link #serve}, with {@code --retain-audit} too. */
  public Api serve(AuditOptions audit, Retention retention) {
    return serve(false, AccessOptions.DEFAULTS, ANY_NUMBER, null, audit, retention);
  }

  /** As {@link #serve}, with other limits for clients. */
  public Api serve(Limits limits) {
    return serve(false, AccessOptions.DEFAULTS, limits, null, AuditOptions.NONE, Retention.FOR_EVER);
  }

  /** As {@link #serve}, with other limits for calls. */
  public Api serve(CallLimits calls) {
    return serve(AllowedOrigins.NONE, calls);
  }

  /** As {@link #serve}, with {@code --webhook-host} and {@code --webhook-network}. */
  public Api serve(Destinations webhooks) {
    return serve(CallLimits.DEFAULT, webhooks, false, AllowedOrigins.NONE);
  }

  /** As {@link #serve}, with {@code --allow-origin}. */
  public Api serve(AllowedOrigins origins, CallLimits calls) {
    return serve(calls, Destinations.NONE, false, origins);
  }

  /** As {@link #serve}, behind a connection pooler. */
  public Api serveThrough(PgBouncer pooler) {
    return start(new ServerOptions("127.0.0.1", 0, pooler.url(), false, AccessOptions.DEFAULTS, ANY_NUMBER, CallLimits.DEFAULT, null,
        AuditOptions.NONE, Retention.FOR_EVER, Destinations.NONE, false, null, AllowedOrigins.NONE));
  }

  /** As {@link #serve}, with {@code --compress}. */
  public Api serveCompressing() {
    return serve(CallLimits.DEFAULT, Destinations.NONE, true, AllowedOrigins.NONE);
  }

  /** As {@link #serve}, with {@code --job-log-max-mib}. */
  public Api serveKeepingLogBytes(long bytesMax) {
    return start(new ServerOptions("127.0.0.1", 0, url, false, AccessOptions.DEFAULTS, ANY_NUMBER, CallLimits.DEFAULT, null, AuditOptions.NONE,
        Retention.FOR_EVER, Destinations.NONE, false, null, AllowedOrigins.NONE, bytesMax, PoolSize.DEFAULT, ArtifactLimits.DEFAULT));
  }

  /** As {@link #serve}, with {@code --artifacts-max-mib} and {@code --artifacts-max-files}. */
  public Api serve(ArtifactLimits artifacts) {
    return start(new ServerOptions("127.0.0.1", 0, url, false, AccessOptions.DEFAULTS, ANY_NUMBER, CallLimits.DEFAULT, null, AuditOptions.NONE,
        Retention.FOR_EVER, Destinations.NONE, false, null, AllowedOrigins.NONE, 1 << 20, PoolSize.DEFAULT, artifacts));
  }

  private Api serve(CallLimits calls, Destinations webhooks, boolean compress, AllowedOrigins origins) {
    return start(new ServerOptions("127.0.0.1", 0, url, false, AccessOptions.DEFAULTS, ANY_NUMBER, calls, null, AuditOptions.NONE,
        Retention.FOR_EVER, webhooks, compress, null, origins));
  }

  /** As {@link #serve}, over HTTPS. */
  public Api serve(Limits limits, TlsFiles.Options tls) {
    return serve(limits, tls, tls.clientCa() == null ? Set.of() : Set.of(Scope.values()));
  }

  /** As {@link #serve}, over HTTPS, and with what a certificate of a client lets it do. */
  public Api serve(Limits limits, TlsFiles.Options tls, Set<Scope> ofCertificates) {
    return serve(false, new AccessOptions(false, false, List.of(), 0, 0, ofCertificates), limits, tls, AuditOptions.NONE, Retention.FOR_EVER);
  }

  private Api serve(boolean requireFencing, AccessOptions access, Limits limits, TlsFiles.Options tls, AuditOptions audit,
      Retention retention) {
    return start(new ServerOptions("127.0.0.1", 0, url, requireFencing, access, limits, CallLimits.DEFAULT, tls, audit, retention,
        Destinations.NONE, false, null, AllowedOrigins.NONE));
  }

  private Api start(ServerOptions options) {
    try {
      AgwpServer server = AgwpServer.start(options);
      servers.add(server);
      return new Api(server.uri(), server);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Runs one statement as an operator with a SQL prompt would, and tells how many rows it changed. */
  public int change(String sql) {
    try (Connection connection = connect(); Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    } catch (SQLException failed) {
      throw new IllegalStateException(sql, failed);
    }
  }

  /** Runs a statement that inserts rows into job, and gives the new jobs empty payloads and their part in the counts. */
  public int insertJobs(String sql) {
    int inserted = change(sql);
    change("insert into job_definition (seq, job_id, payload) select seq, job_id, '{}' from job "
        + "where not exists (select 1 from job_definition where job_definition.seq = job.seq)");
    recount();
    return inserted;
  }

  /** Deletes the jobs that match a condition on job, as retention does, but whatever their state and age. */
  public void deleteJobs(String condition) {
    String[] jobIds = rows("select job_id from job where " + condition).toArray(String[]::new);
    try (Database database = AgwpDatabase.open(url)) {
      List<JobHeader> jobs = database.inTransaction(tx -> StateMapper.of(tx).lock(jobIds));
      change("delete from job where " + condition);
      database.inTransaction(tx -> {
        RemovalMapper.of(tx).deleteRest(jobs);
        return null;
      });
    }
    recount();
  }

  /** Counts the jobs again after a test has changed their states or queues by SQL. No call may change jobs meanwhile. */
  public void recount() {
    change("""
        begin;
        delete from job_count_change;
        delete from job_count;
        insert into job_count (queue, jobs, succeeded, failed, dead, cancelled)
        select queue, count(*), count(*) filter (where state = 'succeeded'), count(*) filter (where state = 'succeeded' and outcome = 'failed'),
               count(*) filter (where state = 'dead'), count(*) filter (where state = 'cancelled')
          from job
         group by queue;
        commit""");
  }

  /** Every row as the text of its columns joined by a bar, for comparing before and after. */
  public synchronized List<String> rows(String sql) {
    try {
      if (reader == null) {
        reader = connect();
      }
      return rows(reader, sql);
    } catch (SQLException failed) {
      throw new IllegalStateException(sql, failed);
    }
  }

  private static List<String> rows(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(sql)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        List<String> columns = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          columns.add(String.valueOf(result.getObject(i)));
        }
        rows.add(String.join("|", columns));
      }
      return rows;
    }
  }

  public long number(String sql) {
    return Long.parseLong(rows(sql).get(0));
  }

  /** How many sessions of PostgreSQL wait for a lock now. */
  public long waitingForLocks() {
    return number("select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'");
  }

  /** All that is stored of jobs, attestations, leases and integrations: a refused call must leave this as it was. */
  public List<String> everything() {
    List<String> all = new ArrayList<>(rows("select * from job order by seq"));
    all.addAll(rows("select job_id, attempts, media_type, digest from attestation order by job_id"));
    for (String table : List.of("queue order by name", "schedule order by name", "job_change order by job_change_id",
        "job_dependency order by job_id, after_id", "kept_key order by queue, job_id, attempts",
        "attestation_fault order by queue, principal, worker, kind",
        "lease_repo order by repo", "lease order by repo, fencing_token", "lease_path order by repo, path, fencing_token",
        "lease_ticket_path order by ticket, path", "integration order by repo, sequence",
        "integration_path order by repo, path, sequence", "reusable_result order by seq", "gate order by gate_id",
        "enqueue_request order by principal, request_id", "job_deadline order by job_id", "job_sequence order by queue, sequence_key",
        "sequence_member order by seq", "job_label order by seq, label", "job_definition order by seq",
        "queue_contract order by queue, revision")) {
      all.addAll(rows("select * from " + table));
    }
    all.addAll(rows("select seq, attempt, start_offset, octet_length(data) from job_log_chunk order by seq, attempt, start_offset"));
    all.addAll(rows("select * from job_artifact order by seq, attempt, name"));
    all.addAll(rows("select seq, attempt, number, start_offset, octet_length(data) from job_artifact_chunk order by 1, 2, 3, 4"));
    all.addAll(rows("select * from job_attempt_error order by seq, attempt"));
    all.addAll(rows("select * from job_step order by seq, number"));
    all.addAll(rows("select * from job_signal order by seq, name"));
    all.addAll(rows("select * from job_child order by seq, step_number, place"));
    all.addAll(rows("select name, url, secret, queue, kinds, paused from webhook order by name"));
    // Without the end of its life, which the server of who waits moves on all the time.
    all.addAll(rows("select seq, repo, holder from lease_ticket order by seq"));
    return all;
  }

  /** A token as {@code token create} makes it, for every queue. */
  public String aToken(String principal, Scope... scopes) {
    return aToken(principal, NamePatterns.ALL, scopes);
  }

  public String aToken(String principal, NamePatterns queues, Scope... scopes) {
    try (Database database = AgwpDatabase.open(url)) {
      return new Tokens(database).create(principal, List.of(scopes), queues, Duration.ofHours(1));
    }
  }

  /** What {@code token revoke} does. */
  public void revoke(String token) {
    try (Database database = AgwpDatabase.open(url)) {
      new Tokens(database).revoke(idOf(token));
    }
  }

  /** Moves the end of the token into the past, as if its time had gone by. */
  public void expire(String token) {
    change("update access_token set expires_at = 1 where id = '" + idOf(token) + "'");
  }

  private static String idOf(String token) {
    return token.split("_", 3)[1];
  }

  /** Moves the end of the lease into the past, as if its time had gone by. */
  public void expireLease(String jobId) {
    int moved = change("update job set lease_expires_at = 1, recheck_at = 1 where state = 'claimed' and job_id = '" + jobId + "'");
    if (moved != 1) {
      throw new IllegalStateException("job " + jobId + " is not claimed");
    }
  }

  /** Moves the time from which a job may be claimed into the past. */
  public void makeDue(String jobId) {
    change("update job set run_at = 1, recheck_at = 1 where state = 'queued' and job_id = '" + jobId + "'");
  }

  public Connection connect() throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    if (!isPostgresql()) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("pragma busy_timeout = 10000");
      }
    }
    return connection;
  }

  /** Cuts every connection and takes no more, as a PostgreSQL that is down. */
  public void goAway() {
    closeReader();
    TestPostgresql.execute("alter database " + name(this) + " allow_connections false");
    TestPostgresql.execute("select pg_terminate_backend(pid) from pg_stat_activity where datname = '" + name(this) + "'");
  }

  /** As it was before {@link #goAway}. */
  public void comeBack() {
    TestPostgresql.execute("alter database " + name(this) + " allow_connections true");
  }

  /** Stops its servers, and leaves nothing of it on the disk. */
  @Override
  public void close() {
    servers.forEach(AgwpServer::close);
    closeReader();
    if (isPostgresql()) {
      TestPostgresql.execute("drop database if exists " + name(this) + " with (force)");
    } else {
      Scratch.delete(file(this).getParent());
    }
  }

  private synchronized void closeReader() {
    try {
      if (reader != null) {
        reader.close();
        reader = null;
      }
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}

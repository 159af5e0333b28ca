package dev.agwp.compat.faults.cluster;

import dev.agwp.testing.Command;
import dev.agwp.testing.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** A PostgreSQL that can be killed, frozen and started again on what it has written. */
public final class FaultyPostgres implements AutoCloseable {
  private static final Duration STANDBY_WITHIN = Duration.ofSeconds(30);

  private final Disk disk;
  private int copies;
  private PostgresProcess process;
  private PostgresProcess standby;
  /** From the standby to the one it follows. */
  private Link replication;

  public FaultyPostgres(Disk disk) {
    this.disk = disk;
    process = PostgresProcess.startEmpty(disk, "postgres-0");
  }

  public int port() {
    return process.port();
  }

  /** @param port that of this one, or of a link to it */
  public static String url(int port) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
  }

  /** Kills all of it at once, as a crash of its machine does, and starts it again. */
  public void crash() {
    process.kill();
    process.start();
  }

  /** It may have ended by itself, as when it had no room for its log. */
  void startIfEnded() {
    process.start();
  }

  public Connection connect() throws SQLException {
    return process.connect();
  }

  /**
   * Has another follow it.
   *
   * @param isWaitedFor whether each commit waits for it from now on, as one with {@code synchronous_standby_names} does
   */
  public void addStandby(boolean isWaitedFor) throws SQLException {
    standby = new PostgresProcess(disk, "postgres-" + ++copies);
    replication = new Link(port(), 0);
    try (Connection connection = connect(); Statement run = connection.createStatement()) {
      copy(run);
      standby.start();
      run.execute("alter system set synchronous_standby_names = '" + (isWaitedFor ? "*" : "") + "'");
      run.execute("select pg_reload_conf()");
      Awaitility.await("a standby that follows").atMost(STANDBY_WITHIN).pollInterval(Duration.ofMillis(20)).until(() -> {
        try (ResultSet following = run.executeQuery(
            "select from pg_stat_replication where state = 'streaming' and sync_state = '" + (isWaitedFor ? "sync" : "async") + "'")) {
          return following.next();
        }
      });
      // Is answered when the standby has it and all before it, if that is waited for.
      run.execute("select pg_logical_emit_message(true, 'standby', '')");
    }
  }

  private void copy(Statement run) throws SQLException {
    Path standbyData = standby.data();
    run.execute("select pg_backup_start('standby', true)");
    // Files that are gone before they are copied are not needed.
    Command.run(Path.of("."), List.of("cp", "-a", process.data().toString(), standbyData.toString()));
    try (ResultSet label = run.executeQuery("select labelfile from pg_backup_stop(false)")) {
      label.next();
      Files.writeString(standbyData.resolve("backup_label"), label.getString(1));
      Files.delete(standbyData.resolve("postmaster.pid"));
      Files.createFile(standbyData.resolve("standby.signal"));
      Files.writeString(standbyData.resolve("postgresql.auto.conf"),
          "primary_conninfo = 'host=127.0.0.1 port=" + replication.port() + " user=postgres'\n");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** From now on the standby gets nothing of what is committed. */
  public void cutOffStandby() {
    replication.trouble(Link.Trouble.BLACK_HOLE);
  }

  /** Kills it, and has the standby take its place. */
  void failOver() {
    process.kill();
    Scratch.delete(process.data());
    process = standby;
    standby = null;
    replication.close();
    run("select pg_promote()");
  }

  public void freeze() {
    process.signal("STOP");
  }

  public void thaw() {
    process.signal("CONT");
  }

  /** Has it end the connections of all servers. */
  public void endConnections() {
    run("select pg_terminate_backend(pid) from pg_stat_activity where pid <> pg_backend_pid()");
  }

  public void run(String statement) {
    try (Connection connection = connect(); Statement run = connection.createStatement()) {
      run.execute(statement);
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  /** The one number that a query answers. */
  public long count(String query) throws SQLException {
    try (Connection connection = connect(); Statement run = connection.createStatement(); ResultSet row = run.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    }
  }

  @Override
  public void close() {
    process.close();
    if (standby != null) {
      standby.close();
      replication.close();
    }
  }
}

package dev.agwp.compat.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Releases;
import dev.agwp.sdk.testing.ServerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Kills {@code agwp-server migrate} when a migration has done all its work but has not committed. */
final class InterruptedUpgrade {
  private static final String STALL_ON_POSTGRESQL = """
      create or replace function stall() returns trigger language plpgsql as 'begin perform pg_sleep(3600); return new; end';
      create trigger stall before insert on schema_history for each row when (new.version = '%04d') execute function stall()""";
  private static final String STALL_ON_SQLITE = """
      create trigger stall before insert on schema_history when new.version = '%04d' begin
        select count(*) from (with recursive endless (n) as (select 1 union all select n + 1 from endless) select n from endless);
      end""";

  private InterruptedUpgrade() {}

  /** Returns false if the upgrade succeeded, because there is no such migration. */
  static boolean killDuring(int migration, String url) throws IOException, SQLException {
    boolean sqlite = url.startsWith("jdbc:sqlite:");
    execute(url, (sqlite ? STALL_ON_SQLITE : STALL_ON_POSTGRESQL).formatted(migration));
    List<String> command = new ArrayList<>(ServerProcess.program(Releases.serverJar(Releases.CURRENT)));
    command.addAll(List.of("migrate", "--db", url));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<String> lines = new ArrayList<>();
    boolean killed;
    try (BufferedReader output = process.inputReader(UTF_8)) {
      killed = output.lines().anyMatch(line -> lines.add(line) && line.matches(".*\\(%04d_.*\\) took .*".formatted(migration)));
    } finally {
      process.destroyForcibly().onExit().join();
    }
    // On PostgreSQL, this waits until the killed process's session has released its locks.
    execute(url, sqlite ? "drop trigger stall" : "set lock_timeout = '60s'; drop function stall cascade");
    assertThat(version(url)).as("%s", lines).isEqualTo(migration - 1);
    if (!killed) {
      assertThat(lines).anyMatch(line -> line.startsWith("The schema is up to date"));
    }
    return killed;
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url); Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static int version(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url); Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select max(version) from schema_history")) {
      row.next();
      return row.getInt(1);
    }
  }
}

package dev.agwp.server.testing;

import dev.agwp.testing.Scratch;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** The one PostgreSQL of all tests of a run. It starts when it is first asked for; it ends, and is deleted, with the tests. */
public final class TestPostgresql {
  private static final int LISTENS_AT = start().getPort();

  private TestPostgresql() {}

  public static int port() {
    return LISTENS_AT;
  }

  static String url(String database) {
    return "jdbc:postgresql://localhost:" + LISTENS_AT + "/" + database + "?user=postgres";
  }

  static void execute(String sql) {
    try (Connection connection = DriverManager.getConnection(url("postgres")); Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException failed) {
      throw new IllegalStateException(sql, failed);
    }
  }

  /** Another one, which its caller closes. */
  public static EmbeddedPostgres start() {
    try {
      return EmbeddedPostgres.builder()
          .setDataDirectory(Scratch.folder("agwp-postgresql"))
          .setServerConfig("max_connections", "200")
          .setServerConfig("max_prepared_transactions", "2")
          // No test pulls the plug, so nothing need wait for the disk.
          .setServerConfig("fsync", "off")
          .setServerConfig("full_page_writes", "off")
          .start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}

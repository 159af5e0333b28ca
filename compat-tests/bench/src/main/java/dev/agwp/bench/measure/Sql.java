package dev.agwp.bench.measure;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The statements beside this class, one file each. */
public final class Sql {
  private Sql() {}

  public static String named(String file) {
    try (InputStream in = Sql.class.getResourceAsStream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  public static void run(Connection connection, String file) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String one : named(file).split(";\\s*(\n|$)")) {
        statement.execute(one);
      }
    }
  }
}

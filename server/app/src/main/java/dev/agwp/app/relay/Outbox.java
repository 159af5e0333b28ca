package dev.agwp.app.relay;

import dev.agwp.server.storage.DatabaseKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * One connection to the table {@code agwp_outbox} of an application.
 *
 * <p>No transaction spans two statements, so the relay works through every kind of pooler and holds no lock while it calls the server. Two relays may
 * therefore send the same rows. Both send them in order, and request IDs make the second delivery harmless.
 */
final class Outbox implements AutoCloseable {
  private static final int BATCH_SIZE = 250;
  /** A batch ends with the row that reaches this size. */
  private static final int BATCH_BYTES = 1024 * 1024;
  private static final String SOCKET_TIMEOUT_SECONDS = "180";

  private final Connection connection;
  private final Properties statements = new Properties();

  Outbox(String url) throws SQLException {
    Properties driver = new Properties();
    // Transaction poolers do not keep prepared statements.
    driver.putAll(Map.of("ApplicationName", "agwp-relay", "socketTimeout", SOCKET_TIMEOUT_SECONDS, "prepareThreshold", "0"));
    String file = DatabaseKind.of(url) == DatabaseKind.POSTGRESQL ? "postgresql.properties" : "sqlite.properties";
    try (InputStream in = Outbox.class.getResourceAsStream(file)) {
      statements.load(in);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    connection = DatabaseKind.connectToForeign(url, driver);
  }

  /** Returns the first unsent rows. It keeps no highest position, because transactions commit out of order. */
  List<OutboxRow> take() throws SQLException {
    checkRowsAreVisible();
    List<OutboxRow> rows = new ArrayList<>();
    try (PreparedStatement take = prepare("take")) {
      take.setInt(1, BATCH_SIZE);
      take.setInt(2, OutboxRow.MAX_REQUEST_BYTES);
      take.setInt(3, BATCH_BYTES);
      try (ResultSet found = take.executeQuery()) {
        while (found.next()) {
          rows.add(new OutboxRow(found.getObject("id"), found.getString("id"), found.getLong("bytes"), found.getBytes("request"),
              Charset.forName(found.getString("encoding")), found.getDouble("age_seconds")));
        }
      }
    }
    return rows;
  }

  /** Rows that a policy hides would never be sent, and the outbox would look empty. */
  private void checkRowsAreVisible() throws SQLException {
    if (statements.containsKey("isRowSecurityActive")) {
      try (PreparedStatement check = prepare("isRowSecurityActive"); ResultSet active = check.executeQuery()) {
        if (active.next() && active.getBoolean(1)) {
          throw new SQLException(
              "row-level security can hide its rows from the relay. Give the relay's role BYPASSRLS, or disable row-level security on the table");
        }
      }
    }
  }

  /** Deletes the sent rows, and stores the errors of the rejected rows. */
  void settle(List<OutboxRow> sent, Map<OutboxRow, String> errors) throws SQLException {
    if (!sent.isEmpty()) {
      String placeholders = String.join(", ", Collections.nCopies(sent.size(), "?"));
      try (PreparedStatement delete = connection.prepareStatement(statements.getProperty("delete").formatted(placeholders))) {
        for (int i = 0; i < sent.size(); i++) {
          delete.setObject(i + 1, sent.get(i).key());
        }
        delete.executeUpdate();
      }
    }
    for (Map.Entry<OutboxRow, String> error : errors.entrySet()) {
      try (PreparedStatement setAside = prepare("setAside")) {
        setAside.setString(1, error.getValue());
        setAside.setObject(2, error.getKey().key());
        setAside.executeUpdate();
      }
    }
  }

  private PreparedStatement prepare(String name) throws SQLException {
    return connection.prepareStatement(statements.getProperty(name));
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}

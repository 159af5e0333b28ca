package dev.agwp.app.relay;

import dev.agwp.cli.client.Json;
import dev.agwp.server.storage.DatabaseKind;
import jakarta.annotation.Nullable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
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
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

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
          rows.add(new OutboxRow(found.getLong("position"), found.getObject("id"), found.getString("id"), found.getLong("bytes"),
              found.getBytes("request"), Charset.forName(found.getString("encoding")), found.getDouble("age_seconds")));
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

  /** Returns whether {@link #take} would still start with exactly these rows. */
  boolean startsWith(List<OutboxRow> rows) throws SQLException {
    return query("firstPositions", rows.size()).equals(rows.stream().map(row -> Long.toString(row.position())).toList());
  }

  /** Returns the row's sequence, or null if it has none. A request that is too large to load is read in parts. */
  @Nullable
  RowSequence sequenceOf(OutboxRow row) throws SQLException {
    InputStream request = row.request() == null ? new LargeRequest(row) : new ByteArrayInputStream(row.request());
    try {
      return RowSequence.read(new InputStreamReader(request, row.encoding()));
    } catch (IOException failed) {
      throw new SQLException(failed.getMessage(), failed);
    }
  }

  void delete(List<OutboxRow> rows) throws SQLException {
    updateRows("delete", List.of(), rows);
  }

  /** Stores the error in those rows that have none yet. */
  void setAside(List<OutboxRow> rows, String error) throws SQLException {
    updateRows("setAside", List.of(error), rows);
  }

  /** Returns the distinct tags of all errors. {@link Halts} defines tags. */
  List<String> allTags() throws SQLException {
    return query("allTags");
  }

  /** Returns those tags with which some error starts. */
  List<String> findTags(List<String> tags) throws SQLException {
    return query("findTags", Json.tree(tags).toString());
  }

  /** Makes the rows with these tags unsent again. */
  void clearErrors(List<String> tags) throws SQLException {
    if (!tags.isEmpty()) {
      update(statements.getProperty("clearErrors"), List.of(Json.tree(tags).toString()));
    }
  }

  /** Replaces these tags in all rows that precede {@code before}. */
  void replaceTags(List<String> tags, OutboxRow before, String replacement) throws SQLException {
    update(statements.getProperty("replaceTags"), List.of(replacement, Json.tree(tags).toString(), before.position()));
  }

  private void updateRows(String name, List<Object> firstParameters, List<OutboxRow> rows) throws SQLException {
    if (!rows.isEmpty()) {
      update(statements.getProperty(name).formatted(String.join(", ", Collections.nCopies(rows.size(), "?"))),
          Stream.concat(firstParameters.stream(), rows.stream().map(OutboxRow::key)).toList());
    }
  }

  private void update(String sql, List<Object> parameters) throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(sql)) {
      bind(update, parameters).executeUpdate();
    }
  }

  private List<String> query(String name, Object... parameters) throws SQLException {
    List<String> values = new ArrayList<>();
    try (PreparedStatement query = prepare(name); ResultSet found = bind(query, List.of(parameters)).executeQuery()) {
      while (found.next()) {
        values.add(found.getString(1));
      }
    }
    return values;
  }

  private static PreparedStatement bind(PreparedStatement statement, List<Object> parameters) throws SQLException {
    for (int i = 0; i < parameters.size(); i++) {
      statement.setObject(i + 1, parameters.get(i));
    }
    return statement;
  }

  private PreparedStatement prepare(String name) throws SQLException {
    return connection.prepareStatement(statements.getProperty(name));
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }

  /** Streams a row's request, with one part in memory at a time. */
  private final class LargeRequest extends InputStream {
    private final OutboxRow row;
    private InputStream part = InputStream.nullInputStream();
    private int offset;

    LargeRequest(OutboxRow row) {
      this.row = row;
    }

    @Override
    public int read() throws IOException {
      return currentPart().read();
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      return currentPart().read(buffer, from, length);
    }

    private InputStream currentPart() throws IOException {
      if (part.available() == 0 && offset < row.bytes()) {
        List<Object> parameters = List.of(offset + 1, OutboxRow.MAX_REQUEST_BYTES, row.key());
        try (PreparedStatement query = prepare("requestPart"); ResultSet found = bind(query, parameters).executeQuery()) {
          part = new ByteArrayInputStream(Objects.requireNonNullElse(found.next() ? found.getBytes(1) : null, new byte[0]));
          offset += OutboxRow.MAX_REQUEST_BYTES;
        } catch (SQLException failed) {
          throw new IOException(failed.getMessage(), failed);
        }
      }
      return part;
    }
  }
}

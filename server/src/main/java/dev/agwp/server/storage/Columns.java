package dev.agwp.server.storage;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The columns of a row, read one after the other from the first ({@link ColumnsInOrder}). Each is null where the database has none. */
public final class Columns {
  private final ResultSet row;
  private int read;

  Columns(ResultSet row) {
    this.row = row;
  }

  /** Of a column of text or JSON. */
  public String text() throws SQLException {
    // For getString the driver of SQLite calls back into Java, to make a buffer.
    byte[] text = row.getBytes(++read);
    return text == null ? null : new String(text, StandardCharsets.UTF_8);
  }

  public Long int64() throws SQLException {
    long number = row.getLong(++read);
    return row.wasNull() ? null : number;
  }

  public Integer int32() throws SQLException {
    // Most are null, which this finds with one call into SQLite, not two.
    return row.getObject(++read) instanceof Number number ? number.intValue() : null;
  }

  /** 0 where the database has none. */
  public long count() throws SQLException {
    return row.getLong(++read);
  }

  /** Of a column that is never null. */
  public boolean bool() throws SQLException {
    return row.getBoolean(++read);
  }
}

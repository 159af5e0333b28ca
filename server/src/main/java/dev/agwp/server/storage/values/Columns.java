package dev.agwp.server.storage.values;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.apache.ibatis.type.ObjectTypeHandler;

/** The columns of a row, read one after the other from the first. Each is null where the database has none. */
public final class Columns {
  private final ResultSet row;
  private int read;

  private Columns(ResultSet row) {
    this.row = row;
  }

  public String text() throws SQLException {
    return row.getString(++read);
  }

  public Long int64() throws SQLException {
    long number = row.getLong(++read);
    return row.wasNull() ? null : number;
  }

  public Integer int32() throws SQLException {
    // Most are null, which this finds with one call into SQLite, not two.
    return row.getObject(++read) instanceof Number number ? number.intValue() : null;
  }

  /** Of a column that is never null. */
  public long count() throws SQLException {
    return row.getLong(++read);
  }

  /** Of a column that is never null. */
  public boolean bool() throws SQLException {
    return row.getBoolean(++read);
  }

  /** Hands a constructor the whole row, whichever column its result map names. */
  public static final class Handler extends ObjectTypeHandler {
    @Override
    public Columns getNullableResult(ResultSet row, String column) {
      return new Columns(row);
    }
  }
}

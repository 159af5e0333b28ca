package dev.agwp.server.storage.sqlite;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.sqlite.JDBC;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteDataSource;
import org.sqlite.jdbc4.JDBC4Connection;
import org.sqlite.jdbc4.JDBC4PreparedStatement;

/**
 * A connection to SQLite that keeps its prepared statements, as PostgreSQL's driver does by itself: to compile one takes longer than to run it.
 * For one thread at a time, as a pool hands it out.
 */
public final class StatementCache extends JDBC4Connection {
  static final int STATEMENTS_MAX = 128;

  /** By their text, the one that was used longest ago first. */
  private final Map<String, Cached> idle = new LinkedHashMap<>();

  private StatementCache(String url, SQLiteConfig config) throws SQLException {
    super(url, url.substring(JDBC.PREFIX.length()), config.toProperties());
  }

  /** Makes such connections. @param url {@code jdbc:sqlite:FILE} */
  public static DataSource connections(String url, SQLiteConfig config) {
    return new SQLiteDataSource(config) {
      @Override
      public SQLiteConnection getConnection(String user, String password) throws SQLException {
        NativeLibrary.load();
        return new StatementCache(url.trim(), config);
      }
    };
  }

  @Override
  public PreparedStatement prepareStatement(String sql) throws SQLException {
    checkOpen();
    Cached cached = idle.remove(sql);
    return cached == null ? new Cached(sql) : cached;
  }

  private final class Cached extends JDBC4PreparedStatement {
    private Cached(String sql) throws SQLException {
      super(StatementCache.this, sql);
    }

    @Override
    public void close() throws SQLException {
      // The driver ends a statement that has failed.
      if (pointer.isClosed()) {
        return;
      }
      rs.close();
      clearParameters();
      Cached twin = idle.put(sql, this);
      if (twin != null && twin != this) {
        twin.internalClose();
      }
      if (idle.size() > STATEMENTS_MAX) {
        idle.remove(idle.keySet().iterator().next()).internalClose();
      }
    }
  }
}

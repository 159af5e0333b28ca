package dev.agwp.server.storage;

import dev.agwp.server.AgwpDatabase;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ibatis.mapping.SqlCommandType;
import org.apache.ibatis.session.SqlSession;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/**
 * A statement as the server runs it, on a connection with the server's settings. Whatever it writes is undone.
 *
 * @param id of the statement in its mapper
 * @param tables whose rows are counted
 */
record HotStatement(String url, String id, Map<String, Object> parameters, List<String> tables) {
  /** The last column of what the database explains, before any parameter is known. */
  List<String> explained(String explain) throws SQLException {
    try (Database database = AgwpDatabase.open(withOpenParameters(url)); SqlSession session = database.openSession()) {
      return explained(session, explain);
    }
  }

  /** Only a simple query may leave parameters open. */
  static String withOpenParameters(String url) {
    return url.startsWith("jdbc:postgresql") ? url + "&preferQueryMode=simple" : url;
  }

  /** The same in a session of a database {@link #withOpenParameters}. */
  List<String> explained(SqlSession session, String explain) throws SQLException {
    try (Statement statement = session.getConnection().createStatement()) {
      String sql = session.getConfiguration().getMappedStatement(id).getBoundSql(parameters).getSql().replace("; commit", "");
      for (int number = 1; sql.contains("?"); number++) {
        sql = sql.replaceFirst("\\?", "\\$" + number);
      }
      List<String> rows = new ArrayList<>();
      try (ResultSet result = statement.executeQuery(explain + sql)) {
        while (result.next()) {
          rows.add(result.getString(result.getMetaData().getColumnCount()));
        }
      }
      return rows;
    }
  }

  /** By PostgreSQL, of which an index alone may have told. */
  long rowsRead() throws SQLException {
    return counted("seq_tup_read", "pg_stat_get_xact_tuples_returned");
  }

  /** How often PostgreSQL began to read a table or one of its indexes, if only to find nothing. */
  long scans() throws SQLException {
    return counted("seq_scan", "pg_stat_get_xact_numscans");
  }

  /** Returns how many buffers of the tables and their indexes PostgreSQL reads. */
  long buffers() throws SQLException {
    return counted("pg_stat_get_xact_blocks_fetched(relid)", "pg_stat_get_xact_blocks_fetched");
  }

  /** The instructions that the virtual machine of SQLite takes for it: some for each row that it reads. */
  long steps() throws SQLException {
    try (Database database = AgwpDatabase.open(url); SqlSession session = database.openSession()) {
      AtomicLong steps = new AtomicLong();
      session.getConnection().setAutoCommit(false);
      ProgressHandler.setHandler(session.getConnection().unwrap(SQLiteConnection.class), 1, new ProgressHandler() {
        @Override
        protected int progress() {
          steps.incrementAndGet();
          return 0;
        }
      });
      session.selectList(id, parameters);
      long taken = steps.get();
      session.getConnection().rollback();
      return taken;
    }
  }

  private long counted(String ofTable, String ofIndex) throws SQLException {
    try (Database database = AgwpDatabase.open(url); SqlSession session = database.openSession();
        Statement statement = session.getConnection().createStatement()) {
      session.getConnection().setAutoCommit(false);
      if (session.getConfiguration().getMappedStatement(id).getSqlCommandType() == SqlCommandType.SELECT) {
        session.selectList(id, parameters);
      } else {
        session.update(id, parameters);
      }
      String names = "'" + String.join("', '", tables) + "'";
      try (ResultSet read = statement.executeQuery("select (select sum(" + ofTable + ") from pg_stat_xact_user_tables where relname in (" + names
          + ")) + (select sum(" + ofIndex + "(indexrelid)) from pg_stat_user_indexes where relname in (" + names + "))")) {
        read.next();
        return read.getLong(1);
      } finally {
        session.getConnection().rollback();
      }
    }
  }
}

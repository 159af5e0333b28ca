package dev.agwp.server.storage.postgresql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;

/**
 * Rejects a pooler that shares database sessions between its clients, as PgBouncer does in transaction mode. The server's settings, advisory locks
 * and LISTEN would then apply to other applications, and not reliably to the server. The check itself changes nothing in a session.
 */
final class PoolerCheck {
  private static final String PROBLEM = "a connection pooler shares its sessions between clients (transaction or statement pooling), "
      + "and AGWP needs a session per connection; connect to PostgreSQL directly, or set pool_mode = session";
  /** Other clients of a busy pool can hide the sharing in one round. */
  private static final int ROUNDS = 5;
  private static final int SECOND_CONNECTION_TIMEOUT_SECONDS = 5;

  private PoolerCheck() {}

  /** @throws SQLException with the cause and the remedy, if the connection has no session of its own */
  static void requireOwnSession(Connection connection, String url) throws SQLException {
    int session = backendPid(connection);
    // A pooler invents the process id that the driver receives at login.
    if (session != connection.unwrap(PGConnection.class).getBackendPID() && (isUsedByAnother(session, url) || changes(connection, session))) {
      throw new SQLException(PROBLEM);
    }
  }

  /** Detects a pooler that reuses the session that was released last. */
  private static boolean isUsedByAnother(int session, String url) {
    try (Connection other = DriverManager.getConnection(url, PostgresSessions.ofProbe(SECOND_CONNECTION_TIMEOUT_SECONDS))) {
      int first = backendPid(other);
      return first == session || changes(other, first);
    } catch (SQLException noSecondSession) {
      // A pool of sessions can be exhausted, which does not make the first connection unusable.
      return false;
    }
  }

  /** Detects a pooler that rotates its sessions. */
  private static boolean changes(Connection connection, int session) throws SQLException {
    for (int round = 0; round < ROUNDS; round++) {
      if (backendPid(connection) != session) {
        return true;
      }
    }
    return false;
  }

  private static int backendPid(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
      row.next();
      return row.getInt(1);
    }
  }
}

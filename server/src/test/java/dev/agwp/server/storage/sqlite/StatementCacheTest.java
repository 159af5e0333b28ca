package dev.agwp.server.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.sqlite.SQLiteConfig;

final class StatementCacheTest {
  @Test
  void a_statement_is_compiled_once_and_keeps_neither_values_nor_a_failure() throws SQLException {
    try (TestDatabase file = TestDatabase.emptySqlite(); Connection connection = connect(file)) {
      PreparedStatement first = connection.prepareStatement("select json(?)");
      first.setString(1, "1");
      first.close();

      try (PreparedStatement again = connection.prepareStatement("select json(?)")) {
        assertThat(again).isSameAs(first);
        assertThat(again.executeQuery().getString(1)).isNull();
        again.setString(1, "{");
        assertThatThrownBy(again::executeQuery).hasMessageContaining("malformed JSON");
      }
      assertThat(firstOf(connection, "select json(?)")).isNull();
    }
  }

  @Test
  void a_statement_that_was_read_in_part_holds_no_snapshot() throws SQLException {
    try (TestDatabase file = TestDatabase.sqlite(); Connection connection = connect(file)) {
      file.change("insert into queue (name, created_at) values ('a', 1), ('b', 1)");
      assertThat(firstOf(connection, "select name from queue order by name")).isEqualTo("a");

      file.change("delete from queue");

      assertThat(firstOf(connection, "select count(*) from queue")).isEqualTo("0");
    }
  }

  @Test
  void the_statement_that_was_used_longest_ago_makes_room() throws SQLException {
    try (TestDatabase file = TestDatabase.emptySqlite(); Connection connection = connect(file)) {
      PreparedStatement oldest = connection.prepareStatement("select 'oldest'");
      oldest.close();
      for (int i = 0; i < StatementCache.STATEMENTS_MAX; i++) {
        firstOf(connection, "select " + i);
      }

      assertThatThrownBy(oldest::executeQuery).isInstanceOf(SQLException.class);
      assertThat(firstOf(connection, "select 'oldest'")).isEqualTo("oldest");
    }
  }

  private static Connection connect(TestDatabase file) throws SQLException {
    return StatementCache.connections(file.url(), new SQLiteConfig()).getConnection();
  }

  private static String firstOf(Connection connection, String sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      return statement.executeQuery().getString(1);
    }
  }
}

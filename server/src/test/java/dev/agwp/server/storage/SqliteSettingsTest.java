package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.testing.TestDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SqliteSettingsTest {

  @Test
  void an_acknowledged_write_survives_a_power_cut_on_every_connection() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url())) {
      Function<Transaction, String> settings =
          tx -> pragma(tx, "journal_mode") + " " + pragma(tx, "synchronous") + " " + pragma(tx, "busy_timeout");

      assertThat(database.inTransaction(settings)).isEqualTo("wal 2 5000");
      assertThat(database.read(settings)).isEqualTo("wal 2 5000");
    }
  }

  @Test
  void a_file_may_be_named_by_a_uri(@TempDir Path folder) {
    AgwpDatabase.open("jdbc:sqlite:file://" + folder + "/a%20b+c.db?cache=private").close();

    assertThat(folder.toFile().list()).contains("a b+c.db").allMatch(name -> name.startsWith("a b+c.db"));
    assertThatThrownBy(() -> AgwpDatabase.open("jdbc:sqlite:" + folder + "/d.db?unknown=1"))
        .hasMessageEndingWith("remove the parameters from the URL");
  }

  @Test
  void a_write_takes_the_write_lock_as_it_begins_so_it_cannot_fail_at_the_upgrade() throws SQLException {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url());
        Connection other = file.connect(); Statement statement = other.createStatement()) {
      statement.execute("pragma busy_timeout = 0");

      database.inTransaction(tx -> {
        QueueMapper.of(tx).list(null, "", 1);
        assertThatThrownBy(() -> statement.execute("insert into queue (name, created_at) values ('other', 1)"))
            .hasMessageContaining("SQLITE_BUSY");
        return QueueMapper.of(tx).ensure(List.of("mine"));
      });

      assertThat(file.rows("select name from queue")).containsExactly("mine");
    }
  }

  @Test
  void a_read_neither_writes_nor_waits_for_the_writer() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url())) {
      database.inTransaction(tx -> {
        QueueMapper.of(tx).ensure(List.of("q"));
        assertThat(database.<Object>read(reader -> QueueMapper.of(reader).list(null, "", 10))).asString().isEqualTo("[]");
        return null;
      });

      assertThatThrownBy(() -> database.read(tx -> QueueMapper.of(tx).ensure(List.of("r")))).hasMessageContaining("read-only");
      assertThat(file.rows("select name from queue")).containsExactly("q");
    }
  }

  private static String pragma(Transaction tx, String name) {
    try (Statement statement = tx.session().getConnection().createStatement();
        ResultSet result = statement.executeQuery("pragma " + name)) {
      result.next();
      return result.getString(1);
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }
}

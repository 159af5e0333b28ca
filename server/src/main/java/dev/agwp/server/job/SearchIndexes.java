package dev.agwp.server.job;

import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.apache.ibatis.exceptions.PersistenceException;

/** The indexes by worker, outcome, error reason and text. Each job pays for them, so they are there only where somebody asks (ADR-0052). */
public final class SearchIndexes {
  private final Database database;
  private final String url;

  /** @param url that of the database: an index takes longer than a connection of its pools may */
  public SearchIndexes(Database database, String url) {
    this.database = database;
    this.url = url;
  }

  /**
   * Makes them unless they are there, in place of what a run left that was broken off.
   *
   * @throws PersistenceException when the database refuses; searches then go on without them
   */
  public void create() {
    if (!database.read(tx -> SearchMapper.of(tx).hasSearchIndexes())) {
      drop();
      run("create_indexes.sql");
    }
  }

  /** Rebuilds the indexes of an SQLite database that has only some of them. */
  public void complete() {
    if (database.read(tx -> SearchMapper.of(tx).hasTextTable())) {
      create();
    }
  }

  /**
   * Removes what there is of them.
   *
   * @throws PersistenceException when the database refuses
   */
  public void drop() {
    run("drop_indexes.sql");
  }

  private void run(String script) {
    try (InputStream sql = SearchIndexes.class.getResourceAsStream("search/" + database.kind().databaseId() + "/" + script);
        Connection connection = DatabaseKind.connect(url);
        Statement statement = connection.createStatement()) {
      // One by one: PostgreSQL builds no index beside the calls within a transaction.
      for (String each : new String(sql.readAllBytes(), StandardCharsets.UTF_8).split("\r?\n\r?\n")) {
        statement.execute(each);
      }
    } catch (IOException | SQLException failed) {
      throw new PersistenceException(failed);
    }
  }
}

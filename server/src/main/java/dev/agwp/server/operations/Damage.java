package dev.agwp.server.operations;

import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.server.storage.Migrations;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import org.sqlite.SQLiteErrorCode;

/** What was done to a database beside its servers, which go on with it: slowly, with wrong counts, or until they come to the place. */
public final class Damage {
  private static final Pattern CREATED = Pattern.compile("(?m)^\\s*create (?:unique |or replace )?(?:index|trigger) (\\w+)");
  private static final Pattern TABLE = Pattern.compile("(?ms)^create table (\\w+) \\((.*?)^\\)");
  private static final Pattern UNIQUE_COLUMN = Pattern.compile("(?m)^ +(\\w+) .* unique,?$");

  private Damage() {}

  /**
   * The indexes and triggers that are gone, switched off or not valid, each with the migration that has its statement.
   *
   * @param database whose schema is that of this release
   */
  public static Map<String, String> missing(Database database) {
    Map<String, String> missing = new TreeMap<>();
    for (String script : database.read(tx -> tx.mapper(DatabaseMapper.class).migrations())) {
      String file = database.kind().databaseId() + "/" + script;
      String statements = Migrations.text(file);
      CREATED.matcher(statements).results().forEach(created -> missing.put(created.group(1), file));
      if (database.kind() == DatabaseKind.POSTGRESQL) {
        TABLE.matcher(statements).results().flatMap(table -> keys(table.group(1), table.group(2))).forEach(key -> missing.put(key, file));
      }
    }
    database.read(tx -> tx.mapper(DatabaseMapper.class).indexesAndTriggers()).forEach(missing::remove);
    return missing;
  }

  /** The indexes of a table's keys, as PostgreSQL names them. SQLite cannot lose these. */
  private static Stream<String> keys(String table, String columns) {
    return Stream.concat(columns.contains("primary key") ? Stream.of(table + "_pkey") : Stream.empty(),
        UNIQUE_COLUMN.matcher(columns).results().map(column -> table + "_" + column.group(1) + "_key"));
  }

  /** The first thing that SQLite finds wrong with its file, all of which it reads for that. */
  public static Optional<String> ofFile(Database database) {
    try {
      return Optional.of(database.read(tx -> tx.mapper(DatabaseMapper.class).quickCheck())).filter(found -> !found.equals("ok"));
    } catch (PersistenceException failed) {
      if (failed.getCause() instanceof SQLException cause && cause.getErrorCode() == SQLiteErrorCode.SQLITE_CORRUPT.code) {
        return Optional.of(cause.getMessage());
      }
      throw failed;
    }
  }
}

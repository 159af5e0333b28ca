package dev.agwp.server.operations;

import static java.util.stream.Collectors.toMap;

import dev.agwp.server.operations.SchemaObject.Kind;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.ibatis.exceptions.PersistenceException;
import org.sqlite.SQLiteErrorCode;

/** Detects changes that were made to a database outside its servers. */
public final class Damage {
  private Damage() {}

  /**
   * Describes each object that is missing or differs from the {@link SchemaFile}, with the statements that repair it. Additional objects are ignored.
   *
   * @param database must have been migrated by this release
   */
  public static List<String> ofSchema(Database database) {
    List<SchemaObject> expected = SchemaFile.read(database.kind());
    String[] tables = expected.stream().map(SchemaObject::table).distinct().toArray(String[]::new);
    List<SchemaObject> actual = database.read(tx -> tx.mapper(SchemaMapper.class).describe(tables));
    Map<String, SchemaObject> byLabel = actual.stream().collect(toMap(SchemaObject::label, object -> object, (first, second) -> first));
    return expected.stream()
        .filter(object -> !actual.contains(object))
        .filter(object -> object.kind() == Kind.TABLE || byLabel.containsKey("table " + object.table()))
        .map(object -> describe(object, byLabel.containsKey(object.label()), database.kind() == DatabaseKind.POSTGRESQL))
        .toList();
  }

  private static String describe(SchemaObject expected, boolean exists, boolean isPostgresql) {
    String problem = expected.label() + (exists ? " differs" : " is missing");
    String ofTable = isPostgresql && expected.kind() == Kind.TRIGGER ? " on " + expected.table() : "";
    String drop = exists ? "drop " + expected.label() + ofTable + "; " : "";
    String repair = switch (expected.kind()) {
      case TABLE, COLUMN -> "";
      case CONSTRAINT -> isPostgresql ? "alter table " + expected.table() + " add " + expected.definition() : "";
      case INDEX -> (drop + expected.definition()).replace(" index ", isPostgresql ? " index concurrently " : " index ");
      case FUNCTION -> expected.definition();
      case TRIGGER -> drop + expected.definition();
    };
    if (repair.isEmpty()) {
      return problem + (expected.kind() == Kind.COLUMN ? ", expected `" + expected.definition() + "`" : "");
    }
    return problem + ", run `" + repair + ";`";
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

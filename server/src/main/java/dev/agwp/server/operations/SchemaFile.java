package dev.agwp.server.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.server.storage.DatabaseKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.ibatis.io.Resources;

/** Reads the generated description of this release's schema. SchemaFileTest writes it. */
public final class SchemaFile {
  private static final Pattern TABLE = Pattern.compile("(?s)create table (\\w+) \\(\n(.*?)\n\\)(.*?);(.*?)(?=\ncreate table |$)");
  private static final Pattern STATEMENT = Pattern.compile("(?ms)^(create .*?);$(?!\n )");
  private static final List<String> POSTGRESQL_TABLES = read(DatabaseKind.POSTGRESQL).stream().map(SchemaObject::table).distinct().toList();

  private SchemaFile() {}

  static String resource(DatabaseKind kind) {
    return "dev/agwp/server/operations/schema/" + kind.databaseId() + ".sql";
  }

  /** Returns each table, followed by its other objects. */
  static List<SchemaObject> read(DatabaseKind kind) {
    try (InputStream file = Resources.getResourceAsStream(resource(kind))) {
      return parse(new String(file.readAllBytes(), UTF_8));
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  static List<SchemaObject> parse(String sql) {
    List<SchemaObject> objects = new ArrayList<>();
    for (MatchResult table : TABLE.matcher(sql).results().toList()) {
      String name = table.group(1);
      objects.add(new SchemaObject(name, table.group().substring(0, table.end(1) - table.start()) + table.group(3)));
      table.group(2).lines().forEach(entry -> objects.add(new SchemaObject(name, entry.replaceFirst(",$", ""))));
      STATEMENT.matcher(table.group(4)).results().forEach(statement -> objects.add(new SchemaObject(name, statement.group(1))));
    }
    return objects;
  }

  /** Returns the names of AGWP's tables on PostgreSQL, for {@code is_ours} in DatabaseMapper.xml. */
  public static String[] postgresqlTables() {
    return POSTGRESQL_TABLES.toArray(String[]::new);
  }
}

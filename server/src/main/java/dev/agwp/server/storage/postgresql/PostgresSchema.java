package dev.agwp.server.storage.postgresql;

import jakarta.annotation.Nullable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import org.apache.ibatis.io.Resources;

/** The schema that a URL specifies. */
public final class PostgresSchema {
  private static final String SEE_DOCS = "See \"Schemas\" in postgresql.md.";
  // These queries run before the mappers are loaded.
  private static final String FIND_INSTALLATION = query("find_installation.sql");
  private static final String FIRST_QUEUE = query("first_queue.sql");

  /** Null for the role's default. */
  private final @Nullable String searchPath;
  private final @Nullable String installedIn;
  /** Where PostgreSQL would create tables. */
  private final @Nullable String currentSchema;

  private PostgresSchema(@Nullable String searchPath, @Nullable String installedIn, @Nullable String currentSchema) {
    this.searchPath = searchPath;
    this.installedIn = installedIn;
    this.currentSchema = currentSchema;
  }

  /**
   * Finds the schema without changing the database.
   *
   * @param connection a new connection, whose search path this changes
   * @throws SQLException also if the URL's schema is unused although the role's default search path has an installation, because the data is then
   *     probably in that installation
   */
  static PostgresSchema resolve(Connection connection, String url) throws SQLException {
    String byDefault = value(connection, FIND_INSTALLATION);
    String requested = PostgresUrl.searchPath(url);
    if (requested == null) {
      return new PostgresSchema(null, byDefault, null);
    }
    setSearchPath(connection, requested);
    String installed = value(connection, FIND_INSTALLATION);
    if (byDefault != null && !byDefault.equals(installed) && (installed == null || value(connection, FIRST_QUEUE) == null)) {
      throw new SQLException("the URL specifies schema " + requested + ", which has no queues, but schema " + byDefault
          + " already has AGWP tables. To use those tables, remove the schema from the URL. For a separate installation, connect as a role whose "
          + "default search_path is " + requested + ". " + SEE_DOCS);
    }
    return new PostgresSchema(requested, installed, value(connection, "select current_schema()"));
  }

  /** Checks, before migrating, that the tables of a new installation would be created in the requested schema. */
  public void verifyForMigration() throws SQLException {
    if (searchPath == null || installedIn != null) {
      return;
    }
    String first = firstSchema(searchPath);
    if (currentSchema == null || !(currentSchema.equals(first) || first.equals("$user"))) {
      throw new SQLException("schema \"" + first + "\" does not exist, or this role lacks the usage privilege on it. " + SEE_DOCS);
    }
  }

  private static String firstSchema(String searchPath) {
    String path = searchPath.strip();
    return path.startsWith("\"") ? path.replaceFirst("^\"((?:[^\"]|\"\")*)\".*", "$1").replace("\"\"", "\"")
        : path.split(",", 2)[0].strip().toLowerCase(Locale.ROOT);
  }

  /** The schema that has the tables, or null before the first migration. */
  public @Nullable String installedIn() {
    return installedIn;
  }

  void applyTo(Connection connection) throws SQLException {
    if (searchPath != null) {
      setSearchPath(connection, searchPath);
    }
  }

  private static void setSearchPath(Connection connection, String searchPath) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement("select set_config('search_path', ?, false)")) {
      statement.setString(1, searchPath);
      statement.execute();
    }
  }

  private static String query(String file) {
    try (InputStream sql = Resources.getResourceAsStream("dev/agwp/server/storage/schema/" + file)) {
      return new String(sql.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  private static @Nullable String value(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getString(1);
    }
  }
}

package dev.agwp.compat.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.Postgres;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A database in compat-tests/stored-data, and what record.py recorded with it. */
record FrozenData(int schema, Engine engine) {
  static final Path ROOT = Path.of("stored-data").toAbsolutePath();
  static final List<Integer> SCHEMAS = List.of(1, 2, 5, 6, 7, 27, 33, 39, 49);

  // The first frozen schema version that has each group of features, as in record.py.
  static final int FENCING = 2;
  static final int AUDIT = 5;
  static final int FILE_LEASES = 6;
  static final int DEPENDENCIES = 27;
  static final int LOGS = 39;
  static final int STEPS = 49;

  enum Engine {
    SQLITE("sqlite", ".db.gz"), POSTGRESQL("postgresql", ".sql.gz");

    private final String prefix;
    private final String databaseSuffix;

    Engine(String prefix, String databaseSuffix) {
      this.prefix = prefix;
      this.databaseSuffix = databaseSuffix;
    }
  }

  static Stream<FrozenData> all() {
    return SCHEMAS.stream().flatMap(schema -> Stream.of(Engine.values()).map(engine -> new FrozenData(schema, engine)));
  }

  /** For formats that do not depend on the engine. The gate statements and git notes are those of the SQLite database. */
  static Stream<FrozenData> sqliteFrom(int firstSchema) {
    return all().filter(data -> data.engine == Engine.SQLITE && data.schema >= firstSchema);
  }

  Path directory() {
    return ROOT.resolve("%04d".formatted(schema));
  }

  Path databaseFile() {
    return directory().resolve(engine.prefix + engine.databaseSuffix);
  }

  Path recordingFile() {
    return directory().resolve(engine.prefix + ".json.gz");
  }

  Path archive() {
    return directory().resolve(engine.prefix + "-archive");
  }

  /** Has {@code jobs} (IDs by name), {@code values} (such as tokens) and {@code responses} (by path). */
  JsonNode recording() {
    return ApiClient.parse(new String(gunzip(recordingFile()), UTF_8));
  }

  /** Writes one of the recorded values to a file of the same name, and returns the file's path. */
  String writeValue(String name, Path directory) throws IOException {
    return Files.writeString(directory.resolve(name), recording().required("values").required(name).asText()).toString();
  }

  /** Returns the JDBC URL of a new copy of the database. */
  String restore(Path directory) throws IOException, SQLException {
    byte[] content = gunzip(databaseFile());
    if (engine == Engine.SQLITE) {
      return "jdbc:sqlite:" + Files.write(directory.resolve("agwp.db"), content);
    }
    String url = Postgres.emptyDatabase();
    try (Connection connection = DriverManager.getConnection(url); Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      statement.execute(new String(content, UTF_8));
    }
    return url;
  }

  static byte[] gunzip(Path file) {
    try (InputStream content = new GZIPInputStream(Files.newInputStream(file))) {
      return content.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}

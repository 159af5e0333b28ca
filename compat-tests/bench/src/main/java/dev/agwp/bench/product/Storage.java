package dev.agwp.bench.product;

import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;

/** Creates the database of a server. */
public interface Storage {
  Storage SQLITE = () -> "jdbc:sqlite:" + Files.createTempDirectory(Folders.SCRATCH, "sqlite").resolve("agwp.db");

  /** Returns the JDBC URL. */
  String create() throws IOException, SQLException;

  static Storage on(Postgres postgres) {
    return () -> postgres.create().jdbcUrl();
  }
}

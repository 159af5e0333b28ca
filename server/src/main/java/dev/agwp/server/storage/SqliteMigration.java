package dev.agwp.server.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.agwp.server.storage.sqlite.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.sqlite.SQLiteErrorCode;

/** Migrates an SQLite file that no other process is using. Processes that start together take turns under a lock file. */
final class SqliteMigration {
  /** The size of a database without tables. */
  private static final long ONE_PAGE = 4_096;

  private SqliteMigration() {}

  /** Starts a pool of one connection, and returns the pool once the schema is current. */
  static HikariDataSource startMigratedPool(Path file, HikariConfig config) {
    boolean created = PrivateFiles.createDatabase(file);
    if (!Files.isRegularFile(file)) {
      // SQLite reports why the file cannot be created, or creates the file where permissions are not POSIX.
      DatabaseKind.start(config).close();
    }
    // The lock file is never deleted, because a third process could then lock another file of the same name.
    Path lockFile = Path.of(file + ".migrating");
    try (FileChannel lock = openLockFile(file, lockFile)) {
      // Locks before connecting, so that a waiting process is not mistaken for a running server.
      lock.lock();
      HikariDataSource pool = DatabaseKind.start(config);
      boolean migrated = false;
      try {
        // SQLite has written a header, unless the URL's parameters led it to another file.
        if (created && file.toFile().length() == 0) {
          file.toFile().delete();
          lockFile.toFile().delete();
          throw new CannotOpenDatabase("SQLite opened a file other than " + file + ": remove the parameters from the URL", null);
        }
        migrate(file, pool);
        migrated = true;
        return pool;
      } finally {
        if (!migrated) {
          pool.close();
        }
      }
    } catch (IOException unwritable) {
      throw new CannotOpenDatabase("the directory of the database must be writable: " + lockFile + " cannot be written", unwritable);
    }
  }

  private static FileChannel openLockFile(Path database, Path lockFile) throws IOException {
    PrivateFiles.createBeside(database, lockFile);
    return FileChannel.open(lockFile, CREATE, WRITE);
  }

  private static void migrate(Path file, DataSource pool) {
    int version = Migrations.supportedVersion(pool);
    if (version == Migrations.NEWEST) {
      return;
    }
    try {
      if (version != Migrations.NONE) {
        requireOnlyConnection(file, pool);
      } else if (file.toFile().length() <= ONE_PAGE) {
        // A file can shrink only if this is set before its first table is created.
        execute(pool, "pragma auto_vacuum = incremental", "vacuum");
      }
      Migrations.apply(DatabaseKind.SQLITE, pool, null, version);
      if (version != Migrations.NONE) {
        // The log has grown to the size of the rewritten tables.
        execute(pool, "pragma wal_checkpoint(truncate)");
      }
    } catch (SQLException failed) {
      throw new CannotOpenDatabase("the database cannot be set up: " + failed.getMessage(), failed);
    }
  }

  /** In WAL mode, every open connection holds a shared lock on the file, which blocks the exclusive locking mode. */
  private static void requireOnlyConnection(Path file, DataSource pool) throws SQLException {
    try {
      execute(pool, "pragma locking_mode = exclusive", "begin exclusive", "pragma locking_mode = normal", "commit");
    } catch (SQLException failed) {
      if (failed.getErrorCode() != SQLiteErrorCode.SQLITE_BUSY.code) {
        throw failed;
      }
      throw new CannotOpenDatabase("the schema needs an upgrade, but another process has " + file + " open. Nothing was changed. "
          + "Stop the old server and any other program that uses the file, back up the database, and try again; see upgrading.md", failed);
    }
  }

  private static void execute(DataSource pool, String... statements) throws SQLException {
    try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }
}

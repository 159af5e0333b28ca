package dev.agwp.server.operations;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a database is set up, where that keeps a server from what it promises.
 *
 * @param passesStandby whether there is a synchronous standby that commits do not wait for
 * @param notGranted the tables to which this role lacks a right; null for none
 * @param withRowSecurity those of which it may not see all rows; null for none
 */
public record SetUp(boolean readOnly, String encoding, boolean commitsWait, boolean passesStandby, boolean vacuums, String notGranted,
    String withRowSecurity) {
  private static final Logger LOG = LoggerFactory.getLogger(SetUp.class);
  private static final Path MOUNTS = Path.of("/proc/self/mounts");

  /** @throws CannotOpenDatabase if everyone can access the tables, or row-level security applies to them; both bypass authentication */
  public static void requireSafeAccess(Database database) {
    if (database.file() != null) {
      return;
    }
    database.read(tx -> tx.mapper(DatabaseMapper.class).exposedTables(true)).ifPresent(exposed -> {
      throw new CannotOpenDatabase(exposed.error(), null);
    });
    SetUp setUp = database.read(tx -> tx.mapper(DatabaseMapper.class).setUp());
    if (setUp.withRowSecurity != null) {
      throw new CannotOpenDatabase(setUp.rowSecurityProblem(), null);
    }
  }

  /** Logs {@link #warnings}, which do not stop a server. */
  public static void warn(Database database) {
    try {
      warnings(database).forEach(LOG::warn);
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.warn("could not check the database configuration: {}", databaseFailed.getMessage());
    }
  }

  /** Each with what to do. */
  public static List<String> warnings(Database database) {
    if (database.file() != null) {
      return ofFile(database.file(), MOUNTS);
    }
    List<String> warnings = new ArrayList<>(database.read(tx -> tx.mapper(DatabaseMapper.class).setUp()).warnings());
    database.read(tx -> tx.mapper(DatabaseMapper.class).exposedTables(false)).map(ExposedTables::warning).ifPresent(warnings::add);
    return warnings;
  }

  /** @param mounts as Linux lists them, with the place second */
  static List<String> ofFile(Path file, Path mounts) {
    try {
      String place = file.toRealPath().toString().replace(" ", "\\040");
      String warning = " is mounted as a single file, so recent writes in its write-ahead log are lost with this container. Mount its directory.";
      return Files.readAllLines(mounts).stream().anyMatch(mount -> mount.split(" ")[1].equals(place)) ? List.of(file + warning) : List.of();
    } catch (IOException cannotTell) {
      return List.of();
    }
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (readOnly) {
      warnings.add("the database is read-only, so no job can be enqueued or claimed. Use the primary, or all hosts with targetServerType=primary.");
    }
    // The second stores bytes as they come.
    if (!List.of("UTF8", "SQL_ASCII").contains(encoding)) {
      warnings.add("the database is in " + encoding + ", so requests with other characters fail. Move to a database created with UTF8.");
    }
    if (!commitsWait) {
      warnings.add("synchronous_commit is off, so a database crash loses recent writes and can issue a fencing token twice. "
          + "Remove it from the URL.");
    }
    if (passesStandby) {
      warnings.add("synchronous_commit is local, so a failover loses recent writes. Remove it from the URL.");
    }
    if (!vacuums) {
      warnings.add("autovacuum or track_counts is off, so tables grow and claims get slower with each job. Switch both on.");
    }
    if (notGranted != null) {
      warnings.add("this role lacks rights to " + notGranted + ", so calls fail on a server that uses it. "
          + "See \"Privileges\" in postgresql.md for the grants.");
    }
    if (withRowSecurity != null) {
      warnings.add(rowSecurityProblem());
    }
    return warnings;
  }

  private String rowSecurityProblem() {
    return "row level security is on for " + withRowSecurity + ". It can hide jobs and tokens, so servers do not start. "
        + "Disable it, or give the role bypassrls.";
  }
}

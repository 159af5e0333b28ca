package dev.agwp.app.direct;

import dev.agwp.cli.doctor.Finding;
import dev.agwp.server.operations.Damage;
import dev.agwp.server.operations.DatabaseMapper;
import dev.agwp.server.operations.SetUp;
import dev.agwp.server.operations.SizeRow;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.server.storage.postgresql.CommitMapper;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;

/** What a database tells that its servers do not. */
final class DatabaseChecks {
  private static final long DEAD_ROWS_MAX = 1_000_000;
  private static final Duration TRANSACTION_MAX = Duration.ofMinutes(10);
  private static final Duration HELD_MAX = Duration.ofSeconds(5);
  private static final Duration HANGS_AFTER = Duration.ofSeconds(1);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);
  private static final Duration AHEAD_MAX = Duration.ofMinutes(1);
  private static final int NEWEST_JOBS = 100_000;
  private static final int MIB = 1024 * 1024;
  private static final int CHECKED_MIB_MAX = 1024;
  private static final String WHEN_DAMAGED = "See \"Database corruption\" in troubleshooting.md.";

  private DatabaseChecks() {}

  static List<Finding> run(DatabaseOption option) {
    try (Database database = option.openToInspect()) {
      Optional<Finding> inTheWay = database.kind() == DatabaseKind.POSTGRESQL ? inTheWay(database) : Optional.empty();
      if (inTheWay.isPresent()) {
        // The other checks might wait for them too.
        return List.of(inTheWay.get());
      }
      List<SizeRow> tables = database.read(tx -> tx.mapper(DatabaseMapper.class).sizes());
      Double oldest = database.read(tx -> tx.mapper(DatabaseMapper.class).oldestTransactionAgeSeconds());
      Integer free = database.read(tx -> tx.mapper(DatabaseMapper.class).freeConnections());
      long mebibytes = tables.stream().mapToLong(SizeRow::bytes).sum() / MIB;
      return Stream.of(
          Stream.of(schema(database), room(database, mebibytes), deadRows(tables), transactions(oldest), pool(free, database.connectionsMax())),
          database.kind() == DatabaseKind.SQLITE ? Stream.of(file(database, mebibytes)) : Stream.<Finding>empty(),
          SetUp.warnings(database).stream().map(warning -> Finding.warning("set-up", warning)),
          database.isCurrent() ? rows(database).stream() : Stream.<Finding>empty()).flatMap(findings -> findings).toList();
    } catch (CannotOpenDatabase | ApiException | PersistenceException unreadable) {
      return List
          .of(Finding.fault("database", CannotOpenDatabase.why(unreadable) + ". Check that the database is running and that --db or AGWP_DB is "
              + "correct."));
    }
  }

  /** Who holds rows is watched: for a row nobody is seen to wait for long (ADR-0067), and when a transaction of another role began is not told. */
  private static List<String> blockers(Database database) {
    List<String> holders = new ArrayList<>(database.read(tx -> tx.mapper(DatabaseMapper.class).holdersOfRows()));
    long untilNanos = System.nanoTime() + HELD_MAX.toNanos();
    while (!holders.isEmpty() && System.nanoTime() - untilNanos < 0) {
      LockSupport.parkNanos(LOOK_AGAIN.toNanos());
      holders.retainAll(database.read(tx -> tx.mapper(DatabaseMapper.class).holdersOfRows()));
    }
    return database.read(tx -> tx.mapper(DatabaseMapper.class).blockers(holders.toArray(String[]::new)));
  }

  private static Optional<Finding> inTheWay(Database database) {
    // Those that are still open once the holders have been watched are old.
    String[] untimed = database.read(tx -> tx.mapper(CommitMapper.class).untimed());
    List<String> blockers = blockers(database);
    return blockers.isEmpty() ? Optional.empty() : Optional.of(commitsOrLocks(database, blockers, untimed));
  }

  private static Finding commitsOrLocks(Database database, List<String> blockers, String[] untimed) {
    // What a session waits for is told to its own role alone.
    String caution = blockers.stream().noneMatch(blocker -> blocker.endsWith("(agwp-server)")) ? ""
        : " Before you terminate a server's session, rerun doctor with the servers' role: the session may be waiting for a standby.";
    return database.read(tx -> tx.mapper(CommitMapper.class).awaited(HANGS_AFTER.toMillis(), untimed))
        .map(awaited -> Finding.fault("commits", awaited.fault() + ". Do not terminate any session: see \"Hanging commits\" in troubleshooting.md."))
        .orElse(Finding.fault("locks", "requests are blocked by session " + DisplayText.printable(String.join(", ", blockers))
            + ". End its transaction or use pg_terminate_backend; session 0 is a prepared transaction in pg_prepared_xacts." + caution));
  }

  private static Finding schema(Database database) {
    if (!database.isCurrent()) {
      return Finding.warning("schema",
          "does not match this release. A server migrates an older schema at start-up. A newer schema needs the release that migrated it.");
    }
    List<String> damage = Damage.ofSchema(database);
    return damage.isEmpty() ? Finding.ok("schema", "matches this release") : Finding.fault("schema", String.join("; ", damage) + ". " + WHEN_DAMAGED);
  }

  private static Finding file(Database database, long mebibytes) {
    if (mebibytes > CHECKED_MIB_MAX) {
      return Finding.ok("file", "too large to check here; run pragma quick_check in sqlite3");
    }
    return Damage.ofFile(database).map(found -> Finding.fault("file", "corrupt: " + DisplayText.printable(found) + ". " + WHEN_DAMAGED))
        .orElse(Finding.ok("file", "no corruption found"));
  }

  /** What a move of the database, or a clock that was wrong, has left. */
  private static Optional<Finding> rows(Database database) {
    try {
      if (database.kind() == DatabaseKind.POSTGRESQL && database.read(tx -> tx.mapper(DatabaseMapper.class).sequencesBehind()) > 0) {
        return Optional.of(Finding.fault("rows", "a sequence is behind its table, as after logical replication, so enqueues will fail. "
            + "Stop the servers and run agwp-server restored."));
      }
      int ahead = database.read(tx -> tx.mapper(DatabaseMapper.class).writtenAhead(AHEAD_MAX.toMillis(), NEWEST_JOBS));
      return ahead == 0 ? Optional.empty()
          : Optional.of(Finding.fault("rows", ahead + " jobs or schedules were written with a future timestamp and are delayed until then. See "
              + "\"Database clock was ahead\" in troubleshooting.md."));
    } catch (ApiException | PersistenceException unread) {
      // All other checks need no right to a table.
      return Optional.of(Finding.ok("rows", "not checked: " + CannotOpenDatabase.why(unread)));
    }
  }

  private static Finding room(Database database, long mebibytes) {
    String size = "the database uses " + mebibytes + " MiB";
    try {
      database.checkRoom(Deadline.NONE);
      return Finding.ok("disk", size);
    } catch (ApiException full) {
      return Finding.fault("disk", full.getMessage() + "; " + size);
    }
  }

  private static Finding deadRows(List<SizeRow> tables) {
    String many = tables.stream().filter(table -> table.deadRows() != null && table.deadRows() > DEAD_ROWS_MAX)
        .map(table -> table.name() + " " + table.deadRows()).collect(Collectors.joining(", "));
    return many.isEmpty() ? Finding.ok("dead rows", "no table has over a million dead rows")
        : Finding.warning("dead rows", "autovacuum is falling behind: " + many + ". Run vacuum analyze on these tables.");
  }

  /** @param free null where connections are not limited */
  private static Finding pool(Integer free, int ofAServer) {
    return free == null || free >= ofAServer ? Finding.ok("pool", "enough free connections for another server")
        : Finding.warning("pool", Math.max(free, 0) + " connections are free besides those of this command, and a server needs " + ofAServer
            + ". Raise max_connections or the connection limit of the database or role, or close idle sessions (see pg_stat_activity).");
  }

  /** @param oldestSeconds null where there is none */
  private static Finding transactions(Double oldestSeconds) {
    Duration oldest = Duration.ofSeconds(oldestSeconds == null ? 0 : oldestSeconds.longValue());
    return oldest.compareTo(TRANSACTION_MAX) < 0 ? Finding.ok("transactions", "no transaction has been open for over 10 minutes")
        : Finding.warning("transactions",
            "a transaction has been open for " + DisplayText.length(oldest)
                + ", so the space of deleted rows cannot be reused. To find and end it, see "
                + "\"AgwpOldTransaction\" in troubleshooting.md.");
  }
}

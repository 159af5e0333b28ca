package dev.agwp.server.remote.direct;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.cli.DatabaseOption;
import dev.agwp.server.cli.Table;
import dev.agwp.server.operations.Damage;
import dev.agwp.server.operations.DatabaseMapper;
import dev.agwp.server.operations.SetUp;
import dev.agwp.server.operations.SizeRow;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.remote.Finding;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.DatabaseKind;
import dev.agwp.server.storage.postgresql.CommitMapper;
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
  private static final String WHEN_DAMAGED = "See \"When the database is damaged\" in recovery.md.";

  private DatabaseChecks() {}

  static List<JsonNode> run(DatabaseOption option) {
    try (Database database = option.openToRead()) {
      Optional<JsonNode> inTheWay = database.kind() == DatabaseKind.POSTGRESQL ? inTheWay(database) : Optional.empty();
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
          database.kind() == DatabaseKind.SQLITE ? Stream.of(file(database, mebibytes)) : Stream.<JsonNode>empty(),
          SetUp.warnings(database).stream().map(warning -> Finding.warning("set-up", warning)),
          database.isCurrent() ? rows(database).stream() : Stream.<JsonNode>empty()).flatMap(findings -> findings).toList();
    } catch (CannotOpenDatabase | ApiException | PersistenceException unreadable) {
      return List.of(Finding.fault("database", DatabaseOption.why(unreadable) + ". Is it started, and --db or AGWP_DB its URL?"));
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

  private static Optional<JsonNode> inTheWay(Database database) {
    // Those that are still open once the holders have been watched are old.
    String[] untimed = database.read(tx -> tx.mapper(CommitMapper.class).untimed());
    List<String> blockers = blockers(database);
    return blockers.isEmpty() ? Optional.empty() : Optional.of(commitsOrLocks(database, blockers, untimed));
  }

  private static JsonNode commitsOrLocks(Database database, List<String> blockers, String[] untimed) {
    // What a session waits for is told to its own role alone.
    String caution = blockers.stream().noneMatch(blocker -> blocker.endsWith("(agwp-server)")) ? ""
        : " But end none of a server before you have run this as the role of the servers: it may wait for a standby.";
    return database.read(tx -> tx.mapper(CommitMapper.class).awaited(HANGS_AFTER.toMillis(), untimed))
        .map(awaited -> Finding.fault("commits", awaited.fault() + ". End no session: see \"When commits hang\" in recovery.md."))
        .orElse(Finding.fault("locks", "calls must wait for the session " + Table.printable(String.join(", ", blockers))
            + ". End its transaction, or it by pg_terminate_backend; 0 is one of pg_prepared_xacts." + caution));
  }

  private static JsonNode schema(Database database) {
    if (!database.isCurrent()) {
      return Finding.warning("schema",
          "is not that of this release. A server brings an older one up to date as it starts, and works on a newer one.");
    }
    String missing = Damage.missing(database).entrySet().stream().map(each -> each.getKey() + " (" + each.getValue() + ")")
        .collect(Collectors.joining(", "));
    return missing.isEmpty() ? Finding.ok("schema", "is that of this release")
        : Finding.fault("schema", "these indexes or triggers are gone, disabled or invalid: " + missing + ". " + WHEN_DAMAGED);
  }

  private static JsonNode file(Database database, long mebibytes) {
    if (mebibytes > CHECKED_MIB_MAX) {
      return Finding.ok("file", "is not checked, since it is large; sqlite3 does it, with: pragma quick_check");
    }
    return Damage.ofFile(database).map(found -> Finding.fault("file", "is damaged: " + Table.printable(found) + ". " + WHEN_DAMAGED))
        .orElse(Finding.ok("file", "is whole"));
  }

  /** What a move of the database, or a clock that was wrong, has left. */
  private static Optional<JsonNode> rows(Database database) {
    try {
      if (database.kind() == DatabaseKind.POSTGRESQL && database.read(tx -> tx.mapper(DatabaseMapper.class).sequencesBehind()) > 0) {
        return Optional.of(Finding.fault("rows", "a sequence is behind its table, as after logical replication, so enqueues will fail. "
            + "Stop the servers and run agwp-server restored."));
      }
      int ahead = database.read(tx -> tx.mapper(DatabaseMapper.class).writtenAhead(AHEAD_MAX.toMillis(), NEWEST_JOBS));
      return ahead == 0 ? Optional.empty()
          : Optional.of(Finding.fault("rows", ahead + " jobs or schedules were written at a time that is still to come, and wait for it. "
              + "See \"When the clock was ahead\" in recovery.md."));
    } catch (ApiException | PersistenceException unread) {
      // All other checks need no right to a table.
      return Optional.of(Finding.ok("rows", "are not checked: " + DatabaseOption.why(unread)));
    }
  }

  private static JsonNode room(Database database, long mebibytes) {
    String size = "the database takes " + mebibytes + " MiB";
    try {
      database.checkRoom();
      return Finding.ok("disk", size);
    } catch (ApiException full) {
      return Finding.fault("disk", full.getMessage() + "; " + size);
    }
  }

  private static JsonNode deadRows(List<SizeRow> tables) {
    String many = tables.stream().filter(table -> table.deadRows() != null && table.deadRows() > DEAD_ROWS_MAX)
        .map(table -> table.name() + " " + table.deadRows()).collect(Collectors.joining(", "));
    return many.isEmpty() ? Finding.ok("dead rows", "are few")
        : Finding.warning("dead rows", "autovacuum does not keep up: " + many + ". Run vacuum analyze on these tables.");
  }

  /** @param free null where connections are not limited */
  private static JsonNode pool(Integer free, int ofAServer) {
    return free == null || free >= ofAServer ? Finding.ok("pool", "there are connections for one more server")
        : Finding.warning("pool", Math.max(free, 0) + " connections are free beside those of this command, and a server takes " + ofAServer
            + ". Raise max_connections or the connection limit of the database or the role, or end what pg_stat_activity shows idle.");
  }

  /** @param oldestSeconds null where there is none */
  private static JsonNode transactions(Double oldestSeconds) {
    Duration oldest = Duration.ofSeconds(oldestSeconds == null ? 0 : oldestSeconds.longValue());
    return oldest.compareTo(TRANSACTION_MAX) < 0 ? Finding.ok("transactions", "none is open for long")
        : Finding.warning("transactions",
            "one is open for " + Table.length(oldest) + ", and what was deleted since is not free. End it: "
                + "\"AgwpOldTransaction\" in alerts.md says how to find it.");
  }
}

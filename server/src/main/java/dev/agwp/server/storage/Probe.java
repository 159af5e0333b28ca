package dev.agwp.server.storage;

import dev.agwp.server.background.Background;
import dev.agwp.server.problem.ApiException;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.ibatis.exceptions.PersistenceException;

/**
 * Tells within a second whether the database answers. It is asked on a connection of its own: those of calls may all be busy, or wait for a database
 * that has frozen.
 */
public final class Probe implements AutoCloseable {
  /** The rest of the second is for the way there and back, on a machine that is busy. */
  private static final long WITHIN_MS = 700;
  private static final long KNOWN_FOR_MS = 1_000;

  private final ExecutorService thread = Background.started(1, "agwp-probe");
  private final PooledDatabase database;
  private final Function<Transaction, ?> question;
  private final ProbeSession session;
  private CompletableFuture<String> asked;
  private long askedNanos;

  Probe(PooledDatabase database, Function<Transaction, ?> question) {
    this.database = database;
    this.question = question;
    session = new ProbeSession(database);
  }

  /** Why the database cannot be worked with; null when it can. */
  public String fault() {
    CompletableFuture<String> answer;
    long leftMs;
    synchronized (this) {
      long agoMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos);
      if (asked == null || asked.isDone() && agoMs > KNOWN_FOR_MS) {
        asked = CompletableFuture.supplyAsync(this::ask, thread);
        askedNanos = System.nanoTime();
        agoMs = 0;
      }
      answer = asked;
      leftMs = Math.max(0, WITHIN_MS - agoMs);
    }
    try {
      return answer.get(leftMs, TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      return "the database does not respond";
    } catch (ExecutionException | InterruptedException failed) {
      return "the database could not be checked";
    }
  }

  private String ask() {
    try {
      session.run(question);
      return database.isWriterStuck() ? "a write to the database is stuck" : null;
    } catch (SQLException notConnected) {
      database.warnOfNoConnection(notConnected);
      if (DatabaseKind.hasNoConnectionLeft(notConnected)) {
        return unlessConnected("the database has no connection left for this server");
      }
      return DatabaseKind.refusesLogin(notConnected) ? unlessConnected("the database rejects the login of this server")
          : "the database cannot be reached";
    } catch (ApiException replaced) {
      return replaced.getMessage();
    } catch (PersistenceException failed) {
      boolean unavailable = database.kind().isUnavailable(DatabaseKind.sqlCause(failed));
      return unavailable ? "the database does not respond" : "the database lacks tables or privileges that this server needs";
    }
  }

  /** The database has answered, and calls go on with the connections that there are. Else all replicas would be taken out at once. */
  private String unlessConnected(String fault) {
    return database.isConnected() ? null : fault;
  }

  @Override
  public synchronized void close() {
    if (!thread.isShutdown()) {
      thread.execute(session::close);
      thread.shutdown();
    }
  }
}

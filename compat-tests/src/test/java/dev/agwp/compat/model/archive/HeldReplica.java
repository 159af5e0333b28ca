package dev.agwp.compat.model.archive;

import dev.agwp.compat.model.Spy;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.retention.EndedJobs;
import dev.agwp.server.retention.OldRecords;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.Database;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The retention of a server, in a {@link BackstageHost}, whose turn stands still wherever one of {@code Archive.tla} does. Each of its statements
 * goes to the database as it is: they are only watched.
 */
public final class HeldReplica {
  static final long KEPT_MS = 3_600_000;

  private static final String IDLE = "idle";
  private static final int STEP_SECONDS_MAX = 60;
  /** How far a turn has come, by the statement with which its next transaction begins. */
  private static final Map<String, String> BEFORE = Map.of(
      "RetentionMapper.ended", "begun", "RetentionMapper.leases", "begun", "RetentionMapper.integrations", "begun",
      "JobMapper.findAll", "found", "LeaseMapper.find", "found", "IntegrationMapper.find", "found",
      "RetentionMapper.remove", "kept", "LeaseMapper.lock", "kept");

  private final Database database;
  private final Set<String> passed = new HashSet<>();
  private volatile CompletableFuture<String> stands = CompletableFuture.completedFuture(IDLE);
  private volatile CompletableFuture<Void> goes;

  public HeldReplica(String url) throws ReflectiveOperationException {
    database = AgwpDatabase.open(url);
    Spy.onSessions(database, (open, arguments, real) -> watched(real.call(), (Connection) arguments[0]));
  }

  /** @param kind {@code JOB}, {@code LEASE} or {@code INTEGRATION}: all else is kept for ever */
  public String begin(String kind, Path folder) throws ReflectiveOperationException, IOException {
    Map<String, Duration> kept = Map.of(kind, Duration.ofMillis(KEPT_MS));
    Retention retention = new Retention(null, kept.get("JOB"), null, null, kept.get("LEASE"), kept.get("INTEGRATION"), null, folder);
    Archive archive = Archive.in(folder);
    Object remover = kind.equals("JOB") ? EndedJobs.class.getConstructors()[0].newInstance(database, retention, archive, counter())
        : new OldRecords(database, retention, archive);
    Method work = remover.getClass().getDeclaredMethod("runOnce", boolean.class);
    work.setAccessible(true);
    passed.clear();
    return after(new Thread(() -> {
      try {
        work.invoke(remover, false);
        stands.complete(IDLE);
      } catch (ReflectiveOperationException failed) {
        stands.complete(failed.getCause() instanceof CancellationException ? IDLE : String.valueOf(failed.getCause()).replace('\n', ' '));
      }
    })::start);
  }

  private static Object counter() throws ReflectiveOperationException {
    return Class.forName("io.micrometer.core.instrument.Metrics").getMethod("counter", String.class, String[].class)
        .invoke(null, "removed", new String[0]);
  }

  public String goOn() {
    return after(() -> goes.complete(null));
  }

  /** Its thread dies where it stands. */
  public String giveUp() {
    return IDLE.equals(stands.getNow(null)) ? IDLE : after(() -> goes.cancel(false));
  }

  public String close() {
    String at = giveUp();
    database.close();
    return at;
  }

  /** Where it stands next. */
  private String after(Runnable push) {
    stands = new CompletableFuture<>();
    push.run();
    return stands.orTimeout(STEP_SECONDS_MAX, TimeUnit.SECONDS).join();
  }

  private void stand(String at) {
    CompletableFuture<Void> next = new CompletableFuture<>();
    goes = next;
    stands.complete(at);
    next.join();
  }

  /** The session of one transaction. */
  private Object watched(Object session, Connection connection) {
    AtomicReference<String> first = new AtomicReference<>();
    return Spy.proxy(session.getClass().getInterfaces()[0], session, (method, arguments, real) -> {
      Object answer = real.call();
      if (method.equals("close") && first.get() != null && "found".equals(BEFORE.get(first.get())) && !goes.isCancelled()) {
        stand("written");
      }
      return !method.equals("getMapper") ? answer : Spy.proxy((Class<?>) arguments[0], answer, (statement, values, sent) -> {
        String name = ((Class<?>) arguments[0]).getSimpleName() + "." + statement;
        if (first.compareAndSet(null, name) && BEFORE.containsKey(name) && passed.add(name)) {
          // It has done nothing yet, but on SQLite it would keep all other writers out.
          connection.setAutoCommit(true);
          try {
            stand(BEFORE.get(name));
          } finally {
            connection.setAutoCommit(false);
          }
        }
        return sent.call();
      });
    });
  }
}

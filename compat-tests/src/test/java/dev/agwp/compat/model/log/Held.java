package dev.agwp.compat.model.log;

import dev.agwp.compat.model.Spy;
import dev.agwp.compat.model.Spy.Around;
import dev.agwp.server.storage.Database;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Work of the server in a thread of its own, which stands still before statements of its mappers, by their names, and before a commit. */
final class Held {
  static final String END = "end";
  static final String COMMIT = "commit";
  /** The transaction has ended, and its connection is given back. */
  static final String CLOSED = "closed";
  private static final int WAIT_SECONDS_MAX = 60;
  private static final ThreadLocal<Held> OF_THREAD = new ThreadLocal<>();

  private final BlockingQueue<String> reached = new LinkedBlockingQueue<>();
  private final BlockingQueue<Set<String>> orders = new LinkedBlockingQueue<>();
  private volatile Around around = (name, arguments, real) -> real.call();
  private volatile boolean dead;
  private volatile Object outcome;
  private Set<String> stops;
  private String at = "start";

  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  /** It begins with the first {@link #runTo}. */
  Held(Callable<Object> work) {
    Thread thread = new Thread(() -> {
      OF_THREAD.set(this);
      try {
        awaitOrder();
        outcome = work.call();
      } catch (Exception | Error failed) {
        outcome = failed;
      }
      reached.add(END);
    }, "held");
    thread.setDaemon(true);
    thread.start();
  }

  /** For its statements from now on, the one before which it stands too. */
  Held with(Around statements) {
    around = statements;
    return this;
  }

  /** Lets it go on to the first of these, or to its end. @return which it was */
  String runTo(String... next) throws InterruptedException {
    if (!at.equals(END)) {
      orders.add(Set.of(next));
      at = Objects.requireNonNull(reached.poll(WAIT_SECONDS_MAX, TimeUnit.SECONDS), "it does not go on from " + at);
    }
    return at;
  }

  /** Lets it go on to its end. @return what it has returned or thrown */
  Object finish() throws InterruptedException {
    runTo();
    return outcome;
  }

  /** Where it stands. The database undoes what it has not committed. */
  void kill() throws InterruptedException {
    dead = true;
    runTo();
  }

  private void pass(String point) throws InterruptedException {
    if (!dead && stops.contains(point)) {
      reached.add(point);
      awaitOrder();
    }
  }

  private void awaitOrder() throws InterruptedException {
    stops = orders.take();
    if (dead) {
      throw new Killed();
    }
  }

  /** Has the sessions of a database pass by here. Those of other threads stay as they are. */
  static void watch(Database database) throws ReflectiveOperationException {
    Spy.onSessions(database, (name, arguments, real) -> {
      Held held = OF_THREAD.get();
      if (held == null) {
        return real.call();
      }
      arguments[0] = held.connection((Connection) arguments[0]);
      return held.session(real.call());
    });
  }

  private Object connection(Connection connection) {
    return Spy.proxy(Connection.class, connection, (name, arguments, real) -> {
      if (name.equals("prepareStatement") && stops.contains(COMMIT)) {
        // The server sends its last statement and the commit at once; others see the moment between them all the same.
        arguments[0] = ((String) arguments[0]).replace("; commit", "");
      }
      if (name.equals(COMMIT)) {
        // However slow this machine is, only a behaviour breaks a transaction off.
        neverIdle(connection, COMMIT);
        pass(COMMIT);
      }
      return real.call();
    });
  }

  private void neverIdle(Connection connection, String point) throws Exception {
    if (stops.contains(point)) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("set local idle_in_transaction_session_timeout = 0");
      }
    }
  }

  private Object session(Object session) throws Exception {
    Connection connection = (Connection) Spy.call(session, "getConnection");
    return Spy.proxy(session.getClass().getInterfaces()[0], session, (name, arguments, real) -> {
      Object answer = real.call();
      if (name.equals("close")) {
        pass(CLOSED);
      }
      return !name.equals("getMapper") ? answer : Spy.proxy((Class<?>) arguments[0], answer, (statement, values, sent) -> {
        neverIdle(connection, statement);
        pass(statement);
        return around.call(statement, values, sent);
      });
    });
  }
}

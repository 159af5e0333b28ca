package dev.agwp.server.storage;

import dev.agwp.server.background.Background;
import dev.agwp.server.storage.postgresql.ReplicaMapper;
import dev.agwp.server.storage.postgresql.ReplicaMapper.Signal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.apache.ibatis.exceptions.PersistenceException;
import org.apache.ibatis.session.SqlSession;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Carries names of queues and repos between replicas by LISTEN and NOTIFY. One thread sends, outside of every caller's transaction and
 * all names that gathered meanwhile in one statement: a NOTIFY takes a lock of the whole PostgreSQL cluster until its commit.
 */
public final class ReplicaSignals implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaSignals.class);
  private static final long RECONNECT_MS = 1_000;
  private static final int LISTEN_MS = 500;
  /** Who only listens would not notice for hours that the network has dropped its connection. */
  private static final long SUBSCRIBE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long STOP_WITHIN_MS = 2_000;

  private final PooledDatabase database;
  private final List<Channel> channels;
  private final Runnable missed;
  private final Object monitor = new Object();
  private final Set<Signal> outgoing = new LinkedHashSet<>();
  private final Thread sender = Background.loop("agwp-replica-sender", this::send);
  private final Thread listener = Background.loop("agwp-replica-listener", this::listen);
  private boolean stopping;
  /** The connection that sent last: what comes from it is known here. */
  private volatile int senderPid;
  /** The connection that listens; null while there is none. */
  private Connection listening;

  /**
   * What names are told on.
   *
   * @param name as PostgreSQL knows it
   * @param listen the statement that makes a session hear it
   * @param received told the names that come
   */
  public record Channel(String name, ToIntFunction<SqlSession> listen, Consumer<String> received) {}

  /**
   * @param missed called after a new connection: what was sent before it is not known
   */
  public ReplicaSignals(Database database, List<Channel> channels, Runnable missed) {
    this.database = (PooledDatabase) database;
    this.channels = channels;
    this.missed = missed;
  }

  public void start() {
    sender.start();
    listener.start();
  }

  public void tell(String channel, String name) {
    synchronized (monitor) {
      outgoing.add(new Signal(channel, name));
      monitor.notifyAll();
    }
  }

  private void send() {
    for (List<Signal> signals = next(); !signals.isEmpty(); signals = next()) {
      try (SqlSession session = database.openSession()) {
        senderPid = session.getMapper(ReplicaMapper.class).notify(signals).get(0);
      } catch (PersistenceException lost) {
        // Replicas look for themselves once a second; a signal only makes them faster.
        LOG.warn("could not signal {} to the replicas: {}", signals, lost.getMessage());
      }
    }
  }

  private List<Signal> next() {
    synchronized (monitor) {
      while (outgoing.isEmpty() && !stopping) {
        await(RECONNECT_MS);
      }
      List<Signal> signals = stopping ? List.of() : List.copyOf(outgoing);
      outgoing.clear();
      return signals;
    }
  }

  private void listen() {
    boolean wasListening = true;
    while (running()) {
      int generation = database.poolGeneration();
      try (SqlSession session = database.openSession()) {
        subscribe(session);
        try {
          begin(session.getConnection());
          wasListening = true;
          hear(session, generation);
        } finally {
          begin(null);
          database.evict(session);
        }
      } catch (SQLException | PersistenceException lost) {
        if (running()) {
          LOG.atLevel(wasListening ? Level.WARN : Level.DEBUG).log("lost the connection for replica signals, reconnecting: {}", lost.getMessage());
          wasListening = false;
          pause();
        }
      }
    }
  }

  private void begin(Connection connection) {
    synchronized (monitor) {
      listening = connection;
    }
  }

  private void subscribe(SqlSession session) {
    channels.forEach(channel -> channel.listen().applyAsInt(session));
  }

  private void hear(SqlSession session, int generation) throws SQLException {
    PGConnection connection = session.getConnection().unwrap(PGConnection.class);
    missed.run();
    long subscribedNanos = System.nanoTime();
    while (running() && generation == database.poolGeneration()) {
      if (System.nanoTime() - subscribedNanos > SUBSCRIBE_EVERY_NANOS) {
        subscribe(session);
        subscribedNanos = System.nanoTime();
      }
      PGNotification[] notifications = connection.getNotifications(LISTEN_MS);
      for (PGNotification notification : notifications == null ? new PGNotification[0] : notifications) {
        // Those who wait here were told when it was sent, and another try of theirs would find nothing.
        if (notification.getPID() != senderPid) {
          channels.stream().filter(channel -> channel.name().equals(notification.getName()))
              .forEach(channel -> channel.received().accept(notification.getParameter()));
        }
      }
    }
  }

  private void pause() {
    long began = System.nanoTime();
    synchronized (monitor) {
      // What is told meanwhile wakes this up too.
      for (long left = RECONNECT_MS; left > 0 && !stopping;) {
        await(left);
        left = RECONNECT_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
      }
    }
  }

  // Called with the monitor held; an interrupt means stop.
  private void await(long ms) {
    try {
      TimeUnit.MILLISECONDS.timedWait(monitor, ms);
    } catch (InterruptedException interrupted) {
      stopping = true;
    }
  }

  private boolean running() {
    synchronized (monitor) {
      return !stopping;
    }
  }

  @Override
  public void close() {
    synchronized (monitor) {
      stopping = true;
      monitor.notifyAll();
      endListening();
    }
    try {
      sender.join(STOP_WITHIN_MS);
      listener.join(STOP_WITHIN_MS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  // Called with the monitor held. Whoever listens waits for its connection, and for nothing else.
  private void endListening() {
    try {
      if (listening != null) {
        listening.abort(Runnable::run);
      }
    } catch (SQLException gone) {
      LOG.debug("the listening connection was already closed: {}", gone.getMessage());
    }
  }
}

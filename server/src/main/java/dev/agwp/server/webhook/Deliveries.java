package dev.agwp.server.webhook;

import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.event.EventWindow;
import dev.agwp.server.message.AuditEvent;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.DatabaseWork;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends events to webhooks. A server takes a turn at one as a worker claims a job: for a time, and with a token (ADR-0051). */
public final class Deliveries extends DatabaseWork {
  private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);
  private static final long LOOK_EVERY_MS = 500;
  private static final int AT_ONCE = 100;
  /** A turn lasts this much longer than the timeout, so that it covers {@link #SENDING} and the wait for the last response. */
  private static final Duration TURN_MARGIN = Duration.ofSeconds(20);
  private static final Duration SENDING = Duration.ofSeconds(5);
  private static final Duration ENDING = Duration.ofSeconds(1);
  /** What a turn holds while it waits for its receiver. */
  private static final int EVENTS_MAX = 50;
  /** Each has a connection to the database meanwhile, and many that are far behind would leave none for calls. */
  private static final int READING_MAX = 2;
  private static final int GONE = 410;
  private static final int WAIT_SECONDS_MAX = 3_600;

  private final Database database;
  private final Duration turnLength;
  private final Sender sender;
  private final Counter delivered;
  private final Counter failed;
  private final Semaphore free = new Semaphore(AT_ONCE);
  private final Semaphore reading = new Semaphore(READING_MAX, true);
  private final ExecutorService threads = Executors.newCachedThreadPool(task -> new Thread(task, "agwp-webhook"));
  /** What fails from then on is not the fault of its receiver. */
  private volatile boolean brokenOff;

  /** Without destinations it does nothing, and leaves webhooks to the replicas that have some. */
  public Deliveries(Database database, Destinations destinations, MeterRegistry metrics) {
    super("agwp-webhooks", LOOK_EVERY_MS, "deliver webhook events");
    this.database = database;
    turnLength = turnLength(destinations);
    sender = destinations.areNone() ? null : new Sender(destinations, AT_ONCE);
    delivered = counter(metrics, "delivered");
    failed = counter(metrics, "failed");
  }

  /** Returns the time after which another server takes over a webhook. */
  static Duration turnLength(Destinations destinations) {
    return destinations.timeout().plus(TURN_MARGIN);
  }

  private static Counter counter(MeterRegistry metrics, String outcome) {
    return Counter.builder("agwp.webhook.deliveries").description("Events sent to webhooks").tag("outcome", outcome).register(metrics);
  }

  @Override
  public void start() {
    if (sender != null) {
      super.start();
    }
  }

  @Override
  protected void work(boolean last) {
    while (!isStopping() && hasRoomSoon()) {
      String turn = UUID.randomUUID().toString();
      List<WebhookRow> due = database.inTransaction(tx -> WebhookMapper.of(tx).takeTurns(turn, turnLength.toMillis(), free.availablePermits()));
      if (due.isEmpty()) {
        return;
      }
      SharedReading read = due.size() == 1 ? SharedReading.NONE : readFor(due, turn);
      for (WebhookRow webhook : due.stream().filter(each -> !read.passes(each)).toList()) {
        EventWindow first = read.wanted().get(webhook);
        free.acquireUninterruptibly();
        begin(() -> turn(webhook, first));
      }
    }
  }

  private boolean hasRoomSoon() {
    boolean room = acquires(free, TimeUnit.MILLISECONDS.toNanos(LOOK_EVERY_MS));
    if (room) {
      free.release();
    }
    return room;
  }

  /** The turns of those that it passes end here, all in one statement. */
  private SharedReading readFor(List<WebhookRow> due, String turn) {
    try {
      SharedReading read = database.read(tx -> SharedReading.of(tx, due, EVENTS_MAX));
      String[] passed = due.stream().filter(read::passes).map(WebhookRow::name).toArray(String[]::new);
      if (passed.length > 0) {
        // At the end of the log they rest: on a busy server they would be due again at once, for ever.
        long restMs = read.isAtEnd() ? LOOK_EVERY_MS : 0;
        database.inTransaction(tx -> WebhookMapper.of(tx).passOver(passed, turn, read.lastSeq(), restMs));
      }
      return read;
    } catch (ApiException | PersistenceException databaseFailed) {
      failure.log(databaseFailed);
      return SharedReading.NONE;
    }
  }

  private void begin(Runnable turn) {
    try {
      threads.execute(turn);
    } catch (OutOfMemoryError noThread) {
      // Only its end frees its place.
      turn.run();
    }
  }

  /** @param first what was read for it already; null for nothing */
  private void turn(WebhookRow webhook, EventWindow first) {
    try {
      Failure failure = sendForAWhile(webhook, first);
      if (failure == null || brokenOff || !endsWith(failure, webhook)) {
        database.inTransaction(tx -> WebhookMapper.of(tx).endTurn(webhook));
      }
    } catch (ApiException | PersistenceException databaseFailed) {
      failure.log(databaseFailed);
    } finally {
      free.release();
    }
  }

  /** False when the turn is lost, or the webhook was changed meanwhile. */
  private boolean endsWith(Failure failure, WebhookRow webhook) {
    failed.increment();
    LOG.info("webhook {}: {}{}", webhook.name(), failure.why(), failure.gone() ? "; the webhook is now paused" : "");
    return database.inTransaction(tx -> WebhookMapper.of(tx).fail(webhook, failure.why(), failure.gone(), failure.waitMs())) == 1;
  }

  /** @param gone whether the receiver wants no more */
  private record Failure(String why, boolean gone, int waitMs) {
    Failure {
      // A part of it may be the receiver's words.
      why = "%.500s".formatted(why).replaceAll("[\\p{Cc}\\p{Cf}]", " ");
    }
  }

  /** Null when nothing failed. */
  private Failure sendForAWhile(WebhookRow webhook, EventWindow first) {
    long end = System.nanoTime() + SENDING.toNanos();
    try {
      // 0 stands for the oldest that is kept. Which that is now is noted, or a later cut would take events unseen.
      long seq = webhook.afterSeq() > 0 ? webhook.afterSeq() : database.read(tx -> AuditMapper.of(tx).cut()).seq();
      if (seq > webhook.afterSeq() && !goesOn(webhook, seq, end)) {
        return null;
      }
      for (EventWindow window = first == null ? after(webhook, seq, end) : first; window.lastSeq() > seq; window = after(webhook, seq, end)) {
        for (AuditEvent event : window.events()) {
          Long nowMs = database.read(tx -> WebhookMapper.of(tx).nowInTurn(webhook));
          if (nowMs == null) {
            return null;
          }
          Failure failure = send(webhook, event, nowMs);
          if (failure != null || !goesOn(webhook, event.getSeq(), end)) {
            return failure;
          }
        }
        seq = window.lastSeq();
        if (!goesOn(webhook, seq, end)) {
          break;
        }
      }
      return null;
    } catch (ApiException refused) {
      // That the database is away, or busy, is not the fault of the receiver.
      return refused.code() == ErrorCode.UNAVAILABLE ? null : new Failure(refused.getMessage(), false, 0);
    }
  }

  /** An empty one where others read until its turn is over. */
  private EventWindow after(WebhookRow webhook, long seq, long endNanos) {
    EventWindow none = new EventWindow(List.of(), seq);
    if (!acquires(reading, endNanos - System.nanoTime())) {
      return none;
    }
    try {
      return database.read(tx -> none.andWanted(EventWindow.read(tx, seq), webhook.filter(), EVENTS_MAX));
    } finally {
      reading.release();
    }
  }

  private static boolean acquires(Semaphore places, long withinNanos) {
    try {
      return places.tryAcquire(withinNanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private Failure send(WebhookRow webhook, AuditEvent event, long nowMs) {
    try {
      Sender.Answer answer = sender.send(webhook, event, nowMs);
      if (Response.Status.Family.familyOf(answer.status()) != Response.Status.Family.SUCCESSFUL) {
        return new Failure("event " + event.getSeq() + " failed with HTTP status " + answer.status(), answer.status() == GONE,
            (int) Math.min(answer.retryAfterSeconds(), WAIT_SECONDS_MAX) * 1000);
      }
      delivered.increment();
      return null;
    } catch (IOException noAnswer) {
      return new Failure("event " + event.getSeq() + " was not delivered: " + noAnswer.getMessage(), false, 0);
    }
  }

  /** Notes how far it came; false when the turn is lost or over. */
  private boolean goesOn(WebhookRow webhook, long afterSeq, long endNanos) {
    return database.inTransaction(tx -> WebhookMapper.of(tx).moveOn(webhook, afterSeq)) == 1 && System.nanoTime() - endNanos < 0
        && !isStopping();
  }

  @Override
  public void close() {
    super.close();
    threads.shutdown();
    awaitTurns(SENDING);
    if (sender != null) {
      brokenOff = true;
      sender.close();
      // A turn that finds the database closed would keep the next server waiting until its time is over.
      awaitTurns(ENDING);
    }
  }

  private void awaitTurns(Duration most) {
    try {
      threads.awaitTermination(most.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

package dev.agwp.server.event;

import static dev.agwp.server.problem.ErrorCode.RESOURCE_EXHAUSTED;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.message.AuditEvent;
import dev.agwp.server.message.WatchEventsResponse;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.Waiter;
import dev.agwp.server.waiting.Waiters;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls and streams that wait for events. The log is read once for all that have come equally far: when this server has sealed, and each second. */
public final class EventWaiters implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventWaiters.class);
  private static final int WAITERS_MAX = 1_000;
  /** Of the places far behind so many of the nearest are read for, and as many of the longest waiting; then those at the log's end again. */
  private static final int FAR_AT_ONCE = 2;
  private static final String THE_LOG = "log";

  private final Database database;
  private final Waiters<Next> waiters = Waiters.onThreads(1, 1, "agwp-event-waiters", log -> tellAll(), this::wake);

  /**
   * Who waits.
   *
   * @param gone whether it has left, or its credential has lapsed
   * @param behind whether it has not yet taken what it was sent
   * @param lookedNanos when the log was last read for it; a stream keeps its place in the line through its heartbeats
   */
  record Reader(EventFilter filter, int waitSeconds, BooleanSupplier gone, BooleanSupplier behind, AtomicLong lookedNanos) {
    Reader(EventFilter filter, int waitSeconds, BooleanSupplier gone, BooleanSupplier behind) {
      this(filter, waitSeconds, gone, behind, new AtomicLong(System.nanoTime()));
    }
  }

  private static final class Next extends Waiter<WatchEventsResponse> {
    private final Reader reader;
    private volatile long after;

    private Next(Reader reader, long after) {
      super(List.of(THE_LOG), reader.gone());
      this.reader = reader;
      this.after = after;
    }

    private void look(EventWindow window) {
      reader.lookedNanos().set(System.nanoTime());
      List<AuditEvent> events = window.wanted(reader.filter());
      if (events.isEmpty()) {
        after = window.lastSeq();
      } else {
        answer().complete(new WatchEventsResponse().events(events).lastSeq(window.lastSeq()));
      }
    }

    private void end() {
      answer().complete(new WatchEventsResponse().events(List.of()).lastSeq(after));
    }
  }

  public EventWaiters(Database database) {
    this.database = database;
  }

  boolean hasRoom() {
    return waiting() < WAITERS_MAX;
  }

  /** @throws ApiException {@code resource_exhausted} when no more may wait */
  void checkRoom() {
    if (!hasRoom()) {
      throw new ApiException(RESOURCE_EXHAUSTED,
          WAITERS_MAX + " calls are already waiting for events; try again, or ask for JSON with wait_seconds 0");
    }
  }

  /** Answered with the next events that it wants, or with none when its time is over. */
  CompletionStage<WatchEventsResponse> next(Deadline deadline, Reader reader, long after) {
    Next next = new Next(reader, after);
    waiters.add(next);
    waiters.endAfter(deadline, reader.waitSeconds(), next, Next::end);
    wake();
    if (isClosing()) {
      next.end();
    }
    return next.answer();
  }

  /** How many wait now. */
  public int waiting() {
    return waiters.waiting();
  }

  /** The log may have grown. */
  public void wake() {
    waiters.wake(THE_LOG);
  }

  boolean isClosing() {
    return waiters.isClosing();
  }

  private void tellAll() {
    waiters.all().stream().filter(Waiter::callerIsGone).forEach(Next::end);
    List<Next> ready = waiters.all().stream().filter(next -> !next.reader.behind().getAsBoolean())
        .sorted(Comparator.comparingLong(next -> next.reader.lookedNanos().get())).toList();
    orFail(ready, () -> {
      Map<Long, List<Next>> byPlace = ready.stream().collect(groupingBy(next -> next.after, LinkedHashMap::new, toList()));
      long near = database.read(tx -> AuditMapper.of(tx).head()).seq() - EventWindow.EVENTS_MAX;
      List<Long> far = byPlace.keySet().stream().filter(place -> place < near).toList();
      // The nearest: who was at the end before a large batch of jobs is soon there again.
      Stream<Long> turns = Stream.concat(far.stream().sorted(Comparator.reverseOrder()).limit(FAR_AT_ONCE), far.stream().limit(FAR_AT_ONCE));
      Stream.concat(byPlace.keySet().stream().filter(place -> place >= near), turns.distinct())
          .forEach(place -> orFail(byPlace.get(place), () -> tell(place, byPlace.get(place))));
      if (far.size() > FAR_AT_ONCE) {
        wake();
      }
    });
  }

  private void tell(long after, List<Next> all) {
    // The log may have gone back since they came, as when a standby has taken over that lacks its end.
    EventWindow window = database.read(tx -> EventWindow.read(tx, EventWindow.start(tx, after)));
    all.forEach(next -> next.look(window));
    if (window.isFull()) {
      wake();
    }
  }

  private static void orFail(List<Next> all, Runnable tell) {
    try {
      tell.run();
    } catch (ApiException | PersistenceException failed) {
      LOG.debug("could not read events: {}", failed.getMessage());
      all.forEach(next -> next.answer().completeExceptionally(failed));
    }
  }

  /** Answers every call that waits, and ends every stream. */
  @Override
  public void close() {
    waiters.close(Next::end);
  }
}

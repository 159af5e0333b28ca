package dev.agwp.cli.gate;

import dev.agwp.cli.client.CallFailed;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.WatchEventsQuery;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.model.WatchEventsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Follows the events of a gate's queues. Each queue has its own long poll, so that the events of other queues are not transferred. */
final class JobEvents implements AutoCloseable {
  /** Proxies end a request after 30 or 60 seconds. */
  private static final int WAIT_SECONDS = 20;
  /** Some changes have no event in these queues: a move to another queue, and a restore that reuses sequence numbers. */
  private static final Duration MAX_TRUST = Duration.ofSeconds(60);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
  /** A server that is shutting down ends each long poll immediately. */
  private static final Duration PAUSE_AFTER_EMPTY_RESPONSE = Duration.ofMillis(200);

  private final AgwpClient client;
  private final ExecutorService followers = Executors.newCachedThreadPool();
  /** An empty element stands for events that may have been missed. */
  private final BlockingQueue<Optional<List<AuditEvent>>> received = new LinkedBlockingQueue<>();
  private long trustedSinceNanos = System.nanoTime();

  /** Returns the end of the event log. Call this before reading the jobs, so that no change falls between the read and the events. */
  static long position(AgwpClient client, String queue) {
    return client.watchEvents(new WatchEventsQuery().queue(queue)).getLastSeq();
  }

  JobEvents(AgwpClient client, List<String> queues, long position) {
    // A retry would hide an outage, after which the database may be another one.
    this.client = client.withRetryPolicy((failure, tries, elapsed) -> Optional.empty());
    queues.forEach(queue -> followers.execute(() -> follow(queue, position)));
  }

  /** Waits for events. Returns an empty list after the timeout, and no list if the caller must read all jobs again. */
  Optional<List<AuditEvent>> await(Duration timeout) throws InterruptedException {
    List<Optional<List<AuditEvent>>> batches = new ArrayList<>();
    Optional.ofNullable(received.poll(timeout.toMillis(), TimeUnit.MILLISECONDS)).ifPresent(batches::add);
    received.drainTo(batches);
    if (batches.stream().anyMatch(Optional::isEmpty) || System.nanoTime() - trustedSinceNanos > MAX_TRUST.toNanos()) {
      trustedSinceNanos = System.nanoTime();
      return Optional.empty();
    }
    return Optional.of(batches.stream().flatMap(batch -> batch.orElseThrow().stream()).toList());
  }

  private void follow(String queue, long start) {
    OptionalLong after = OptionalLong.of(start);
    try {
      while (!followers.isShutdown()) {
        after = poll(queue, after);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the next position, or none after a failure. The caller's own read then reports the failure, or waits for the server. */
  private OptionalLong poll(String queue, OptionalLong after) throws InterruptedException {
    try {
      if (after.isEmpty()) {
        long position = position(client, queue);
        received.add(Optional.empty());
        return OptionalLong.of(position);
      }
      WatchEventsResponse response = client.watchEvents(new WatchEventsQuery().queue(queue).after(after.getAsLong()).waitSeconds(WAIT_SECONDS));
      if (response.getEvents().isEmpty()) {
        Thread.sleep(PAUSE_AFTER_EMPTY_RESPONSE.toMillis());
      } else {
        received.add(Optional.of(response.getEvents()));
      }
      return OptionalLong.of(response.getLastSeq());
    } catch (AgwpException | CallFailed failed) {
      received.add(Optional.empty());
      Thread.sleep(PAUSE_AFTER_FAILURE.toMillis());
      return OptionalLong.empty();
    }
  }

  @Override
  public void close() {
    followers.shutdownNow();
  }
}

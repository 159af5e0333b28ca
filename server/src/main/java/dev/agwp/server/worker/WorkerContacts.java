package dev.agwp.server.worker;

import dev.agwp.server.job.store.Holder;
import jakarta.annotation.Nullable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** The workers that recently contacted this replica. Requests only update memory; {@link WorkerRecorder} stores the contacts. */
public final class WorkerContacts {
  static final Duration WRITE_INTERVAL = Duration.ofSeconds(10);
  /** Twice the number of claims that may wait. */
  static final int WORKERS_MAX = 20_000;
  /** For all workers together. */
  private static final int QUEUE_NAMES_MAX = 100_000;
  /** Longer than any long poll, so that a waiting worker keeps its queues. */
  private static final long FORGET_AFTER_NANOS = Duration.ofMinutes(2).toNanos();

  private final LongSupplier nanoTime;
  private final Map<Holder, Contact> contacts = new ConcurrentHashMap<>();
  private final AtomicInteger queueNames = new AtomicInteger();

  private static final class Contact {
    /** The time of the latest claim from each queue. */
    final Map<String, Long> queues = new ConcurrentHashMap<>(2);
    final AtomicInteger waitingClaims = new AtomicInteger();
    volatile long seenNanos;
    // Only the recorder's thread changes these two.
    long storedSeenNanos;
    long nextWriteNanos;

    Contact(long nowNanos) {
      seenNanos = nowNanos;
      storedSeenNanos = nowNanos - 1;
      nextWriteNanos = nowNanos;
    }
  }

  /** A contact that is not stored yet. {@code queues} is sorted, and empty if this replica saw no recent claim. */
  record Unstored(Holder holder, List<String> queues, long seenNanos) {}

  public WorkerContacts(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records a call on a held claim. */
  public void called(Holder holder) {
    touch(holder, nanoTime.getAsLong());
  }

  /** Records a claim, whether or not it gets a job. */
  public void claimed(Holder holder, List<String> queues) {
    long now = nanoTime.getAsLong();
    Contact contact = touch(holder, now);
    if (contact == null) {
      return;
    }
    for (String queue : queues) {
      if (contact.queues.replace(queue, now) == null && queueNames.get() < QUEUE_NAMES_MAX && contact.queues.put(queue, now) == null) {
        queueNames.incrementAndGet();
      }
    }
  }

  /** Counts the worker as in contact until its long poll ends. */
  @SuppressWarnings("FutureReturnValueIgnored") // The caller handles the result of the poll.
  public void waiting(Holder holder, CompletionStage<?> poll) {
    Contact contact = poll.toCompletableFuture().isDone() ? null : contacts.get(holder);
    if (contact != null) {
      contact.waitingClaims.incrementAndGet();
      poll.whenComplete((jobs, failure) -> contact.waitingClaims.decrementAndGet());
    }
  }

  /** Returns null for a new worker if there is no room for it. */
  private @Nullable Contact touch(Holder holder, long now) {
    Contact contact = contacts.get(holder);
    if (contact == null) {
      return contacts.size() < WORKERS_MAX ? contacts.computeIfAbsent(holder, added -> new Contact(now)) : null;
    }
    contact.seenNanos = now;
    return contact;
  }

  /** Forgets old contacts and returns those that are due for a write. They are sorted, so that replicas lock rows in the same order. */
  List<Unstored> due() {
    long now = nanoTime.getAsLong();
    List<Unstored> due = new ArrayList<>();
    int names = 0;
    for (Iterator<Map.Entry<Holder, Contact>> entries = contacts.entrySet().iterator(); entries.hasNext();) {
      Map.Entry<Holder, Contact> entry = entries.next();
      Contact contact = entry.getValue();
      if (contact.waitingClaims.get() > 0) {
        contact.seenNanos = now;
      }
      long seen = contact.seenNanos;
      if (now - seen > FORGET_AFTER_NANOS) {
        entries.remove();
        continue;
      }
      if (seen != contact.storedSeenNanos && now - contact.nextWriteNanos >= 0) {
        contact.queues.values().removeIf(claimedNanos -> now - claimedNanos > FORGET_AFTER_NANOS);
        due.add(new Unstored(entry.getKey(), contact.queues.keySet().stream().sorted().toList(), seen));
      }
      names += contact.queues.size();
    }
    queueNames.set(names);
    due.sort(Comparator.comparing(contact -> contact.holder().name()));
    return due;
  }

  void stored(List<Unstored> written) {
    long nextWriteNanos = nanoTime.getAsLong() + WRITE_INTERVAL.toNanos();
    for (Unstored each : written) {
      Contact contact = contacts.get(each.holder());
      if (contact != null) {
        contact.storedSeenNanos = each.seenNanos();
        contact.nextWriteNanos = nextWriteNanos;
      }
    }
  }

  long ageMs(Unstored contact) {
    return Duration.ofNanos(nanoTime.getAsLong() - contact.seenNanos()).toMillis();
  }
}

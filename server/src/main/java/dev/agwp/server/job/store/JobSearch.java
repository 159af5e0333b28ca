package dev.agwp.server.job.store;

import dev.agwp.server.http.message.Page;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What jobs must be to be listed, counted or changed; null asks for nothing. Times are milliseconds.
 *
 * @param states in one of which they are
 * @param labels all of which they have
 */
public record JobSearch(
    String queue,
    List<String> states,
    List<String> labels,
    String worker,
    String outcome,
    String errorReason,
    String text,
    Long createdAfter,
    Long createdBefore,
    Identifiers identifiers) {
  /** By one step of a search, as the contract says. */
  public static final int LOOKED_AT_MAX = 10_000;
  /** By so much may the order of jobs differ from that of their times, since calls that began at once end as they like. */
  private static final long DISORDER_MS = Duration.ofMinutes(1).toMillis();

  /** A shorter text is in no index. */
  private static final int TRIGRAM = 3;
  /** The index job_definition_id_end has this many characters of each ID. */
  private static final int ID_END_LENGTH = 4;

  /**
   * What is asked of one index.
   *
   * @param by {@code queue}, {@code label}, {@code parent}, {@code rerun}, {@code halting}, {@code type}, {@code id_end}, {@code worker},
   *     {@code outcome}, {@code error_reason} or {@code text}
   * @param value null for all queues
   */
  public record LookUp(String by, String value) {}

  /** The name, the keys, the end of the ID, the parent, the original and the type that a job must have. Each may be null. */
  public record Identifiers(String name, String uniqueKey, String concurrencyKey, String sequenceKey, String idSuffix, String parentId,
      String nameContains, String rerunOf, Boolean isRerun, String type, Boolean haltsSequence) {
    public static final Identifiers ANY = ofType(null);

    public static Identifiers ofType(String type) {
      return new Identifiers(null, null, null, null, null, null, null, null, null, type, null);
    }
  }

  /** When a job was stored. */
  public record Enqueued(long seq, long createdAt) {}

  /** @param shared what the jobs have in a column; empty for nothing */
  public record Group(String shared, long jobs) {}

  /** Whether it takes more than a look into an index of queues and states. */
  public boolean isNeeded() {
    return !labels.isEmpty() || !identifiers.equals(Identifiers.ANY)
        || Stream.of(worker, outcome, errorReason, text, createdAfter, createdBefore).anyMatch(rule -> rule != null);
  }

  /** @param lookedTo below which the search goes on; null when there is nothing */
  public record Found(List<Page.Row> jobs, Long lookedTo) {
    public Long[] seqs() {
      return jobs.stream().map(Page.Row::seq).toArray(Long[]::new);
    }
  }

  /**
   * One step: the newest that are so, below a place, by the index that reaches furthest back.
   *
   * @param mayKnowOfAll whether who is told where the step ends may know of all queues. How far the index of texts reaches depends on their jobs,
   *     and would let anybody spell out what those say
   */
  public Found next(SearchMapper jobs, long belowSeq, int foundMax, boolean mayKnowOfAll) {
    long fromSeq = fromSeq(jobs);
    long beforeSeq = Math.min(belowSeq, beforeSeq(jobs));
    // Bounded by a place and not by a number, or jobs that change their state between the two statements would make others be passed over.
    LookUp best = null;
    Long lookedTo = Long.MAX_VALUE;
    for (Iterator<LookUp> others = lookUps(jobs, mayKnowOfAll).iterator(); lookedTo != null && others.hasNext();) {
      LookUp lookUp = others.next();
      Long reaches = jobs.searchedTo(lookUp, queue, states, fromSeq, beforeSeq, LOOKED_AT_MAX);
      if (reaches == null || reaches < lookedTo) {
        best = lookUp;
        lookedTo = reaches;
      }
    }
    List<Page.Row> found = jobs.search(this, best, queue, states, lookedTo == null ? fromSeq : lookedTo, beforeSeq, 2 * LOOKED_AT_MAX, foundMax);
    return new Found(found, found.size() == foundMax ? Long.valueOf(found.get(foundMax - 1).seq()) : lookedTo);
  }

  private List<LookUp> lookUps(SearchMapper jobs, boolean byText) {
    List<LookUp> all = new ArrayList<>(labels.stream().map(label -> new LookUp("label", label)).toList());
    if (identifiers.parentId() != null) {
      all.add(0, new LookUp("parent", identifiers.parentId()));
    }
    if (identifiers.rerunOf() != null || Boolean.TRUE.equals(identifiers.isRerun())) {
      all.add(0, new LookUp("rerun", null));
    }
    if (Boolean.TRUE.equals(identifiers.haltsSequence())) {
      all.add(0, new LookUp("halting", null));
    }
    String idSuffix = identifiers.idSuffix();
    if (idSuffix != null && idSuffix.length() >= ID_END_LENGTH) {
      all.add(0, new LookUp("id_end", idSuffix.substring(idSuffix.length() - ID_END_LENGTH)));
    }
    if (identifiers.type() != null) {
      all.add(new LookUp("type", identifiers.type()));
    }
    if (jobs.hasSearchIndexes()) {
      String longEnough = byText && text != null && text.codePointCount(0, text.length()) >= TRIGRAM ? text : null;
      Stream.of(new LookUp("error_reason", errorReason), new LookUp("worker", worker), new LookUp("outcome", outcome), new LookUp("text", longEnough))
          .filter(lookUp -> lookUp.value() != null).forEach(all::add);
    }
    if (queue != null || all.isEmpty()) {
      all.add(new LookUp("queue", queue));
    }
    return all;
  }

  /** No job before this place was enqueued late enough. */
  private long fromSeq(SearchMapper jobs) {
    return createdAfter == null ? 0 : firstAt(jobs, createdAfter - DISORDER_MS);
  }

  /** No job from this place on was enqueued early enough. */
  private long beforeSeq(SearchMapper jobs) {
    return createdBefore == null ? Long.MAX_VALUE : firstAt(jobs, createdBefore + DISORDER_MS);
  }

  /** By halves: an index by time would cost each job something. */
  private static long firstAt(SearchMapper jobs, long time) {
    Long last = jobs.lastSeq();
    long low = 0;
    long high = last == null ? 0 : last + 1;
    while (low < high) {
      long middle = low + (high - low) / 2;
      Enqueued next = jobs.firstFrom(middle);
      if (next == null || next.createdAt() >= time) {
        high = middle;
      } else {
        low = next.seq() + 1;
      }
    }
    return low;
  }
}

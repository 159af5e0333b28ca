package dev.agwp.server.audit;

import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of AuditMapper.xml. */
public interface AuditMapper {
  static AuditMapper of(Transaction tx) {
    return tx.mapper(AuditMapper.class);
  }

  /** @param preimages of all events of one transaction, in their order */
  int append(@Param("list") byte[][] preimages);

  /** Milliseconds since 1970 by the database's clock. */
  long now();

  Long lockHead(@Param("seqBefore") long seqBefore);

  List<PendingRow> pending(@Param("eventsMax") int eventsMax);

  /**
   * @param step how many events each row stands for, but for the last, which has the place {@code seq}
   * @param chainHashes of all of the rows, one after the other
   */
  int seal(@Param("seqBefore") long seqBefore, @Param("seq") long seq, @Param("step") int step, @Param("list") byte[][] rows,
      @Param("chainHashes") byte[] chainHashes);

  int dropSegments(@Param("ids") Long[] eventIds);

  int moveHead(@Param("seqBefore") long seqBefore, @Param("seq") long seq, @Param("chainHash") byte[] chainHash);

  Long unsealedAgeMs();

  /** Null when somebody has deleted it. */
  HeadRow findHead();

  /** @throws IllegalStateException when somebody has deleted it */
  default HeadRow head() {
    HeadRow head = findHead();
    if (head == null) {
      throw new IllegalStateException("the head of the audit log is missing: run agwp-server audit verify to check the remaining events");
    }
    return head;
  }

  /** Says that the database was made safe after a restore, and by how much all fencing tokens were lifted. */
  int noteRestore(@Param("liftedBy") long liftedBy);

  /** Milliseconds since 1970; null when it never was. */
  Long restoredAt();

  /** Null when the log was never cut. */
  CutRow findCut();

  default CutRow cut() {
    CutRow cut = findCut();
    return cut == null ? CutRow.NONE : cut;
  }

  /** Lets go of the events up to one, for which a signed checkpoint stands from now on. 0 when it was cut there before. */
  int noteCut(@Param("seq") long seq, @Param("chainHash") byte[] chainHash, @Param("checkpoint") String checkpoint);

  int removeCut(@Param("upToSeq") long upToSeq, @Param("eventsMax") int eventsMax);

  /** Events or {@link Segment}s, up to so many places behind the first of them. */
  List<EventRow> rows(@Param("after") long after, @Param("rowsMax") int rowsMax, @Param("places") long places);

  /** As {@link #events}, without rows that a cut stands for: nothing verifies them, so anybody who can write them could say anything there. */
  default List<EventRow> eventsBehindCut(long after, int eventsMax) {
    return events(Math.max(after, cut().seq()), eventsMax);
  }

  /** The next events, in their order; fewer only at the end of the log. */
  default List<EventRow> events(long after, int eventsMax) {
    List<EventRow> events = new ArrayList<>();
    long read = after;
    while (events.size() < eventsMax) {
      List<EventRow> rows = rows(read, eventsMax - events.size(), eventsMax + Segment.EVENTS_MAX);
      if (rows.isEmpty()) {
        break;
      }
      for (int i = 0; i < rows.size() && events.size() < eventsMax; i++) {
        // Not after alone: a segment that was tampered with may say that it reaches back over others.
        long before = read;
        Segment.unpack(rows.get(i)).stream().filter(event -> event.seq() > before).limit(eventsMax - events.size()).forEach(events::add);
        read = rows.get(i).seq();
      }
    }
    return events;
  }
}

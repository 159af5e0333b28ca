package dev.agwp.app.relay;

import static java.util.stream.Collectors.toCollection;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The halted sequences of an outbox. They are stored in the column {@code error} alone, so all relays share them and the table needs no new column.
 *
 * <p>The error of an invalid row that halts its sequence starts with the tag {@code halting ID}, and the errors of its successors with
 * {@code waiting ID}. Polls therefore skip both. A tag has 24 characters, which an optional index covers. A halt ends when no row has the first tag.
 */
final class Halts {
  private static final String HALTING = "halting ";
  private static final String WAITING = "waiting ";

  private final Outbox outbox;

  Halts(Outbox outbox) {
    this.outbox = outbox;
  }

  /** Returns the IDs of those sequences that are halted, and releases the waiting rows of the others. */
  Set<String> check(Set<String> sequenceIds) throws SQLException {
    Set<String> halted = ids(HALTING, outbox.findTags(tags(HALTING, sequenceIds)));
    release(sequenceIds, halted);
    return halted;
  }

  /** Releases the waiting rows of every halt that has ended, and returns how many halts remain. Reads all rows that have an error. */
  int checkAll() throws SQLException {
    List<String> tags = outbox.allTags();
    Set<String> halted = ids(HALTING, tags);
    release(ids(WAITING, tags), halted);
    return halted.size();
  }

  /** Stores the results of a delivery. The order of the statements makes a crash between any two harmless. */
  void settle(Delivery delivery) throws SQLException {
    outbox.delete(delivery.sent().stream().filter(row -> !delivery.superseding().containsKey(row)).toList());
    for (Map.Entry<OutboxRow, String> error : delivery.errors().entrySet()) {
      RowSequence halted = delivery.halting().get(error.getKey());
      outbox.setAside(List.of(error.getKey()), (halted == null ? "" : HALTING + halted.id() + ": ") + error.getValue());
    }
    for (Map.Entry<String, List<OutboxRow>> waiting : delivery.waiting().entrySet()) {
      outbox.setAside(waiting.getValue(), WAITING + waiting.getKey() + ": an earlier row halted the sequence");
    }
    for (Map.Entry<OutboxRow, String> superseding : delivery.superseding().entrySet()) {
      OutboxRow row = superseding.getKey();
      outbox.replaceTags(List.of(HALTING + superseding.getValue(), WAITING + superseding.getValue()), row, "superseded by row " + row.id());
      outbox.delete(List.of(row));
    }
  }

  private void release(Set<String> sequenceIds, Set<String> halted) throws SQLException {
    outbox.clearErrors(tags(WAITING, sequenceIds.stream().filter(id -> !halted.contains(id)).toList()));
  }

  private static List<String> tags(String prefix, Collection<String> sequenceIds) {
    return sequenceIds.stream().map(id -> prefix + id).toList();
  }

  private static Set<String> ids(String prefix, List<String> tags) {
    return tags.stream().filter(tag -> tag.startsWith(prefix)).map(tag -> tag.substring(prefix.length())).collect(toCollection(HashSet::new));
  }
}

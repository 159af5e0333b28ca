package dev.agwp.server.job.write;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.job.store.Stretch;
import dev.agwp.server.job.store.Stretch.Bookmark;
import dev.agwp.server.storage.Database;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A time in which late jobs are noted, and the looks that find bookmarks meanwhile. The first one reads the indexes from their heads, and each of the
 * others goes on from the one before. Times are those of the database, in milliseconds.
 */
final class Watch {
  /** Twice as long as it is used, so that its last bookmarks are good until the next one has found its first. */
  static final long LASTS_MS = 120_000;
  /** By so much the clock may be set back while bookmarks are kept. */
  static final long SET_BACK_MS_MAX = 100;
  /** More than {@link LateJobs} lets pass without a note. */
  private static final long MARGIN_MS = LateJobs.LATE_MS + 10;
  private static final long UNKNOWN = Long.MIN_VALUE;

  private final Database database;
  private final long beganMs;
  /** Each with the last time at which it had not begun to write. */
  private Map<String, Long> writers = Map.of();
  private long lookedMs = UNKNOWN;
  private Found found = Found.NOTHING;

  Watch(Database database, long nowMs) {
    this.database = database;
    beganMs = nowMs;
    database.inTransaction(tx -> {
      BookmarkMapper.of(tx).watch(nowMs + LASTS_MS);
      return null;
    });
  }

  boolean isOver(long nowMs) {
    return nowMs > beganMs + LASTS_MS / 2;
  }

  /**
   * Empty while a transaction goes on that may have written jobs before this watch, without a note.
   *
   * @param nowMs read after the watch began, and before this call
   * @param wanted of one priority each, those of a queue the highest first
   */
  Optional<Found> look(long nowMs, List<Stretch> wanted) {
    long unseenMs = unseenSince(nowMs);
    if (unseenMs == UNKNOWN) {
      return Optional.empty();
    }
    long sinceMs = unseenMs - SET_BACK_MS_MAX;
    long atMost = sinceMs - MARGIN_MS;
    long untilMs = beganMs + LASTS_MS;
    List<Stretch> last = wanted.stream().map(found::marked).toList();
    List<Bookmark> next = database.read(tx -> BookmarkMapper.of(tx).bookmarks(last, atMost, sinceMs, untilMs));
    long dueAtMin = database.read(tx -> BookmarkMapper.of(tx).firstDueAt(found.dueAtMin(), atMost));
    found = new Found(IntStream.range(0, last.size()).mapToObj(i -> last.get(i).from(next.get(i))).collect(groupingBy(Stretch::queue)), dueAtMin,
        untilMs);
    return Optional.of(found);
  }

  /** What the next statement will not see was written after the time that this gives. */
  private long unseenSince(long nowMs) {
    writers = database.read(tx -> BookmarkMapper.of(tx).writers()).stream().distinct()
        .collect(toMap(identity(), writer -> writers.getOrDefault(writer, lookedMs)));
    lookedMs = nowMs;
    return writers.values().stream().reduce(nowMs, Math::min);
  }
}

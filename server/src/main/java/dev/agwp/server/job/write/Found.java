package dev.agwp.server.job.write;

import dev.agwp.server.job.store.Stretch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one look has found, and until when that is good. Times are those of the database, in milliseconds.
 *
 * @param bookmarks by queue, the highest priority first
 * @param dueAtMin before which no job is due
 */
record Found(Map<String, List<Stretch>> bookmarks, long dueAtMin, long untilMs) {
  static final Found NOTHING = new Found(Map.of(), Long.MIN_VALUE, 0);

  /** Nothing where its time is over. */
  Found at(long nowMs) {
    return nowMs <= untilMs ? this : NOTHING;
  }

  /** With its bookmark, where it has one. */
  Stretch marked(Stretch ofOnePriority) {
    return of(ofOnePriority.queue()).stream().filter(marked -> marked.highest() == ofOnePriority.highest()).findAny().orElse(ofOnePriority);
  }

  /** As {@link Bookmarks#stretches}. */
  Map<String, List<Stretch>> stretches(List<String> queues) {
    if (bookmarks.isEmpty() || queues.stream().noneMatch(bookmarks::containsKey)) {
      return null;
    }
    Map<String, List<Stretch>> stretches = new LinkedHashMap<>();
    queues.forEach(queue -> stretches.put(queue, allOf(queue)));
    return stretches;
  }

  private List<Stretch> allOf(String queue) {
    List<Stretch> all = new ArrayList<>();
    long highest = Integer.MAX_VALUE;
    for (Stretch marked : of(queue)) {
      if (marked.highest() < highest) {
        all.add(Stretch.whole(queue, (int) highest, marked.highest() + 1));
      }
      all.add(marked);
      highest = marked.lowest() - 1L;
    }
    if (highest >= Integer.MIN_VALUE) {
      all.add(Stretch.whole(queue, (int) highest, Integer.MIN_VALUE));
    }
    return all;
  }

  private List<Stretch> of(String queue) {
    return bookmarks.getOrDefault(queue, List.of());
  }
}

package dev.agwp.compat.faults.callers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The last things that any caller got, for all to use, also when they are no longer theirs. */
final class Recent<T> {
  private final int max;
  private final List<T> things = new ArrayList<>();

  Recent(int max) {
    this.max = max;
  }

  synchronized void add(T thing) {
    if (things.size() == max) {
      things.remove(0);
    }
    things.add(thing);
  }

  /** The last first. */
  synchronized List<T> all() {
    List<T> all = new ArrayList<>(things);
    Collections.reverse(all);
    return all;
  }

  /** One of them, rather a late one; null for none. */
  synchronized T any(Random random) {
    return things.isEmpty() ? null : things.get(Math.max(random.nextInt(things.size()), random.nextInt(things.size())));
  }
}

package dev.agwp.server.retention;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * What one transaction removes. The time that takes goes with the bytes, and on SQLite nobody else writes meanwhile.
 *
 * @param <R> what is found of each
 * @param bytes what they weigh together
 */
record Portion<R>(List<R> rows, long bytes) {
  /** Nothing is removed before its file of the archive is closed, and a server that stops begins that anew. */
  static final long BYTES_A_FILE = 256L << 20;
  private static final long BYTES = 8L << 20;

  /** All of them in their order. A portion ends with the row that takes it to 8 MiB. */
  static <R> List<Portion<R>> of(List<R> rows, ToLongFunction<R> weight) {
    List<Portion<R>> portions = new ArrayList<>();
    int from = 0;
    long bytes = 0;
    for (int to = 1; to <= rows.size(); to++) {
      bytes += weight.applyAsLong(rows.get(to - 1));
      if (bytes >= BYTES || to == rows.size()) {
        portions.add(new Portion<>(rows.subList(from, to), bytes));
        from = to;
        bytes = 0;
      }
    }
    return portions;
  }
}

package dev.agwp.server.http.message;

import dev.agwp.server.request.RequestMemory;
import java.util.List;

/**
 * Which rows make a page of a list: those between two numbers, of which the list has the larger first.
 *
 * @param nextToken null on the last page
 */
public record Page(long newest, long oldest, String nextToken) {
  /** Of what its rows hold together: no more than is answered without taking much memory. */
  private static final long BYTES_MAX = 8 * 1024 * 1024;
  /** Rows are numbered from 1. */
  private static final Page EMPTY = new Page(0, 0, null);

  /** A row that may be on the page. */
  public record Row(long seq, long bytes) {}

  /**
   * As many of the first rows as fit, and at least one.
   *
   * @param list what the page token begins with, so that no other list takes it
   * @param found one more than {@code rowsMax}, where there are so many: it tells whether there is a next page
   */
  public static Page of(RequestMemory memory, String list, List<Row> found, int rowsMax) {
    if (found.isEmpty()) {
      return EMPTY;
    }
    int fit = rowsThatFit(memory, found.stream().limit(rowsMax).map(Row::bytes).toList());
    long oldest = found.get(fit - 1).seq();
    return new Page(found.get(0).seq(), oldest, fit == found.size() ? null : PageToken.of(list + oldest));
  }

  /** How many of the first rows of these sizes fit, fewer while other answers are large, and at least one. The call holds memory for them. */
  public static int rowsThatFit(RequestMemory memory, List<Long> sizes) {
    long wanted = Math.min(BYTES_MAX, sizes.stream().mapToLong(Long::longValue).sum());
    long left = memory.reservePage(wanted);
    int fit = 0;
    while (fit < sizes.size() && sizes.get(fit) <= left) {
      left -= sizes.get(fit++);
    }
    if (fit == 0 && !sizes.isEmpty()) {
      memory.requireRecord(sizes.get(0));
    }
    return Math.max(1, fit);
  }

  /** With what is on this page, and the next one from a place on that is no row of the list. */
  public Page goingOnAfter(String list, long seq) {
    return new Page(newest, oldest, PageToken.of(list + seq));
  }
}

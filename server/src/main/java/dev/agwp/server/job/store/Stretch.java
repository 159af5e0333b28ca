package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The claimable jobs of a queue from one priority down to another, and where a claim begins to read them (ADR-0059).
 *
 * @param bookmark null for the first; else they are of one priority
 */
public record Stretch(String queue, int highest, int lowest, @JsonUnwrapped Bookmark bookmark) {
  /**
   * A place in claim order before which there is no job, but for late ones that were noted. Times are those of the database, in milliseconds.
   *
   * @param notedSince from when on those count
   * @param notedUntil up to when they are noted: after that it is worth nothing
   */
  public record Bookmark(long fromRunAt, long fromSeq, long notedSince, long notedUntil) {}

  /** Without a bookmark. */
  public static Stretch whole(String queue, int highest, int lowest) {
    return new Stretch(queue, highest, lowest, null);
  }

  /** The same jobs, with this bookmark. */
  public Stretch from(Bookmark bookmark) {
    return new Stretch(queue, highest, lowest, bookmark);
  }
}

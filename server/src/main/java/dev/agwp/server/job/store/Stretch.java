package dev.agwp.server.job.store;

/**
 * The claimable jobs of a queue from one priority down to another, and where a claim begins to read them (ADR-0059). Times are those of the database,
 * in milliseconds; without a bookmark all three are null, and with one there is one priority.
 *
 * @param bookmark no job has an earlier {@code run_at}, but for late ones that were noted
 * @param notedSince from when on those count
 * @param notedUntil up to when they are noted: after that the bookmark is worth nothing
 */
public record Stretch(String queue, int highest, int lowest, Long bookmark, Long notedSince, Long notedUntil) {
  /** Without a bookmark. */
  public static Stretch whole(String queue, int highest, int lowest) {
    return new Stretch(queue, highest, lowest, null, null, null);
  }

  /** The same jobs, with this bookmark. */
  public Stretch from(long bookmark, long notedSince, long notedUntil) {
    return new Stretch(queue, highest, lowest, bookmark, notedSince, notedUntil);
  }
}

package dev.agwp.server.retention;

/**
 * Ended jobs that are kept equally long.
 *
 * @param state {@code succeeded}, {@code dead} or {@code cancelled}
 * @param keptSeconds how long after they ended
 * @param endedUntil when they must have ended to be removed now, in milliseconds since 1970
 * @param leavesAttestations whether their attestations are kept for a time of their own
 * @param policy all that its queue said of retention then, to be compared
 */
public record Shelf(String queue, String state, long keptSeconds, long endedUntil, boolean leavesAttestations, String policy) {}

package dev.agwp.server.http.entrance;

/** When calls begin to be refused, once one has waited half a second for its turn (ADR-0069). */
public enum Shedding {
  /** When that has gone on for seconds, and more keep coming: a crowd that ends is served. */
  WHEN_IT_LASTS,
  /** At once, though the crowd might end. */
  EARLY
}

package dev.agwp.server.storage;

/** Has a part in the end of a transaction: there is one of it for each transaction that asks. */
public interface Participant {
  /** Participants with a lower number write first. */
  default int order() {
    return 0;
  }

  /** Writes the last statements of the transaction. */
  default void beforeCommit(Transaction tx) {}

  /** What the transaction wrote is stored. */
  default void afterCommit() {}

  /** @param brokeOff whether the last statements and the commit were left without an answer, and not refused */
  default void commitFailed(boolean brokeOff) {}
}

package dev.agwp.server.contract.schema;

/** Limits work by counting steps, so that the result does not depend on the machine or its load. Not thread-safe. */
final class Budget {
  private long remaining;

  Budget(long steps) {
    remaining = steps;
  }

  /** Ends the work when no step remains. */
  static final class ExhaustedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ExhaustedException() {
      super(null, null, false, false);
    }
  }

  void spend(long steps) {
    remaining -= steps;
    if (remaining < 0) {
      throw new ExhaustedException();
    }
  }
}

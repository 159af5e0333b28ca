package dev.agwp.checks.decision;

import java.util.Locale;

/** The state of a check in a run. */
public enum CheckStatus {
  NOT_STARTED, WAITING, QUEUED, RUNNING, RETRYING, PASSED, FAILED, SKIPPED, DEAD, CANCELLED;

  /** Returns whether the gate has nothing more to wait for. */
  public boolean isFinal() {
    return switch (this) {
      case PASSED, FAILED, SKIPPED, DEAD, CANCELLED -> true;
      case NOT_STARTED, WAITING, QUEUED, RUNNING, RETRYING -> false;
    };
  }

  /** Returns the name in all output, including JSON. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}

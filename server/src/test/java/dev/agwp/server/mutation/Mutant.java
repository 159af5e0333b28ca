package dev.agwp.server.mutation;

/**
 * One change that PIT made, and what came of it.
 *
 * @param line the text of the line, which outlasts edits of the lines above it as its number would not
 * @param change in the words of PIT
 * @param status KILLED, SURVIVED, NO_COVERAGE, TIMED_OUT and so on
 */
record Mutant(int number, String line, String change, String status) {
  /** A run that broke down has shown nothing. */
  boolean isNoticed() {
    return status.equals("KILLED") || isTimedOut();
  }

  boolean isTimedOut() {
    return status.equals("TIMED_OUT");
  }
}

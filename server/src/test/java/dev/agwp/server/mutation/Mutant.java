package dev.agwp.server.mutation;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * One change that PIT made, and what came of it.
 *
 * @param id the same in each run, as long as the source of its class is
 * @param line the text of the line, which outlasts edits of the lines above it as its number would not
 * @param change in the words of PIT
 * @param status KILLED, SURVIVED, NO_COVERAGE, TIMED_OUT and so on
 * @param noticedBy the test that failed with it, as {@code job.ClaimTest.method}; empty or null for none
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record Mutant(String id, int number, String line, String change, String status, String noticedBy) {
  /** @param instruction its index in the method @param mutator the class of PIT that made it */
  static String id(int number, String method, int instruction, String mutator) {
    return number + ":" + method + ":" + instruction + ":" + mutator.replaceAll(".*\\.|Mutator.*", "");
  }

  /** A run that broke down has shown nothing. */
  boolean noticed() {
    return killed() || timedOut();
  }

  /** A test failed. */
  boolean killed() {
    return status.equals("KILLED");
  }

  /** A test did not end, or not before it had used up all memory. */
  boolean timedOut() {
    return status.equals("TIMED_OUT") || status.equals("MEMORY_ERROR");
  }
}

package dev.agwp.spec.diff.report;

import java.util.List;
import java.util.Map;

/**
 * The consumers that a change touches.
 *
 * @param known how many consumers there are in all
 * @param operations through which each is touched, by consumer in the order of their names; none where the change is of the whole API
 * @param field that changed; null where the change is not of a field
 */
public record Impact(int known, Map<String, List<String>> operations, String field) {
  private static final int CONSUMERS_MAX = 5;
  private static final int OPERATIONS_MAX = 2;

  public List<String> consumers() {
    return List.copyOf(operations.keySet());
  }

  /** For example {@code 1 of 14 consumers: billing-worker (completeJob, outcome)}. */
  @Override
  public String toString() {
    return operations.size() + " of " + known + (known == 1 ? " consumer" : " consumers") + (operations.isEmpty() ? "" : ": ")
        + first(CONSUMERS_MAX, consumers().stream().map(this::withUse).toList());
  }

  private String withUse(String consumer) {
    List<String> called = operations.get(consumer);
    return called.isEmpty() ? consumer : consumer + " (" + first(OPERATIONS_MAX, called) + (field == null ? "" : ", " + field) + ")";
  }

  private static String first(int most, List<String> names) {
    return names.size() <= most ? String.join(", ", names) : String.join(", ", names.subList(0, most)) + " and " + (names.size() - most) + " more";
  }
}

package dev.agwp.sdk;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;

/** Pairs the requests of a children call with the stored children, which an earlier attempt may have requested in another order. */
@NullMarked
final class ChildMatching {
  private record Key(String queue, @Nullable String type, @Nullable String name, @Nullable Object payload) {
    static Key of(String queue, @Nullable String type, @Nullable String name, @Nullable Object payload) {
      return new Key(queue, type, name, payload == null ? Map.of() : canonical(Enqueueing.throughJson(payload)));
    }

    /** Omits the payload, which may be secret. */
    @Override
    public String toString() {
      return "(queue " + queue + ", " + (type == null ? "no type" : "type " + type) + ")";
    }
  }

  private ChildMatching() {}

  /**
   * Returns the children in the order of the requests.
   *
   * @throws InvalidStepException if the requests and the children differ
   */
  static List<Job> inRequestOrder(String step, List<EnqueueJobRequest> requests, List<Job> children) {
    Map<Key, Queue<Job>> unmatched = new LinkedHashMap<>();
    for (Job child : children) {
      Object payload = child.getPayload() == null ? null : ReceivedObject.exact(child.getPayload());
      unmatched.computeIfAbsent(Key.of(child.getQueue(), child.getType(), child.getName(), payload), key -> new ArrayDeque<>()).add(child);
    }
    List<Job> ordered = new ArrayList<>();
    List<String> notStored = new ArrayList<>();
    for (EnqueueJobRequest request : requests) {
      Key key = Key.of(request.getQueue(), request.getType(), request.getName(), request.getPayload());
      Queue<Job> equal = unmatched.get(key);
      if (equal == null || equal.isEmpty()) {
        notStored.add("jobs[" + (ordered.size() + notStored.size()) + "] " + key + " is not stored");
      } else {
        ordered.add(equal.remove());
      }
    }
    List<String> notRequested = new ArrayList<>();
    unmatched.forEach(
        (key, left) -> left.forEach(child -> notRequested.add("the stored child " + child.getJobId() + " " + key + " is not requested")));
    if (notStored.isEmpty() && notRequested.isEmpty()) {
      return ordered;
    }
    throw new InvalidStepException("children_mismatch", "the children of step " + step + " differ from the stored ones: " + first(notStored)
        + first(notRequested) + "compute values that vary between attempts in a step");
  }

  private static String first(List<String> differences) {
    if (differences.isEmpty()) {
      return "";
    }
    return differences.get(0) + (differences.size() == 1 ? "" : " (and " + (differences.size() - 1) + " more)") + "; ";
  }

  /** Returns a copy in which equal numbers are equal objects. */
  private static @Nullable Object canonical(@Nullable Object json) {
    if (json instanceof Map<?, ?> object) {
      Map<Object, @Nullable Object> copy = new HashMap<>();
      object.forEach((key, value) -> copy.put(Objects.requireNonNull(key), canonical(value)));
      // A null field is absent from the children that were stored before the field was added.
      copy.values().removeIf(Objects::isNull);
      return copy;
    }
    if (json instanceof List<?> array) {
      return array.stream().map(ChildMatching::canonical).toList();
    }
    // A Double remains only if its exponent is beyond the range of a BigDecimal.
    return json instanceof Number && !(json instanceof Double) ? new BigDecimal(json.toString()).stripTrailingZeros() : json;
  }
}

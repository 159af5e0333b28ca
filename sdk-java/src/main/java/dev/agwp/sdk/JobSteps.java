package dev.agwp.sdk;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The steps of one attempt as plain JSON, for clients that convert values themselves, such as the Kotlin SDK. Handlers call {@link ClaimedJob#step},
 * which also documents the errors. Thread-safe.
 */
@NullMarked
public final class JobSteps {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:/@-]{1,128}");
  private static final int CHILDREN_MAX = 1000;

  private final StepStore store;
  private final Set<String> usedNames = ConcurrentHashMap.newKeySet();

  JobSteps(StepStore store) {
    this.store = store;
  }

  /** Returns the steps of the job's attempt. */
  public static JobSteps of(ClaimedJob job) {
    return job.steps();
  }

  /** Validates a name, and marks it as used in this attempt. */
  public void reserve(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("a step name must be 1 to 128 characters of A-Z a-z 0-9 . _ : / @ -, got \"" + name + "\"");
    }
    if (!usedNames.add(name)) {
      throw new IllegalStateException("the step name " + name + " is already used in this attempt; in a loop, add an index or a key to the name");
    }
  }

  /** Makes the name of a failed step available again. */
  public void release(String name) {
    usedNames.remove(name);
  }

  /** Returns the stored JSON object of a step with exact decimals, or null if the step does not exist. */
  public @Nullable Map<String, @Nullable Object> find(String name) {
    Map<String, @Nullable Object> value = findReceived(name);
    return value == null ? null : withExactDecimals(value);
  }

  /** Saves a JSON object unless the step exists, and returns the stored object with exact decimals. */
  public Map<String, @Nullable Object> save(String name, Map<String, @Nullable Object> value) {
    return withExactDecimals(saveReceived(name, value));
  }

  /** Like {@link #find}, with decimals as the client reads them in a payload. */
  @Nullable
  Map<String, @Nullable Object> findReceived(String name) {
    Step step = store.find(name);
    return step == null ? null : valueOf(step);
  }

  /** Like {@link #save}, with decimals as the client reads them in a payload. */
  Map<String, @Nullable Object> saveReceived(String name, Map<String, @Nullable Object> value) {
    return valueOf(store.save(name, value));
  }

  List<Job> children(String name, List<EnqueueJobRequest> jobs) {
    if (jobs.size() > CHILDREN_MAX) {
      throw new IllegalArgumentException("a step can have at most " + CHILDREN_MAX + " children, got " + jobs.size());
    }
    reserve(name);
    boolean returned = false;
    try {
      List<Job> children = store.children(name, jobs);
      returned = true;
      return children;
    } finally {
      if (!returned) {
        release(name);
      }
    }
  }

  @SuppressWarnings("unchecked") // The copy of an object is an object.
  private static Map<String, @Nullable Object> withExactDecimals(Map<String, @Nullable Object> value) {
    return (Map<String, @Nullable Object>) Objects.requireNonNull(ReceivedObject.exact(value));
  }

  private static Map<String, @Nullable Object> valueOf(Step step) {
    if (step.getWait()) {
      throw new IllegalStateException("step " + step.getName() + " was saved with children, not with a value");
    }
    Map<String, @Nullable Object> value = step.getValue();
    return value == null ? Map.of() : value;
  }
}

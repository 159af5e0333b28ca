package dev.agwp.sdk;

import dev.agwp.sdk.internal.RoundTrip;
import dev.agwp.sdk.internal.ValueType;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;

/** One call of {@link ClaimedJob#step}. Converts between the caller's type and the stored object, {@code {"value": ...}}. */
@NullMarked
record TypedStep(String name, ValueType type, JobCodec codec, String queue) {
  private static final String FIELD = "value";

  @Nullable
  Object run(JobSteps steps, Callable<?> function) throws Exception {
    steps.begin(name);
    boolean succeeded = false;
    try {
      Map<String, @Nullable Object> stored = steps.findReceived(name);
      Object value = decode(steps, stored != null ? stored : steps.saveReceived(name, encode(steps, function.call())));
      succeeded = true;
      return value;
    } finally {
      steps.end(name, succeeded);
    }
  }

  private Map<String, @Nullable Object> encode(JobSteps steps, @Nullable Object value) {
    try {
      Map<String, @Nullable Object> json = Collections.singletonMap(FIELD, codec.encode(FIELD, value));
      new RoundTrip(FIELD, queue, true).check(value, () -> codec.decode(FIELD, json, true, type));
      return json;
    } catch (IllegalArgumentException invalid) {
      throw steps.notSaved(name, invalid.getMessage());
    }
  }

  private @Nullable Object decode(JobSteps steps, Map<String, @Nullable Object> stored) {
    try {
      return codec.decode(FIELD, stored, true, type);
    } catch (IllegalArgumentException mismatch) {
      throw steps.invalid("the stored value of step " + name + " does not fit its type: " + mismatch.getMessage());
    }
  }
}

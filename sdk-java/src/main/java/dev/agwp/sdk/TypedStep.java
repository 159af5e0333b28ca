package dev.agwp.sdk;

import dev.agwp.sdk.internal.RoundTrip;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;

/** One call of {@link ClaimedJob#step}. Converts between the caller's type and the stored object, {@code {"value": ...}}. */
@NullMarked
record TypedStep(String name, Type type, JobCodec codec, String queue) {
  private static final String FIELD = "value";

  @Nullable
  Object run(JobSteps steps, Callable<?> function) throws Exception {
    steps.reserve(name);
    try {
      Map<String, @Nullable Object> stored = steps.findReceived(name);
      return decode(stored != null ? stored : steps.saveReceived(name, encode(function.call())));
    } catch (Exception | Error failed) {
      steps.release(name);
      throw failed;
    }
  }

  private Map<String, @Nullable Object> encode(@Nullable Object value) {
    try {
      Map<String, @Nullable Object> json = Collections.singletonMap(FIELD, codec.encode(value));
      new RoundTrip(FIELD, queue, true).check(value, () -> codec.decodeValues(json, type).get(FIELD));
      return json;
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException("step " + name + " was not saved: " + invalid.getMessage(), invalid);
    }
  }

  private @Nullable Object decode(Map<String, @Nullable Object> stored) {
    try {
      return codec.decodeValues(stored, type).get(FIELD);
    } catch (IOException mismatch) {
      throw new IllegalStateException("the stored value of step " + name + " is not a " + type.getTypeName(), mismatch);
    }
  }
}

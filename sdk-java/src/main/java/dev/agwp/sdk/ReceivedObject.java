package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A JSON object from the server. Its entries have rounded decimals, and it keeps the exact ones for typed values and digests. */
@NullMarked
final class ReceivedObject extends LinkedHashMap<String, @Nullable Object> {
  /** Reads every decimal of a payload as a Double. */
  static final ObjectMapper JSON = register(Transport.JSON.copy(), ReceivedObject::toDouble);

  private static final long serialVersionUID = 1;

  /** Null after Java deserialization. */
  private final transient @Nullable Object verbatim;

  private ReceivedObject(Map<String, @Nullable Object> verbatim, Function<BigDecimal, Number> rounding) {
    this.verbatim = verbatim;
    verbatim.forEach((key, value) -> put(key, copy(value, value, (leaf, same) -> leaf instanceof BigDecimal exact ? rounding.apply(exact) : leaf)));
  }

  /** Makes the mapper read the payloads and results of jobs and the values of steps as this class. */
  static ObjectMapper register(ObjectMapper mapper, Function<BigDecimal, Number> rounding) {
    return mapper.registerModule(new SimpleModule("received-objects").setMixInAnnotation(Job.class, JobFields.class)
        .setMixInAnnotation(Step.class, StepFields.class).addDeserializer(ReceivedObject.class, new Reader(rounding)));
  }

  /** Returns a copy with the exact decimals. Changes to the object, such as those of middleware, are kept. */
  static @Nullable Object exact(Map<String, @Nullable Object> object) {
    return copy(object, object instanceof ReceivedObject received ? received.verbatim : null,
        (leaf, original) -> original instanceof BigDecimal exact && toDouble(exact).equals(leaf) ? exact : leaf);
  }

  /** Parses the notation, which keeps the sign of -0.0. */
  static Double toDouble(BigDecimal exact) {
    return Double.valueOf(exact.toString());
  }

  /** Copies a tree. The function receives each leaf and the value at the same place in the original, which may be null. */
  private static @Nullable Object copy(@Nullable Object json, @Nullable Object original,
      BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> leaves) {
    if (json instanceof Map<?, ?> object) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
      object.forEach((key, value) -> copy.put(key, copy(value, original instanceof Map<?, ?> members ? members.get(key) : null, leaves)));
      return copy;
    }
    if (json instanceof List<?> array) {
      List<@Nullable Object> copy = new ArrayList<>();
      for (Object item : array) {
        copy.add(copy(item, original instanceof List<?> items && copy.size() < items.size() ? items.get(copy.size()) : null, leaves));
      }
      return copy;
    }
    return leaves.apply(json, original);
  }

  private interface JobFields {
    @JsonDeserialize(as = ReceivedObject.class)
    @SuppressWarnings("UnusedMethod") // Jackson reads the annotation of this mix-in.
    void setPayload(Map<String, Object> payload);

    @JsonDeserialize(as = ReceivedObject.class)
    @SuppressWarnings("UnusedMethod") // Jackson reads the annotation of this mix-in.
    void setResult(Map<String, Object> result);
  }

  private interface StepFields {
    @JsonDeserialize(as = ReceivedObject.class)
    @SuppressWarnings("UnusedMethod") // Jackson reads the annotation of this mix-in.
    void setValue(Map<String, Object> value);
  }

  private static final class Reader extends JsonDeserializer<ReceivedObject> {
    private static final TypeReference<Map<String, @Nullable Object>> OBJECT = new TypeReference<>() {};

    private final Function<BigDecimal, Number> rounding;

    Reader(Function<BigDecimal, Number> rounding) {
      this.rounding = rounding;
    }

    @Override
    public ReceivedObject deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      return new ReceivedObject(VerbatimDecimals.JSON.readValue(parser, OBJECT), rounding);
    }
  }
}

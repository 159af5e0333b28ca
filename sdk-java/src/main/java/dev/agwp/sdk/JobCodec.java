package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import dev.agwp.sdk.internal.AwaitedResult;
import dev.agwp.sdk.internal.DecodingRules;
import dev.agwp.sdk.internal.PlainDecimals;
import dev.agwp.sdk.internal.RequiredFields;
import dev.agwp.sdk.internal.ValueType;
import dev.agwp.sdk.model.SignalJobRequest;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Converts between typed values and the JSON objects of payloads and results. */
final class JobCodec {
  static final JobCodec DEFAULT = new JobCodec(DecodingRules.apply(Transport.JSON.copy()).disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
      .registerModule(RequiredFields.module(type -> true)).registerModule(Optionals.module()).registerModule(PlainDecimals.module()), true);

  private final ObjectMapper mapper;
  /** False for a user's mapper, whose own settings decide about nulls. */
  private final boolean checksElements;

  JobCodec(ObjectMapper mapper) {
    this(mapper, false);
  }

  private JobCodec(ObjectMapper mapper, boolean checksElements) {
    this.mapper = Objects.requireNonNull(mapper, "mapper");
    this.checksElements = checksElements;
  }

  /**
   * Decodes a payload.
   *
   * @throws DecodingRules.Mismatch if the payload does not fit the type
   * @throws IllegalArgumentException if no payload would fit, because Jackson cannot create the type
   */
  <P> P decode(Map<String, @Nullable Object> payload, Class<P> type) {
    return type.cast(Objects.requireNonNull(decode("payload", payload, false, new ValueType(type, List.of()))));
  }

  /** Decodes an object, or only its member {@code value}, and calls it {@code root} in errors. Throws as {@link #decode(Map, Class)} does. */
  @Nullable
  Object decode(String root, Map<String, @Nullable Object> object, boolean wrapped, ValueType type) {
    try (JsonParser parser = new ExactParser(object)) {
      parser.setCodec(mapper);
      ObjectReader reader = mapper.readerFor(mapper.constructType(type.type())).withoutRootName();
      Object value = wrapped && !movesToValue(parser) ? reader.readValue("null")
          : reader.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readValue(parser);
      if (checksElements) {
        type.requireElements(value);
      }
      return value;
    } catch (InvalidDefinitionException undecodableType) {
      // The worker's type is at fault, so the job must survive until the worker is fixed.
      throw new IllegalArgumentException(undecodableType.getOriginalMessage(), undecodableType);
    } catch (IOException | IllegalArgumentException failed) {
      // Without the cause, whose message contains the value.
      throw new DecodingRules.Mismatch(DecodingRules.describe(root, failed));
    }
  }

  /** Advances to the member {@code value}, and returns whether there is one. */
  private static boolean movesToValue(JsonParser parser) throws IOException {
    parser.nextToken();
    while (parser.nextValue() != JsonToken.END_OBJECT) {
      if ("value".equals(parser.currentName())) {
        return true;
      }
      parser.skipChildren();
    }
    return false;
  }

  Map<String, @Nullable Object> payload(@Nullable Object value) {
    if (encode("payload", value) instanceof Map<?, ?> object) {
      return withStringKeys(object);
    }
    throw new IllegalArgumentException(
        "a payload must be written as a JSON object, such as a record; got " + (value == null ? null : value.getClass().getName()));
  }

  /** Returns an object as it is, and any other value as the field {@code value}. Returns null for null. */
  @Nullable
  Map<String, @Nullable Object> result(@Nullable Object value) {
    return wrap("result", value);
  }

  /** Returns a request without a target, whose value has the form of a {@link #result}. */
  SignalJobRequest signal(String name, @Nullable Object value) {
    return new SignalJobRequest().name(name).value(wrap("signal", value));
  }

  /** Decodes a result or a signal's value, and calls it {@code root} in errors. Throws as {@link #decode(Map, Class)} does. */
  @Nullable
  Object unwrap(String root, @Nullable Map<String, @Nullable Object> stored, ValueType type) {
    boolean nullable = !(type.type() instanceof Class<?> raw && raw.isPrimitive());
    return AwaitedResult.decode(stored, nullable, (json, wrapped) -> decode(wrapped ? root + ".value" : root, json, wrapped, type),
        value -> encode(root, value));
  }

  private @Nullable Map<String, @Nullable Object> wrap(String root, @Nullable Object value) {
    Object json = encode(root, value);
    if (json instanceof Map<?, ?> object) {
      return withStringKeys(object);
    }
    return json == null ? null : Map.of("value", json);
  }

  /** Returns the value as maps, lists and scalars. Throws an IllegalArgumentException that calls it {@code root}. */
  @Nullable
  Object encode(String root, @Nullable Object value) {
    Object json;
    try {
      json = mapper.convertValue(value, Object.class);
    } catch (IllegalArgumentException | StackOverflowError unwritable) {
      throw new IllegalArgumentException(DecodingRules.describeUnwritable(root, unwritable));
    }
    requireFinite(json);
    return json;
  }

  /** Jackson would write NaN and the infinities as strings. */
  private static void requireFinite(@Nullable Object json) {
    if (json instanceof Map<?, ?> object) {
      requireFinite(object.values());
    } else if (json instanceof Collection<?> elements) {
      elements.forEach(JobCodec::requireFinite);
    } else if ((json instanceof Double || json instanceof Float) && !Double.isFinite(((Number) json).doubleValue())) {
      throw new IllegalArgumentException(json + " is not a JSON number");
    }
  }

  @SuppressWarnings("unchecked")
  private static Map<String, @Nullable Object> withStringKeys(Map<?, ?> jsonObject) {
    return (Map<String, @Nullable Object>) jsonObject;
  }
}

package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Converts between typed values and the JSON objects of payloads and results. */
final class JobCodec {
  static final JobCodec DEFAULT = new JobCodec(Transport.JSON.copy().enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
      .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT, DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
      .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS));

  private final ObjectMapper mapper;

  JobCodec(ObjectMapper mapper) {
    this.mapper = Objects.requireNonNull(mapper, "mapper");
  }

  /** The payload does not match its type. */
  static final class InvalidPayloadException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidPayloadException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  <P> P decode(Map<String, @Nullable Object> payload, Class<P> type) throws InvalidPayloadException {
    try (JsonParser parser = new ExactParser(payload)) {
      parser.setCodec(mapper);
      return mapper.readerFor(type).withoutRootName().readValue(parser);
    } catch (InvalidDefinitionException undecodableType) {
      // The worker's type is at fault, so the job must survive until the worker is fixed.
      throw new IllegalArgumentException(undecodableType.getMessage(), undecodableType);
    } catch (IOException | IllegalArgumentException failed) {
      throw new InvalidPayloadException(describe("payload", failed), failed);
    }
  }

  /** Decodes each member of an object as the given type. */
  Map<String, @Nullable Object> decodeValues(Map<String, @Nullable Object> object, Type type) throws IOException {
    JavaType map = mapper.getTypeFactory().constructMapType(Map.class, mapper.constructType(String.class), mapper.constructType(type));
    try (JsonParser parser = new ExactParser(object)) {
      parser.setCodec(mapper);
      return mapper.readerFor(map).withoutRootName().readValue(parser);
    }
  }

  /**
   * Decodes a stored result, or only its member {@code value}.
   *
   * @throws IllegalArgumentException if that JSON is not of this type
   */
  @Nullable
  Object decodeResult(Map<String, @Nullable Object> stored, boolean wrapped, Type type) {
    try (JsonParser parser = new ExactParser(stored)) {
      parser.setCodec(mapper);
      return wrapped ? decodeValues(stored, type).get("value") : mapper.readerFor(mapper.constructType(type)).withoutRootName().readValue(parser);
    } catch (IOException failed) {
      throw new IllegalArgumentException(describe("result", failed), failed);
    }
  }

  Map<String, @Nullable Object> payload(@Nullable Object value) {
    if (encode(value) instanceof Map<?, ?> object) {
      return withStringKeys(object);
    }
    throw new IllegalArgumentException(
        "a payload must be written as a JSON object, such as a record; got " + (value == null ? null : value.getClass().getName()));
  }

  /** Returns an object as it is, and any other value as the field {@code value}. Returns null for null. */
  @Nullable
  Map<String, @Nullable Object> result(@Nullable Object value) {
    Object json = encode(value);
    if (json instanceof Map<?, ?> object) {
      return withStringKeys(object);
    }
    return json == null ? null : Map.of("value", json);
  }

  @Nullable
  Object encode(@Nullable Object value) {
    Object json = mapper.convertValue(value, Object.class);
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

  /** Returns the path of the invalid field and the decoder's message, without Jackson's source location. */
  private static String describe(String root, Exception failed) {
    if (failed instanceof JsonMappingException mismatch) {
      return mismatch.getPath().stream().map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
          .collect(Collectors.joining("", root, ": ")) + mismatch.getOriginalMessage();
    }
    return root + ": " + (failed instanceof JsonProcessingException other ? other.getOriginalMessage() : failed.getMessage());
  }
}

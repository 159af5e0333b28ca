package dev.agwp.sdk.internal;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.util.ClassUtil;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads a scalar of the JDK only from its own kind of JSON value. Jackson's coercion settings are not enough: they still read a number as a time,
 * "NaN" as a double and 200 as the byte -56, and they reject the strings that {@code @JsonFormat} asks for.
 */
@NullMarked
@SuppressWarnings("serial") // Mappers are never serialized.
final class ExactScalar extends DelegatingDeserializer {
  private static final String TIME = "an RFC 3339 time with an offset";
  private static final Predicate<JsonToken> STRING = JsonToken.VALUE_STRING::equals;
  private static final Map<Class<?>, Rule> RULES = Map.of(
      Instant.class, new Rule(TIME, STRING, Instant::parse),
      OffsetDateTime.class, new Rule(TIME, STRING, OffsetDateTime::parse),
      ZonedDateTime.class, new Rule(TIME, STRING, ZonedDateTime::parse),
      Duration.class, new Rule("an ISO 8601 duration such as PT5S (in Go, send an agwp.Duration)", STRING, Duration::parse),
      BigDecimal.class, new Rule("a decimal", STRING.or(JsonToken::isNumeric), null),
      Number.class, new Rule("a number", JsonToken::isNumeric, null),
      char.class, new Rule("one character", STRING, null),
      Character.class, new Rule("one character", STRING, null),
      byte[].class, new Rule("a base64 string", STRING, null));

  private final Rule rule;

  /** What a type accepts. A parser, if there is one, replaces Jackson's. */
  private record Rule(String expected, Predicate<JsonToken> accepts, @Nullable Function<String, Object> parser) {}

  private ExactScalar(JsonDeserializer<?> standard, Rule rule) {
    super(standard);
    this.rule = rule;
  }

  @Override
  protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
    return new ExactScalar(standard, rule);
  }

  @Override
  public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) throws JsonMappingException {
    JsonDeserializer<?> exact = super.createContextual(context, property);
    JsonFormat.Value format = findFormatOverrides(context, property, handledType());
    // A field that declares its format is read in that format.
    return format.hasShape() || format.hasPattern()
        ? new ExactScalar(exact.getDelegatee(), new Rule(handledType().getSimpleName(), token -> true, null)) : exact;
  }

  @Override
  public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    Object value = rule.accepts().test(parser.currentToken()) ? read(parser, context) : null;
    boolean overflowed = (value instanceof Byte small && parser.isExpectedNumberIntToken() && small.intValue() != parser.getIntValue())
        || ((value instanceof Double || value instanceof Float) && Double.isInfinite(((Number) value).doubleValue()));
    if (value == null || overflowed) {
      throw new DecodingRules.Violation("expected " + rule.expected());
    }
    return value;
  }

  private @Nullable Object read(JsonParser parser, DeserializationContext context) throws IOException {
    try {
      return rule.parser() == null ? super.deserialize(parser, context) : rule.parser().apply(parser.getText());
    } catch (DateTimeException malformed) {
      return null;
    }
  }

  /** Applies the rules to a mapper's deserializers. */
  static final class Modifier extends BeanDeserializerModifier {
    @Override
    public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> standard) {
      Class<?> type = bean.getBeanClass();
      Rule rule = RULES.get(type);
      if (rule == null && (type.isPrimitive() || type.getName().startsWith("java."))) {
        rule = ruleOf(standard.logicalType(), type.getSimpleName());
      }
      return rule == null ? standard : new ExactScalar(standard, rule);
    }

    @Override
    public JsonDeserializer<?> modifyArrayDeserializer(DeserializationConfig config, ArrayType type, BeanDescription bean,
        JsonDeserializer<?> standard) {
      Rule rule = RULES.get(type.getRawClass());
      if (rule != null) {
        return new ExactScalar(standard, rule);
      }
      Class<?> element = type.getContentType().getRawClass();
      return element.isPrimitive() && element != char.class ? new PrimitiveArray(element) : standard;
    }

    private static @Nullable Rule ruleOf(@Nullable LogicalType kind, String name) {
      if (kind == null) {
        return null;
      }
      return switch (kind) {
        case Integer -> new Rule(name, JsonToken.VALUE_NUMBER_INT::equals, null);
        case Float -> new Rule(name, JsonToken::isNumeric, null);
        case Boolean -> new Rule(name, JsonToken::isBoolean, null);
        case Textual, DateTime, OtherScalar -> new Rule(name, STRING, null);
        default -> null;
      };
    }
  }

  /** Reads the elements as boxed values, because Jackson's readers of primitive arrays do not use the deserializer of the element. */
  private static final class PrimitiveArray extends JsonDeserializer<Object> {
    private final Class<?> element;

    PrimitiveArray(Class<?> element) {
      this.element = element;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      Object[] boxed = (Object[]) context.readValue(parser, ClassUtil.wrapperType(element).arrayType());
      Object array = Array.newInstance(element, boxed.length);
      for (int i = 0; i < boxed.length; i++) {
        if (boxed[i] == null) {
          throw JsonMappingException.wrapWithPath(new DecodingRules.Violation("expected " + element.getName()), array, i);
        }
        Array.set(array, i, boxed[i]);
      }
      return array;
    }
  }
}

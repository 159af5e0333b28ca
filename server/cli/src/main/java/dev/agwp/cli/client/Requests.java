package dev.agwp.cli.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts a user's JSON to a request of the SDK. Rejects a value that Jackson would change to fit the field, such as 1.5 for an integer. */
public final class Requests {
  /** RFC 3339, and the forms of {@code date} and {@code git log} that the server accepts too: a space for the T, and an offset such as +0200. */
  private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder().parseCaseInsensitive().append(DateTimeFormatter.ISO_LOCAL_DATE)
      .appendPattern("['T'][ ]").append(DateTimeFormatter.ISO_LOCAL_TIME).appendPattern("[ ][XXX][X]").toFormatter(Locale.ROOT)
      .withResolverStyle(ResolverStyle.STRICT);
  private static final ObjectMapper STRICT = strictMapper();

  private Requests() {}

  /**
   * Returns the request.
   *
   * @throws IllegalArgumentException with a message such as "priority must be an integer"
   */
  public static <T> T from(JsonNode fields, Class<T> type) {
    try {
      return STRICT.treeToValue(fields, type);
    } catch (JsonMappingException invalid) {
      String field = invalid.getPath().stream().map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
          .collect(Collectors.joining()).replaceFirst("^\\.", "");
      String rule = invalid instanceof UnrecognizedPropertyException ? "is not a known field"
          : invalid instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null ? "must be " + describe(mismatch.getTargetType())
          : "is out of range";
      throw new IllegalArgumentException((field + " " + rule).strip(), invalid);
    } catch (JsonProcessingException invalid) {
      throw new IllegalArgumentException(invalid.getOriginalMessage(), invalid);
    }
  }

  private static String describe(Class<?> type) {
    if (type.isEnum()) {
      return "one of " + constants(type).map(Object::toString).collect(Collectors.joining(", "));
    }
    return List.class.isAssignableFrom(type) ? "an array"
        : Map.<Class<?>, String>of(String.class, "a string", Integer.class, "an integer", Long.class, "an integer", Boolean.class, "true or false",
            OffsetDateTime.class, "an RFC 3339 time such as 2030-01-31T12:00:00Z").getOrDefault(type, "an object");
  }

  /** Omits the constant that the SDK uses for the values of a newer server. */
  private static Stream<?> constants(Class<?> type) {
    return Stream.of(type.getEnumConstants()).filter(constant -> !constant.toString().equals("unknown_default_open_api"));
  }

  private static ObjectMapper strictMapper() {
    SimpleModule module = new SimpleModule().addDeserializer(OffsetDateTime.class, new TimestampReader())
        .addDeserializer(Integer.class, new IntegerReader<>(Integer.class, BigDecimal::intValueExact))
        .addDeserializer(Long.class, new IntegerReader<>(Long.class, BigDecimal::longValueExact));
    module.setDeserializerModifier(new StrictEnums());
    ObjectMapper mapper = Json.MAPPER.copy().registerModule(module);
    for (CoercionInputShape shape : List.of(CoercionInputShape.Integer, CoercionInputShape.Float, CoercionInputShape.Boolean,
        CoercionInputShape.String, CoercionInputShape.EmptyString)) {
      mapper.coercionConfigDefaults().setCoercion(shape, CoercionAction.Fail);
    }
    return mapper;
  }

  /** Accepts what the server accepts: a decimal such as 1.0, and a string for a 64-bit field. */
  private static final class IntegerReader<T> extends JsonDeserializer<T> {
    private final Class<T> type;
    private final Function<BigDecimal, T> exactValue;

    IntegerReader(Class<T> type, Function<BigDecimal, T> exactValue) {
      this.type = type;
      this.exactValue = exactValue;
    }

    @Override
    public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      boolean isNumber = parser.currentToken().isNumeric() || (type == Long.class && parser.getText().matches("-?[0-9]+"));
      if (!isNumber || new BigDecimal(parser.getText()).stripTrailingZeros().scale() > 0) {
        throw MismatchedInputException.from(parser, type, "not an integer");
      }
      // Jackson wraps the ArithmeticException of an overflow.
      return exactValue.apply(new BigDecimal(parser.getText()));
    }
  }

  private static final class TimestampReader extends JsonDeserializer<OffsetDateTime> {
    @Override
    public OffsetDateTime deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      try {
        return OffsetDateTime.parse(parser.getText(), TIMESTAMP);
      } catch (DateTimeParseException invalid) {
        throw MismatchedInputException.from(parser, OffsetDateTime.class, invalid.getMessage());
      }
    }
  }

  private static final class StrictEnums extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public JsonDeserializer<?> modifyEnumDeserializer(DeserializationConfig config, JavaType type, BeanDescription bean,
        JsonDeserializer<?> lenient) {
      return new JsonDeserializer<Object>() {
        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
          String text = parser.getText();
          return constants(type.getRawClass()).filter(constant -> constant.toString().equals(text)).findFirst()
              .orElseThrow(() -> MismatchedInputException.from(parser, type.getRawClass(), "unknown value"));
        }
      };
    }
  }
}

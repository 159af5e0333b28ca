package dev.agwp.cli.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.agwp.spec.text.CiCommandFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;

/** Writes the SDK's models as the server sent them: with exact numbers, the server's timestamp format, and the fields of a newer server. */
public final class Json {
  /** Keeps the keys and digits of a payload. Writes ASCII, because the output passes through the encoding of the user's terminal. */
  public static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
      .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
      .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
      .streamReadConstraints(StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).maxNumberLength(Integer.MAX_VALUE).build())
      .build())
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
      .annotationIntrospector(new OmitAbsentFields())
      .addModule(new SimpleModule().addSerializer(OffsetDateTime.class, new TimestampWriter()))
      .build();

  private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private Json() {}

  /** Returns a model, tree, map or list as one line of {@code --json} output. */
  public static String line(Object value) {
    try {
      return CiCommandFilter.applyToJson(MAPPER.writeValueAsString(value));
    } catch (JsonProcessingException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  /** Returns the tree that parsing the server's response would give. {@code valueToTree} would give other node types, which are not equal. */
  public static JsonNode tree(Object value) {
    try {
      return MAPPER.readTree(MAPPER.writeValueAsString(value));
    } catch (JsonProcessingException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  /** Formats a time as the server does, such as {@code 2026-01-31T12:00:00.000Z}. */
  public static String timestamp(OffsetDateTime time) {
    return TIMESTAMP.format(time);
  }

  private static final class TimestampWriter extends JsonSerializer<OffsetDateTime> {
    @Override
    public void serialize(OffsetDateTime time, JsonGenerator out, SerializerProvider provider) throws IOException {
      out.writeString(timestamp(time));
    }
  }

  /** A model would write null for a field that the server omitted. A null inside a payload is kept. */
  private static final class OmitAbsentFields extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated member) {
      return member.hasAnnotation(JsonInclude.class) ? JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS)
          : JsonInclude.Value.empty();
    }
  }
}

package dev.agwp.server.http.message;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times between the database's milliseconds, the generated messages and RFC 3339. */
public final class Timestamps {
  // Not SSS, which Java 17 works out with BigDecimal.
  private static final DateTimeFormatter MILLIS_UTC = new DateTimeFormatterBuilder().appendPattern("uuuu-MM-dd'T'HH:mm:ss.")
      .appendValue(ChronoField.MILLI_OF_SECOND, 3).appendLiteral('Z').toFormatter();
  // The range of google.protobuf.Timestamp, so that each time can be said in both formats.
  private static final int YEAR_MIN = 1;
  private static final int YEAR_MAX = 9999;
  /** RFC 3339 has offsets up to 23:59, Java up to 18:00. */
  private static final Pattern FAR_OFFSET = Pattern.compile("(.+)([+-])(1[89]|2[0-3]):([0-5][0-9])");
  /** Also matches the output of {@code date --rfc-3339=seconds}, {@code date +%FT%T%z} and {@code git log --format=%ci}. */
  private static final Pattern COMMON_FORMS =
      Pattern.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})[Tt ]([0-9:.]+) ?(?:[Zz]|([+-][0-9]{2})(?::?([0-9]{2}))?)");

  private Timestamps() {}

  /** Null for null. */
  public static OffsetDateTime ofMillis(Long epochMs) {
    return epochMs == null ? null : Instant.ofEpochMilli(epochMs).atOffset(ZoneOffset.UTC);
  }

  /** As JSON has it, for a sentence. */
  public static String text(long epochMs) {
    return MILLIS_UTC.format(ofMillis(epochMs));
  }

  /** Null for null. */
  public static Long toMillis(OffsetDateTime time) {
    return time == null ? null : time.toInstant().toEpochMilli();
  }

  /** Parses RFC 3339, also with a space for the T or an offset such as +0200. Returns null if the time is malformed or out of range. */
  public static OffsetDateTime parse(String text) {
    try {
      OffsetDateTime utc = inUtc(toRfc3339(text));
      return utc.getYear() >= YEAR_MIN && utc.getYear() <= YEAR_MAX ? utc : null;
    } catch (DateTimeException malformed) {
      return null;
    }
  }

  private static String toRfc3339(String text) {
    Matcher time = COMMON_FORMS.matcher(text);
    if (!time.matches()) {
      return text;
    }
    String offset = time.group(3) == null ? "Z" : time.group(3) + ":" + Objects.requireNonNullElse(time.group(4), "00");
    return time.group(1) + "T" + time.group(2) + offset;
  }

  private static OffsetDateTime inUtc(String text) {
    Matcher far = FAR_OFFSET.matcher(text);
    if (!far.matches()) {
      return OffsetDateTime.parse(text).withOffsetSameInstant(ZoneOffset.UTC);
    }
    Duration offset = Duration.parse(far.group(2) + "PT" + far.group(3) + "H" + far.group(4) + "M");
    return LocalDateTime.parse(far.group(1)).atOffset(ZoneOffset.UTC).minus(offset);
  }

  static final class Reader extends StdScalarDeserializer<OffsetDateTime> {
    Reader() {
      super(OffsetDateTime.class);
    }

    @Override
    public OffsetDateTime deserialize(JsonParser parser, DeserializationContext context) throws IOException {
      OffsetDateTime time = parser.currentToken() == JsonToken.VALUE_STRING ? parse(parser.getText()) : null;
      if (time == null) {
        throw context.weirdStringException(parser.getText(), OffsetDateTime.class, "not an RFC 3339 time");
      }
      return time;
    }
  }

  static final class Writer extends StdScalarSerializer<OffsetDateTime> {
    Writer() {
      super(OffsetDateTime.class);
    }

    @Override
    public void serialize(OffsetDateTime time, JsonGenerator json, SerializerProvider provider) throws IOException {
      json.writeString(MILLIS_UTC.format(time.withOffsetSameInstant(ZoneOffset.UTC)));
    }
  }
}

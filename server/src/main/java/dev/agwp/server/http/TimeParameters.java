package dev.agwp.server.http;

import dev.agwp.server.http.message.Timestamps;
import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.time.OffsetDateTime;
import java.util.regex.Pattern;

/** Has Jersey refuse a parameter by its name when it is no time. */
final class TimeParameters implements ParamConverterProvider, ParamConverter<OffsetDateTime> {
  /** A plus sign in a query decodes as a space. Between a time of day and an offset, a space can mean nothing else. */
  private static final Pattern UNESCAPED_PLUS = Pattern.compile("(?<=:[0-9]{2}|\\.[0-9]{1,9}) {1,2}(?=[0-9]{2}(:?[0-9]{2})?$)");

  @Override
  @SuppressWarnings("unchecked")
  public <T> ParamConverter<T> getConverter(Class<T> type, Type genericType, Annotation[] annotations) {
    return type == OffsetDateTime.class ? (ParamConverter<T>) this : null;
  }

  @Override
  public OffsetDateTime fromString(String text) {
    OffsetDateTime time = text == null ? null : Timestamps.parse(UNESCAPED_PLUS.matcher(text).replaceFirst("+"));
    if (text != null && time == null) {
      throw new IllegalArgumentException("not an RFC 3339 time");
    }
    return time;
  }

  @Override
  public String toString(OffsetDateTime time) {
    return Timestamps.text(Timestamps.toMillis(time));
  }
}

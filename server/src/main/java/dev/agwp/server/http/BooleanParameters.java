package dev.agwp.server.http;

import jakarta.annotation.Nullable;
import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;

/** Rejects a boolean parameter other than true or false. Jersey would read any other value, such as 1, as false. */
final class BooleanParameters implements ParamConverterProvider, ParamConverter<Boolean> {
  @Override
  @Nullable
  @SuppressWarnings("unchecked")
  public <T> ParamConverter<T> getConverter(Class<T> type, Type genericType, Annotation[] annotations) {
    return type == Boolean.class ? (ParamConverter<T>) this : null;
  }

  @Override
  @Nullable
  public Boolean fromString(@Nullable String text) {
    if (text != null && !text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
      throw new IllegalArgumentException("not a boolean");
    }
    return text == null ? null : Boolean.valueOf(text);
  }

  @Override
  public String toString(Boolean value) {
    return value.toString();
  }
}

package dev.agwp.sdk.internal;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.NumberSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializerBase;
import dev.agwp.sdk.nullness.Nullable;
import java.math.BigDecimal;

/** Writes decimal strings without an exponent, which {@code BigDecimal.toString} uses for values such as 1E-8. Public only for the Kotlin SDK. */
@SuppressWarnings("serial") // Mappers are never serialized.
public final class PlainDecimals {
  /** Jackson's limit. Without one, 1E+999999999 would fill the heap. */
  private static final int SCALE_MAX = 9_999;

  private PlainDecimals() {}

  /** Returns a module for the BigDecimal fields that {@code @JsonFormat} declares as strings. */
  public static SimpleModule module() {
    return new SimpleModule("agwp-plain-decimals").addSerializer(BigDecimal.class, new ByFormat());
  }

  /**
   * Returns the value as it is read from its plain string: 1E+2 becomes 100, and 9.90 keeps its scale.
   *
   * @throws IllegalArgumentException if the plain string would be too long
   */
  public static BigDecimal normalize(BigDecimal value) {
    if (value.scale() < -SCALE_MAX || value.scale() > SCALE_MAX) {
      throw new IllegalArgumentException("the scale of a decimal must be between -" + SCALE_MAX + " and " + SCALE_MAX);
    }
    return value.scale() < 0 ? value.setScale(0) : value;
  }

  private static final class ByFormat extends NumberSerializer {
    ByFormat() {
      super(BigDecimal.class);
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, @Nullable BeanProperty property) {
      return findFormatOverrides(provider, property, BigDecimal.class).getShape() == JsonFormat.Shape.STRING ? new AsString() : this;
    }
  }

  private static final class AsString extends ToStringSerializerBase {
    AsString() {
      super(BigDecimal.class);
    }

    @Override
    public String valueToString(Object value) {
      return normalize((BigDecimal) value).toPlainString();
    }
  }
}

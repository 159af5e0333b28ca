package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.math.BigDecimal;

/** Reads as a BigDecimal what a Double would round. Jackson's own option gives no Double at all, and fails at an exponent that no BigDecimal has. */
final class ExactDecimals extends JsonDeserializer<Number> {
  static final ObjectMapper JSON = Transport.JSON.copy().registerModule(new SimpleModule().addDeserializer(Number.class, new ExactDecimals()));

  private ExactDecimals() {}

  @Override
  public Number deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    Number usual = parser.getNumberValue();
    if (!(usual instanceof Double rounded)) {
      return usual;
    }
    try {
      BigDecimal exact = new BigDecimal(parser.getText());
      return Double.isFinite(rounded) && BigDecimal.valueOf(rounded).compareTo(exact) == 0 ? usual : exact;
    } catch (NumberFormatException beyondAll) {
      return usual;
    }
  }
}

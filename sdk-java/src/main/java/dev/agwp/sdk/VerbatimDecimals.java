package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.math.BigDecimal;

/** Reads every decimal as a BigDecimal that keeps its notation. */
final class VerbatimDecimals extends JsonDeserializer<Number> {
  static final ObjectMapper JSON = Transport.JSON.copy().registerModule(new SimpleModule().addDeserializer(Number.class, new VerbatimDecimals()));

  private VerbatimDecimals() {}

  @Override
  public Number deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    try {
      return parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? new Literal(parser.getText()) : parser.getNumberValue();
    } catch (NumberFormatException exponentOutOfRange) {
      return parser.getNumberValue();
    }
  }

  /** A plain BigDecimal keeps its digits but not its notation: it prints 1.0E10 as 1.0E+10. Jackson writes what toString returns. */
  private static final class Literal extends BigDecimal {
    private static final long serialVersionUID = 1;

    private final String text;

    Literal(String text) {
      super(text);
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }
}

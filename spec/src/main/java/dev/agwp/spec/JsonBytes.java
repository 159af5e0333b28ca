package dev.agwp.spec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** The JSON object that a bytes field carries, for example {@code payload}. */
final class JsonBytes {
  /** Above the contract's limit, which the server checks alike for both formats; this one only guards the stack. */
  private static final int DEPTH_MAX = 100;

  private static final ObjectMapper STRICT = JsonMapper.builder(JsonFactory.builder()
      .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
      // Else thousands of the keys that callers have sent are kept for good. How long one can be is bounded by its message.
      .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
      .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).maxNameLength(Integer.MAX_VALUE).build())
      .build())
      .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
      .build();

  private JsonBytes() {}

  /** A node that holds the tokens of the object, and is no tree of it. */
  static JsonNode object(byte[] utf8, String place) throws MalformedMessage {
    TokenBuffer tokens = new TokenBuffer(STRICT, false);
    try (JsonParser json = STRICT.createParser(StandardCharsets.UTF_8.newDecoder()
        .onMalformedInput(CodingErrorAction.REPORT)
        .onUnmappableCharacter(CodingErrorAction.REPORT)
        .decode(ByteBuffer.wrap(utf8))
        .toString())) {
      copyOneValue(json, tokens);
    } catch (CharacterCodingException notUtf8) {
      throw new MalformedMessage(place, "must be the UTF-8 bytes of a JSON object");
    } catch (IOException malformed) {
      throw new MalformedMessage(place,
          "must be one well-formed JSON object without duplicate keys, nested at most 64 deep");
    } catch (NumberFormatException tooLarge) {
      // Of an exponent beyond what a BigDecimal can have.
      throw new MalformedMessage(place, "contains a number whose exponent is out of range");
    }
    if (tokens.firstToken() != JsonToken.START_OBJECT) {
      throw new MalformedMessage(place, "must be a JSON object");
    }
    return new POJONode(tokens);
  }

  private static void copyOneValue(JsonParser json, TokenBuffer tokens) throws IOException {
    while (json.nextToken() != null) {
      tokens.copyCurrentEventExact(json);
      if (json.getParsingContext().inRoot() && json.nextToken() != null) {
        throw new JsonParseException(json, "unexpected content follows the object");
      }
    }
  }

  /** Of a message, with those of the objects that it carries. */
  static JsonParser tokens(ObjectNode message) {
    try (TokenBuffer tokens = new TokenBuffer(STRICT, false)) {
      STRICT.writeValue(tokens, message);
      return tokens.asParser();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  static ObjectNode tree(JsonParser message) {
    try {
      return STRICT.readTree(message);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}

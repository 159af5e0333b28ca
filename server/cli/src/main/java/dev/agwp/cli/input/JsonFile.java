package dev.agwp.cli.input;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import dev.agwp.cli.client.Json;
import dev.agwp.spec.text.InvalidInputException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Reads a request from a file, or from standard input if the file is {@code -}. */
public final class JsonFile {
  private static final String STANDARD_INPUT = "-";
  /** Well above any request that a server accepts. It keeps a wrong file from exhausting the heap. */
  private static final int MAX_MEBIBYTES = 16;
  private static final int MAX_BYTES = MAX_MEBIBYTES << 20;
  /** Jackson rejects malformed UTF-8 only if it canonicalizes names. Otherwise it would replace the bytes, and so corrupt the payload. */
  private static final JsonFactory PARSERS = Json.MAPPER.getFactory().rebuild().enable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
      .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW).build();

  private JsonFile() {}

  /** Returns the file's name for error messages. */
  public static String label(String file) {
    return file.equals(STANDARD_INPUT) ? "Standard input" : file;
  }

  /**
   * Reads the object in a file.
   *
   * @throws InvalidInputException if the file is unreadable, or if {@link #parse} rejects its content
   */
  public static JsonNode read(String file) {
    try (InputStream in = file.equals(STANDARD_INPUT) ? System.in : new FileInputStream(file)) {
      byte[] json = in.readNBytes(MAX_BYTES + 1);
      if (json.length > MAX_BYTES) {
        throw new InvalidInputException(label(file) + " exceeds " + MAX_MEBIBYTES + " MiB, which is too large for a job");
      }
      return parse(label(file), json);
    } catch (IOException unreadable) {
      throw new InvalidInputException("Cannot read --file: " + unreadable.getMessage());
    }
  }

  /**
   * Parses the content of a file or an argument. Jackson detects the encoding.
   *
   * @throws InvalidInputException unless the content is exactly one JSON value without duplicate keys
   */
  public static JsonNode parse(String label, byte[] json) {
    try (JsonParser parser = PARSERS.createParser(json)) {
      if (parser.nextToken() == null) {
        throw new InvalidInputException(label + " is empty; it must contain a JSON object");
      }
      JsonNode value = readWithUniqueKeys(label, parser);
      if (parser.nextToken() != null) {
        throw new InvalidInputException(label + " must contain one JSON object, but more follows" + position(parser.currentTokenLocation()));
      }
      return value;
    } catch (JsonProcessingException invalid) {
      // Jackson's remarks on its own configuration are of no use here.
      String reason = invalid.getOriginalMessage().replaceFirst("(?s)(: enable `| \\((start marker|for \\w+ starting|not recognized as one)).*", "");
      String position = invalid.getLocation() == null ? "" : position(invalid.getLocation());
      throw new InvalidInputException(label + (reason.startsWith("Invalid UTF-8") ? " is not valid UTF-8; save it as UTF-8"
          : " is not valid JSON" + position + ": " + reason));
    } catch (IOException undecodable) {
      throw new InvalidInputException(label + " is not valid UTF-8; save it as UTF-8");
    } catch (NumberFormatException outOfRange) {
      throw new InvalidInputException(label + " contains a number whose exponent is out of range");
    }
  }

  /** The server would reject a duplicate key, but a command sends the parsed request, which has only the last value. */
  private static JsonNode readWithUniqueKeys(String label, JsonParser parser) throws IOException {
    try {
      return Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY).readTree(parser);
    } catch (MismatchedInputException duplicate) {
      throw new InvalidInputException(label + " repeats the key " + parser.getParsingContext().pathAsPointer() + " at line "
          + parser.currentTokenLocation().getLineNr() + "; remove one of the values");
    }
  }

  private static String position(JsonLocation location) {
    return " at line " + location.getLineNr() + ", column " + location.getColumnNr();
  }
}

package dev.agwp.cli.input;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import dev.agwp.cli.client.Server;
import dev.agwp.spec.text.DisplayText;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Reads a request from a file, or from standard input if the file is {@code -}. */
public final class JsonFile {
  private static final String STANDARD_INPUT = "-";
  /** Well above any request that a server accepts. It keeps a wrong file from exhausting the heap. */
  private static final int MAX_MEBIBYTES = 16;
  private static final int MAX_BYTES = MAX_MEBIBYTES << 20;

  private JsonFile() {}

  /** Returns the file's name for error messages. */
  public static String label(String file) {
    return file.equals(STANDARD_INPUT) ? "Standard input" : file;
  }

  /**
   * Returns the file's content, which is exactly one JSON value.
   *
   * @throws IOException with a message for the user, if the file is unreadable or has any other content
   */
  public static String read(String file) throws IOException {
    String json = decode(label(file), bytes(file));
    try (JsonParser parser = Server.JSON.createParser(json)) {
      if (parser.nextToken() == null) {
        throw new IOException(label(file) + " is empty; it must contain a JSON object");
      }
      parser.skipChildren();
      if (parser.nextToken() != null) {
        throw new IOException(label(file) + " must contain one JSON object, but more follows" + position(parser.currentTokenLocation()));
      }
      return json;
    } catch (JsonProcessingException invalid) {
      // Jackson's remarks on its own configuration are of no use here.
      String reason = invalid.getOriginalMessage().replaceFirst("(?s)(: enable `| \\((start marker|for \\w+ starting|not recognized as one)).*", "");
      String position = invalid.getLocation() == null ? "" : position(invalid.getLocation());
      throw new IOException(label(file) + " is not valid JSON" + position + ": " + DisplayText.printable(reason), invalid);
    }
  }

  private static byte[] bytes(String file) throws IOException {
    try (InputStream in = file.equals(STANDARD_INPUT) ? System.in : new FileInputStream(file)) {
      return in.readNBytes(MAX_BYTES + 1);
    } catch (IOException unreadable) {
      throw new IOException("Cannot read --file: " + unreadable.getMessage(), unreadable);
    }
  }

  /** Accepts UTF-8, and the UTF-16 with a byte order mark that Windows PowerShell writes. Malformed bytes would corrupt the payload. */
  private static String decode(String label, byte[] bytes) throws IOException {
    if (bytes.length > MAX_BYTES) {
      throw new IOException(label + " exceeds " + MAX_MEBIBYTES + " MiB, which is too large for a job");
    }
    // Both byte order marks of UTF-16 start with a byte that never occurs in UTF-8.
    Charset charset = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xfe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    try {
      String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (CharacterCodingException malformed) {
      throw new IOException(label + " is not valid " + charset + "; save it as UTF-8", malformed);
    }
  }

  private static String position(JsonLocation location) {
    return " at line " + location.getLineNr() + ", column " + location.getColumnNr();
  }
}

package dev.agwp.cli.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.agwp.cli.client.Server;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds keys that occur twice in a JSON object. The server would reject them, but a command parses the request and sends only the last value. */
public final class DuplicateKeys {
  private DuplicateKeys() {}

  /**
   * Returns an error message for the first repetition, if there is one.
   *
   * @param label names the file or argument
   * @param json starts with a valid JSON object
   */
  public static Optional<String> find(String label, String json) {
    Deque<Set<String>> openObjects = new ArrayDeque<>();
    try (JsonParser parser = Server.JSON.createParser(json)) {
      do {
        JsonToken token = parser.nextToken();
        if (token == JsonToken.START_OBJECT) {
          openObjects.push(new HashSet<>());
        } else if (token == JsonToken.END_OBJECT) {
          openObjects.pop();
        } else if (token == JsonToken.FIELD_NAME && !openObjects.element().add(parser.currentName())) {
          return Optional.of(DisplayText.printable(label + " repeats the key " + parser.getParsingContext().pathAsPointer() + " at line "
              + parser.currentTokenLocation().getLineNr() + "; remove one of the values"));
        }
      } while (!openObjects.isEmpty());
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
    return Optional.empty();
  }
}

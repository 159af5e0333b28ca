package dev.agwp.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The value of a {@code $ref} without a target, and where it was written. Most such references are an error only when they are followed, and by then
 * the document has been joined, converted and copied. Copies of a tree share its string nodes, so the location survives.
 */
public final class DanglingReference extends TextNode {
  private static final long serialVersionUID = 1;
  private static final String REF = "$ref";

  private final String written;
  private final String location;

  private DanglingReference(String value, String written, String location) {
    super(value);
    this.written = written;
    this.location = location;
  }

  /** Records the location, such as {@code api.yaml:12}, in an object that has a {@code $ref}. */
  static void mark(ObjectNode referring, String location) {
    String written = referring.get(REF).asText();
    referring.set(REF, new DanglingReference(written, written, location));
  }

  /** Changes the {@code $ref} of an object, and keeps a recorded location. */
  public static void redirect(ObjectNode referring, String to) {
    referring.set(REF,
        referring.get(REF) instanceof DanglingReference old ? new DanglingReference(to, old.written, old.location) : TextNode.valueOf(to));
  }

  /**
   * Returns the error for an object whose {@code $ref} cannot be followed, if the location is known.
   *
   * @param document searched for an equal reference, because the comparison also builds references from their strings
   */
  public static Optional<IllegalArgumentException> error(JsonNode referring, JsonNode document) {
    JsonNode value = referring.path(REF);
    return Stream.concat(Stream.of(value), document.findValues(REF).stream()).filter(value::equals).filter(DanglingReference.class::isInstance)
        .map(DanglingReference.class::cast).findFirst().map(found -> new ReferenceException(found.location, found.written,
            "points to a target that does not exist"));
  }
}

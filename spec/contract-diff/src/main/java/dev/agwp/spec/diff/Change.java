package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Trees;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * One difference between two contracts.
 *
 * @param place where, for example {@code HeartbeatJobRequest.fencing_token} or {@code claimJob 200 application/json}
 * @param before what stood there; empty for an addition
 * @param after what stands there; empty for a removal
 * @param detail a full sentence with supporting facts, such as a string that a pattern rejects; empty if there are none. It is not part of the
 *     change's identity.
 */
public record Change(Rule rule, String place, String before, String after, String detail) {
  private static final Pattern SPACES = Pattern.compile("\\s+");

  public Change(Rule rule, String place, String before, String after) {
    this(rule, place, before, after, "");
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Change that && rule == that.rule && place.equals(that.place) && before.equals(that.before) && after.equals(that.after);
  }

  @Override
  public int hashCode() {
    return Objects.hash(rule, place, before, after);
  }

  /** What a document says, in one line; empty where it says nothing. */
  public static String text(JsonNode node) {
    String text = node.isMissingNode() ? "" : node.isTextual() ? node.asText() : Trees.toJson(node);
    return SPACES.matcher(text.strip()).replaceAll(" ");
  }
}

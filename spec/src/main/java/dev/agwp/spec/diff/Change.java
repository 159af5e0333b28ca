package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Trees;
import java.util.regex.Pattern;

/**
 * One difference between two contracts.
 *
 * @param place where, for example {@code HeartbeatJobRequest.fencing_token} or {@code claimJob 200 application/json}
 * @param before what stood there; empty for an addition
 * @param after what stands there; empty for a removal
 */
public record Change(Rule rule, String place, String before, String after) {
  private static final Pattern SPACES = Pattern.compile("\\s+");

  /** What a document says, in one line; empty where it says nothing. */
  public static String text(JsonNode node) {
    String text = node.isMissingNode() ? "" : node.isTextual() ? node.asText() : Trees.toJson(node);
    return SPACES.matcher(text.strip()).replaceAll(" ");
  }
}

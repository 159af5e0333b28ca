package dev.agwp.compat.replay.conversations;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * One value that somebody may send for a property.
 *
 * @param value as {@link Template} writes it; null for none at all
 * @param forms in which of the formats it can be said
 */
record Variant(String label, JsonNode value, Forms forms) {
  enum Forms { BOTH, JSON, PROTOBUF }

  boolean isIn(boolean protobuf) {
    return forms == Forms.BOTH || forms == (protobuf ? Forms.PROTOBUF : Forms.JSON);
  }
}

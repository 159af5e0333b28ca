package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the media types of a body, parameter or header, with their schemas and encodings. */
final class ContentDiff {
  private static final Pattern SEMICOLON = Pattern.compile("\\s*;\\s*");
  private static final String SCHEMA = "schema";
  private static final String ITEM_SCHEMA = "itemSchema";

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final SchemaDiff schemas;

  ContentDiff(Document before, Document after, Changes changes, SchemaDiff schemas) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.schemas = schemas;
  }

  void compare(String place, JsonNode old, JsonNode now, Direction direction) {
    boolean request = direction == Direction.REQUEST;
    Map<String, JsonNode> was = mediaTypes(before, old);
    Map<String, JsonNode> is = mediaTypes(after, now);
    Map<String, JsonNode> added = new LinkedHashMap<>(is);
    was.forEach((type, body) -> successor(type, is).ifPresentOrElse(same -> {
      added.remove(same.getKey());
      if (!same.getKey().equals(type)) {
        changes.add(Rule.MEDIA_TYPE_REWRITTEN, place, type, same.getKey());
      }
      bodies(place, same.getKey(), body, same.getValue(), direction);
      encodings(place + " " + same.getKey(), body, same.getValue(), direction);
    }, () -> removed(place, type, body, is, direction)));
    added.forEach((type, body) -> {
      changes.added(request ? Rule.REQUEST_MEDIA_TYPE_ADDED : Rule.RESPONSE_MEDIA_TYPE_ADDED, place, type);
      range(type, was).ifPresent(range -> bodies(place, type, range.getValue(), body, direction));
    });
    String oldFirst = was.keySet().stream().findFirst().orElse("");
    String newFirst = is.keySet().stream().findFirst().orElse("");
    successor(oldFirst, is).filter(same -> !areEquivalent(oldFirst, newFirst) || !same.getValue().equals(is.get(newFirst))).ifPresent(
        same -> changes.add(request ? Rule.REQUEST_MEDIA_TYPE_ORDER_CHANGED : Rule.RESPONSE_MEDIA_TYPE_ORDER_CHANGED, place, oldFirst, newFirst));
  }

  /** A request may widen to a range, and a response may narrow from one. */
  private void removed(String place, String type, JsonNode body, Map<String, JsonNode> is, Direction direction) {
    boolean request = direction == Direction.REQUEST;
    Optional<Map.Entry<String, JsonNode>> other =
        request ? range(type, is) : is.entrySet().stream().filter(each -> narrows(type, body, each.getKey())).findFirst();
    if (other.isEmpty()) {
      changes.removed(request ? Rule.REQUEST_MEDIA_TYPE_REMOVED : Rule.RESPONSE_MEDIA_TYPE_REMOVED, place, type);
      return;
    }
    changes.add(Rule.MEDIA_TYPE_COVERED, place, type, other.get().getKey());
    // The body of a response is compared with that of its range when its media type is added.
    if (request) {
      bodies(place, other.get().getKey(), body, other.get().getValue(), direction);
    }
  }

  /** Generators write a range for a structured body that they send as JSON, so only JSON can replace that range. */
  private boolean narrows(String range, JsonNode body, String type) {
    ObjectNode schema = before.schema(body.path(SCHEMA));
    boolean structured = schema.has("properties") || schema.path("type").asText().matches("object|array");
    return HttpNames.covers(range, type) && (!structured || HttpNames.isJson(type));
  }

  /** The most specific range that includes a media type. */
  private static Optional<Map.Entry<String, JsonNode>> range(String type, Map<String, JsonNode> types) {
    return types.entrySet().stream().filter(each -> HttpNames.covers(each.getKey(), type)).max(Comparator.comparing(each -> each.getKey().length()));
  }

  private static Optional<Map.Entry<String, JsonNode>> successor(String type, Map<String, JsonNode> types) {
    return types.entrySet().stream().filter(each -> types.containsKey(type) ? each.getKey().equals(type) : areEquivalent(type, each.getKey()))
        .findFirst();
  }

  private static boolean areEquivalent(String one, String other) {
    return one.equals(other) || HttpNames.mediaType(one).equals(HttpNames.mediaType(other));
  }

  private static Map<String, JsonNode> mediaTypes(Document document, JsonNode content) {
    Map<String, JsonNode> types = new LinkedHashMap<>();
    content.forEachEntry((type, body) -> types.put(SEMICOLON.matcher(type.toLowerCase(Locale.ROOT)).replaceAll("; "), document.follow(body)));
    return types;
  }

  private void bodies(String owner, String mediaType, JsonNode old, JsonNode now, Direction direction) {
    String place = owner + " " + mediaType;
    if (old.has(ITEM_SCHEMA) || now.has(ITEM_SCHEMA)) {
      Sequence was = Sequence.of(before, old);
      Sequence is = Sequence.of(after, now);
      schemas.compare(place, was.whole(), is.whole(), direction);
      schemas.compare(place + " " + ITEM_SCHEMA, was.item(), is.item(), direction);
    } else {
      schemas.body(place, mediaType, old.path(SCHEMA), now.path(SCHEMA), direction);
    }
  }

  /**
   * A sequential media type such as JSON Lines. Without {@code itemSchema}, documents describe it as an array, as one item or as an opaque string.
   *
   * @param whole the constraints on the sequence, without type and items
   */
  private record Sequence(JsonNode whole, JsonNode item) {
    static Sequence of(Document document, JsonNode body) {
      ObjectNode whole = document.schema(body.path(SCHEMA)).deepCopy();
      String type = whole.path("type").asText();
      if (!body.has(ITEM_SCHEMA) && !type.equals("array") && !type.equals("string") && !whole.has("items")) {
        return new Sequence(whole.objectNode(), body.path(SCHEMA));
      }
      JsonNode item = body.has(ITEM_SCHEMA) ? body.get(ITEM_SCHEMA) : whole.path("items");
      if (whole.has("items") && !whole.get("items").equals(item)) {
        item = whole.objectNode().set("allOf", whole.arrayNode().add(whole.get("items")).add(item));
      }
      return new Sequence(whole.remove(List.of("type", "format", "items")), item);
    }
  }

  /** Compares how the parts of a form or multipart body are written. Parts can be nested. */
  private void encodings(String place, JsonNode old, JsonNode now, Direction direction) {
    Stream.of(old, now).flatMap(body -> body.path("encoding").propertyStream()).map(Map.Entry::getKey).distinct()
        .forEach(part -> encoding(place + " encoding " + part, old.path("encoding").path(part), now.path("encoding").path(part),
            before.schema(old.path(SCHEMA)).path("properties").path(part), direction));
    for (int i = 0; i < Math.max(old.path("prefixEncoding").size(), now.path("prefixEncoding").size()); i++) {
      encoding(place + " prefixEncoding " + i, old.path("prefixEncoding").path(i), now.path("prefixEncoding").path(i), MissingNode.getInstance(),
          direction);
    }
    encoding(place + " itemEncoding", old.path("itemEncoding"), now.path("itemEncoding"), MissingNode.getInstance(), direction);
  }

  private void encoding(String place, JsonNode old, JsonNode now, JsonNode schema, Direction direction) {
    if (old.equals(now)) {
      return;
    }
    Set<String> was = partTypes(old, schema);
    Set<String> is = partTypes(now, schema);
    if (!was.equals(is)) {
      boolean covered = direction == Direction.REQUEST ? HttpNames.coversAll(is, was) : HttpNames.coversAll(was, is);
      changes.changed(covered ? Rule.MEDIA_TYPE_COVERED : Rule.ENCODING_CHANGED, place + " contentType", old.path("contentType"),
          now.path("contentType"));
    }
    if (!SchemaForm.areEquivalent(old.path("headers"), now.path("headers"))) {
      changes.changed(Rule.NOT_COMPARED, place + " headers", old.path("headers"), now.path("headers"));
    }
    Serialisation values = new Serialisation(new Values(before, before.schema(schema)));
    for (String keyword : Serialisation.KEYWORDS) {
      if (!old.path(keyword).equals(now.path(keyword)) && values.ignores(keyword, old, now)) {
        changes.withoutEffect(place, keyword, old.path(keyword).asText(), now.path(keyword).asText(), Serialisation.SAME_TEXT);
      } else {
        changes.changed(Rule.ENCODING_CHANGED, place + " " + keyword, old.path(keyword), now.path(keyword));
      }
    }
    encodings(place, old, now, direction);
  }

  /** The media types of a part. Without {@code contentType}, its schema determines one. */
  private Set<String> partTypes(JsonNode encoding, JsonNode schema) {
    ObjectNode whole = before.schema(schema);
    ObjectNode part = whole.has("items") ? before.schema(whole.get("items")) : whole;
    String type = part.path("type").asText();
    boolean binary = part.path("format").asText().matches("binary|byte") || part.has("contentEncoding") || part.has("contentMediaType");
    String standard = type.equals("object") || part.has("properties") ? "application/json"
        : Serialisation.SCALARS.contains(type) && !binary ? "text/plain" : "application/octet-stream";
    return HttpNames.mediaTypes(encoding.path("contentType").asText(standard));
  }
}

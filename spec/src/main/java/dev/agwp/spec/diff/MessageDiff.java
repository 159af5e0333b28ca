package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Compares bodies in all their formats, answers by their status, headers and links. What is shared is told once, under its name. */
final class MessageDiff {
  private static final Pattern SEMICOLON = Pattern.compile("\\s*;\\s*");

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final SchemaDiff schemas;

  MessageDiff(Document before, Document after, Changes changes, SchemaDiff schemas) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.schemas = schemas;
  }

  private static String place(String own, JsonNode old, JsonNode now) {
    String shared = Document.shared(old, now);
    return shared == null ? own : shared;
  }

  void request(String place, JsonNode writtenBefore, JsonNode writtenAfter) {
    String where = place(place + " request", writtenBefore, writtenAfter);
    JsonNode old = before.follow(writtenBefore);
    JsonNode now = after.follow(writtenAfter);
    boolean required = Document.isRequired(now);
    if (old.isMissingNode() && now.isMissingNode()) {
      return;
    }
    if (now.isMissingNode()) {
      changes.removed(Rule.REQUEST_BODY_REMOVED, where, "body");
      return;
    }
    if (old.isMissingNode()) {
      changes.added(required ? Rule.REQUEST_BODY_REQUIRED : Rule.REQUEST_BODY_ADDED, where, "body");
      return;
    }
    if (Document.isRequired(old) != required) {
      changes.add(required ? Rule.REQUEST_BODY_REQUIRED : Rule.REQUEST_BODY_OPTIONAL, where, word(!required), word(required));
    }
    content(where, old.path("content"), now.path("content"), Direction.REQUEST);
  }

  private static String word(boolean required) {
    return required ? "required" : "optional";
  }

  void content(String place, JsonNode old, JsonNode now, Direction direction) {
    boolean request = direction == Direction.REQUEST;
    Map<String, JsonNode> was = mediaTypes(old);
    Map<String, JsonNode> is = mediaTypes(now);
    was.forEach((type, body) -> {
      if (!is.containsKey(type)) {
        changes.removed(request ? Rule.REQUEST_MEDIA_TYPE_REMOVED : Rule.RESPONSE_MEDIA_TYPE_REMOVED, place, type);
      } else {
        schemas.compare(place + " " + type, body.path("schema"), is.get(type).path("schema"), direction);
        encoding(place + " " + type + " encoding ", body.path("encoding"), is.get(type).path("encoding"));
      }
    });
    is.keySet().stream().filter(type -> !was.containsKey(type)).forEach(type -> {
      changes.added(request ? Rule.REQUEST_MEDIA_TYPE_ADDED : Rule.RESPONSE_MEDIA_TYPE_ADDED, place, type);
      JsonNode range = was.getOrDefault(type.replaceFirst("/.*", "/*"), was.get("*/*"));
      if (range != null) {
        schemas.compare(place + " " + type, range.path("schema"), is.get(type).path("schema"), direction);
      }
    });
    String first = was.isEmpty() ? "" : was.keySet().iterator().next();
    if (is.containsKey(first) && !is.keySet().iterator().next().equals(first)) {
      changes.add(request ? Rule.REQUEST_MEDIA_TYPE_ORDER_CHANGED : Rule.RESPONSE_MEDIA_TYPE_ORDER_CHANGED, place, first,
          is.keySet().iterator().next());
    }
  }

  /** Case and blanks do not tell media types apart. */
  private static Map<String, JsonNode> mediaTypes(JsonNode content) {
    Map<String, JsonNode> types = new LinkedHashMap<>();
    content.forEachEntry((type, body) -> types.put(SEMICOLON.matcher(type.toLowerCase(Locale.ROOT)).replaceAll("; "), body));
    return types;
  }

  /** How each part of a body of several parts is written. */
  private void encoding(String place, JsonNode old, JsonNode now) {
    List<String> parts = new ArrayList<>();
    old.fieldNames().forEachRemaining(parts::add);
    now.fieldNames().forEachRemaining(part -> {
      if (!old.has(part)) {
        parts.add(part);
      }
    });
    for (String part : parts) {
      for (String keyword : List.of("contentType", "style", "explode", "allowReserved")) {
        changes.changed(Rule.ENCODING_CHANGED, place + part + " " + keyword, old.path(part).path(keyword), now.path(part).path(keyword));
      }
    }
  }

  void responses(String place, JsonNode old, JsonNode now) {
    old.properties().stream().filter(response -> !response.getKey().startsWith("x-")).forEach(response -> {
      String status = response.getKey();
      String where = place + " " + status;
      List<String> same = now.has(status) ? List.of(status) : regrouped(now, status);
      if (same.isEmpty()) {
        changes.removed(Rule.RESPONSE_STATUS_REMOVED, where, status);
      } else if (!now.has(status)) {
        changes.add(Rule.RESPONSE_STATUS_REGROUPED, where, status, String.join(", ", same));
      }
      same.forEach(each -> response(where, response.getValue(), now.get(each)));
    });
    now.fieldNames().forEachRemaining(status -> {
      if (!old.has(status) && !status.startsWith("x-")) {
        boolean known = !status.startsWith("2") || !regrouped(old, status).isEmpty();
        changes.added(known ? Rule.RESPONSE_STATUS_ADDED : Rule.RESPONSE_SUCCESS_STATUS_ADDED, place + " " + status, status);
        String range = status.replaceFirst("..$", "XX");
        if (old.has(range) && now.has(range)) {
          response(place + " " + status, old.get(range), now.get(status));
        } else if (!old.has(range) && old.has("default") && status.matches("[45]..")) {
          response(place + " " + status, old.get("default"), now.get(status));
        }
      }
    });
  }

  private void response(String own, JsonNode old, JsonNode now) {
    String place = place(own, old, now);
    JsonNode was = before.follow(old);
    JsonNode is = after.follow(now);
    content(place, was.path("content"), is.path("content"), Direction.RESPONSE);
    headers(place, was.path("headers"), is.path("headers"), Direction.RESPONSE);
    links(place, was.path("links"), is.path("links"));
  }

  /** The range that holds a status, or all others where it is an error; of a range each status that it holds. */
  private static List<String> regrouped(JsonNode responses, String status) {
    List<String> statuses = new ArrayList<>();
    responses.fieldNames().forEachRemaining(statuses::add);
    String digit = status.substring(0, 1);
    List<String> range = statuses.stream().filter(status.endsWith("XX") ? each -> each.startsWith(digit) : (digit + "XX")::equals).toList();
    return range.isEmpty() && responses.has("default") && digit.matches("[45]") ? List.of("default") : range;
  }

  /** Names are alike whatever their case. */
  void headers(String place, JsonNode old, JsonNode now, Direction direction) {
    Map<String, JsonNode> is = new LinkedHashMap<>();
    now.properties().forEach(header -> is.put(header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
    old.properties().forEach(written -> {
      JsonNode same = is.remove(written.getKey().toLowerCase(Locale.ROOT));
      if (same == null) {
        changes.removed(Rule.RESPONSE_HEADER_REMOVED, place, written.getKey());
      } else {
        header(place(place + " header " + written.getKey(), written.getValue(), same), before.follow(written.getValue()), after.follow(same),
            direction);
      }
    });
    now.fieldNames().forEachRemaining(header -> {
      if (is.containsKey(header.toLowerCase(Locale.ROOT))) {
        changes.added(Rule.RESPONSE_HEADER_ADDED, place, header);
      }
    });
  }

  private void header(String place, JsonNode old, JsonNode now, Direction direction) {
    boolean required = Document.isRequired(now);
    if (Document.isRequired(old) != required) {
      changes.add(required ? Rule.RESPONSE_HEADER_REQUIRED : Rule.RESPONSE_HEADER_OPTIONAL, place, word(!required), word(required));
    }
    boolean exploded = now.path("explode").asBoolean();
    // In a header, only an object is written differently.
    if (old.path("explode").asBoolean() != exploded && after.schema(now.path("schema")).path("type").asText().equals("object")) {
      changes.add(Rule.ENCODING_CHANGED, place + " explode", String.valueOf(!exploded), String.valueOf(exploded));
    }
    changes.words(place, old, now);
    schemas.compare(place, old.path("schema"), now.path("schema"), direction);
    if (old.has("content") || now.has("content")) {
      content(place, old.path("content"), now.path("content"), direction);
    }
  }

  private void links(String place, JsonNode old, JsonNode now) {
    old.properties().forEach(link -> {
      String where = place + " link " + link.getKey();
      JsonNode was = before.follow(link.getValue());
      JsonNode is = after.follow(now.path(link.getKey()));
      if (is.isMissingNode()) {
        changes.removed(Rule.LINK_REMOVED, where, link.getKey());
        return;
      }
      for (String keyword : List.of("operationId", "operationRef", "parameters", "requestBody", "server")) {
        changes.changed(Rule.LINK_CHANGED, where + " " + keyword, was.path(keyword), is.path(keyword));
      }
    });
    now.fieldNames().forEachRemaining(link -> {
      if (!old.has(link)) {
        changes.added(Rule.LINK_ADDED, place + " link " + link, link);
      }
    });
  }
}

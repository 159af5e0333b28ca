package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares bodies in all their formats, answers by their status, headers and links. What is shared is told once, under its name. */
final class MessageDiff {
  private final Document before;
  private final Document after;
  private final Changes changes;
  private final SchemaDiff schemas;
  private final ContentDiff contents;

  MessageDiff(Document before, Document after, Changes changes, SchemaDiff schemas) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.schemas = schemas;
    contents = new ContentDiff(before, after, changes, schemas);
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
    contents.compare(place, old, now, direction);
  }

  void responses(String place, JsonNode old, JsonNode now) {
    boolean hadSuccess = !successes(old).isEmpty();
    old.properties().stream().filter(response -> !response.getKey().startsWith("x-")).forEach(response -> {
      String status = response.getKey();
      String where = place + " " + status;
      // Where no other response describes success, the default response does.
      List<String> same = now.has(status) ? List.of(status) : status.equals("default") && !hadSuccess ? successes(now) : regrouped(now, status);
      if (same.isEmpty()) {
        changes.removed(Rule.RESPONSE_STATUS_REMOVED, where, status);
      } else if (!now.has(status)) {
        changes.add(Rule.RESPONSE_STATUS_REGROUPED, where, status, String.join(", ", same));
      }
      same.forEach(each -> response(where, response.getValue(), now.get(each)));
    });
    now.fieldNames().forEachRemaining(status -> {
      if (old.propertyStream().map(Map.Entry::getKey).noneMatch(status::equalsIgnoreCase) && !status.startsWith("x-")) {
        boolean known = !status.startsWith("2") || !hadSuccess || !regrouped(old, status).isEmpty();
        changes.added(known ? Rule.RESPONSE_STATUS_ADDED : Rule.RESPONSE_SUCCESS_STATUS_ADDED, place + " " + status, status);
        String range = status.replaceFirst("..$", "XX");
        if (old.has(range) && now.has(range)) {
          listed(place + " " + status, status, old.get(range), now.get(status));
        } else if (!old.has(range) && old.has("default") && status.matches("[45]..")) {
          listed(place + " " + status, status, old.get("default"), now.get(status));
        } else if (!hadSuccess && status.startsWith("2") && now.has("default") && before.follow(old.path("default")).has("content")) {
          response(place + " " + status, old.get("default"), now.get(status));
        }
      }
    });
  }

  private static List<String> successes(JsonNode responses) {
    return responses.propertyStream().map(Map.Entry::getKey).filter(status -> status.matches("[123]..")).toList();
  }

  /** A status that a range or the default covered. Generators list an error without repeating its body or headers, which removes neither. */
  private void listed(String place, String status, JsonNode covering, JsonNode now) {
    JsonNode written = after.follow(now);
    if (!status.matches("[45]..")) {
      response(place, covering, now);
      return;
    }
    String where = place(place, covering, now);
    JsonNode was = before.follow(covering);
    if (!written.path("content").isEmpty()) {
      content(where, was.path("content"), written.get("content"), Direction.RESPONSE);
    }
    if (!written.path("headers").isEmpty()) {
      // An optional header of the covering response need not apply to each of its statuses.
      ObjectNode expected = JsonNodeFactory.instance.objectNode();
      was.path("headers").propertyStream().filter(header -> Document.isRequired(before.follow(header.getValue()))
          || written.get("headers").propertyStream().map(Map.Entry::getKey).anyMatch(header.getKey()::equalsIgnoreCase))
          .forEach(header -> expected.set(header.getKey(), header.getValue()));
      headers(where, expected, written.get("headers"), Direction.RESPONSE);
    }
    if (!written.path("links").isEmpty()) {
      links(where, was.path("links"), written.get("links"));
    }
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
    List<String> respelled = statuses.stream().filter(status::equalsIgnoreCase).toList();
    if (!respelled.isEmpty()) {
      return respelled;
    }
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
      if (isIgnored(written.getKey(), written.getValue())) {
        ignoredHeader(place + " header " + written.getKey(), written.getKey(), before.follow(written.getValue()),
            same == null ? MissingNode.getInstance() : after.follow(same));
      } else if (same == null) {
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

  /** The parameters of a callback are compared as headers too. */
  private boolean isIgnored(String name, JsonNode header) {
    return header.has("in") ? HttpNames.isIgnoredParameter(after, header) : !after.isFromSwagger() && name.equalsIgnoreCase("content-type");
  }

  /** Reported, because the author may not know that OpenAPI ignores the definition. */
  void ignoredHeader(String place, String name, JsonNode old, JsonNode now) {
    if (!SchemaForm.areEquivalent(old, now)) {
      changes.add(Rule.IGNORED_HEADER_CHANGED, place, old.isMissingNode() ? "" : name, now.isMissingNode() ? "" : name);
    }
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
    TextValues was = TextValues.of(before, old);
    TextValues is = TextValues.of(after, now);
    // A list in a header is one text, but a list in a callback's query can repeat the parameter.
    if (was.includesRetyped(is, true) || (was.isAnyText() && is.isList() && now.path("in").asText("header").equals("header"))) {
      changes.add(Rule.RESPONSE_TYPE_NARROWED, place, was.typeWithItems(), is.typeWithItems());
    } else {
      schemas.inText().compare(place, old.path("schema"), now.path("schema"), direction);
    }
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

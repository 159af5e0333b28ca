package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the parameters of one operation. Path parameters are known by their place, the others by their name. */
final class ParameterDiff {
  private static final List<String> SCALARS = List.of("string", "integer", "number", "boolean");

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final SchemaDiff schemas;
  private final MessageDiff messages;
  private final Lifetimes lifetimes;

  ParameterDiff(Document before, Document after, Changes changes, SchemaDiff schemas, MessageDiff messages, Lifetimes lifetimes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.schemas = schemas;
    this.messages = messages;
    this.lifetimes = lifetimes;
  }

  void compare(String place, Operation old, Operation now) {
    Map<String, JsonNode> wasWritten = byKey(before, old);
    Map<String, JsonNode> isWritten = byKey(after, now);
    Map<String, JsonNode> was = followed(before, wasWritten);
    Map<String, JsonNode> is = followed(after, isWritten);
    was.forEach((key, parameter) -> {
      if (is.containsKey(key)) {
        String shared = Document.shared(wasWritten.get(key), isWritten.get(key));
        kept(shared == null ? place + " " + name(is.get(key)) : shared, parameter, is.get(key));
      } else {
        changes.removed(Rule.PARAMETER_REMOVED, place + " " + name(parameter), parameter.path("in").asText());
      }
    });
    boolean oldOnesShift = false;
    List<String> positions = List.copyOf(was.keySet());
    List<String> order = new ArrayList<>(is.keySet());
    for (int i = order.size() - 1; i >= 0; i--) {
      String key = order.get(i);
      if (was.containsKey(key)) {
        oldOnesShift |= positions.indexOf(key) != i;
      } else {
        added(place, is.get(key), oldOnesShift);
      }
    }
    List<String> oldOrder = was.keySet().stream().filter(is::containsKey).toList();
    List<String> newOrder = order.stream().filter(was::containsKey).toList();
    if (!oldOrder.equals(newOrder)) {
      changes.add(Rule.PARAMETER_ORDER_CHANGED, place, String.join(", ", oldOrder), String.join(", ", newOrder));
    }
  }

  private void added(String place, JsonNode parameter, boolean beforeOthers) {
    Rule rule = Document.isRequired(parameter) ? Rule.PARAMETER_REQUIRED
        : beforeOthers ? Rule.PARAMETER_ADDED_BEFORE_OTHERS : Rule.PARAMETER_ADDED;
    changes.added(rule, place + " " + name(parameter), parameter.path("in").asText());
    lifetimes.added(place + " " + name(parameter), parameter);
  }

  private void kept(String where, JsonNode old, JsonNode now) {
    if (!name(old).equals(name(now))) {
      changes.add(Rule.PATH_PARAMETER_RENAMED, where, name(old), name(now));
    }
    boolean required = Document.isRequired(now);
    if (Document.isRequired(old) != required) {
      changes.add(required ? Rule.PARAMETER_REQUIRED : Rule.PARAMETER_OPTIONAL, where, "", required ? "required" : "optional");
    }
    for (String keyword : List.of("style", "explode", "allowReserved")) {
      String was = effective(old, keyword);
      String is = effective(now, keyword);
      if (!was.equals(is)) {
        changes.add(Rule.PARAMETER_STYLE_CHANGED, where, was, is);
      }
    }
    changes.words(where, old, now);
    lifetimes.compare(Rule.PARAMETER_DEPRECATED, where, old, now);
    String serverDefault = "x-server-default";
    if (old.has(serverDefault) || now.has(serverDefault)) {
      changes.changed(!old.has(serverDefault) ? Rule.DEFAULT_ADDED : now.has(serverDefault) ? Rule.DEFAULT_CHANGED : Rule.DEFAULT_REMOVED,
          where, old.path(serverDefault), now.path(serverDefault));
    }
    if (old.has("content") || now.has("content")) {
      messages.content(where, old.path("content"), now.path("content"), Direction.REQUEST);
    } else if (isReadAsBefore(before.schema(old.path("schema")), now)) {
      changes.add(Rule.PARAMETER_TYPE_WIDENED, where, type(before, old), type(after, now));
    } else {
      schemas.compare(where, old.path("schema"), now.path("schema"), Direction.REQUEST);
    }
    if (old.path("allowEmptyValue").asBoolean() != now.path("allowEmptyValue").asBoolean()) {
      boolean allowed = now.path("allowEmptyValue").asBoolean();
      changes.add(allowed ? Rule.REQUEST_LIMIT_LOOSENED : Rule.REQUEST_LIMIT_TIGHTENED, where, allowed ? "" : "allowEmptyValue",
          allowed ? "allowEmptyValue" : "");
    }
  }

  /** A number is written as a text is, and one value as a list of one. */
  private boolean isReadAsBefore(ObjectNode old, JsonNode parameter) {
    ObjectNode now = after.schema(parameter.path("schema"));
    String type = old.path("type").asText();
    if (!SCALARS.contains(type) || type.equals(now.path("type").asText())) {
      return false;
    }
    boolean list =
        now.path("type").asText().equals("array") && effective(parameter, "style").matches("form|simple") && now.path("minItems").asInt() < 2;
    ObjectNode read = list ? after.schema(now.path("items")) : now;
    return SchemaForm.withoutWords(read).equals(SchemaForm.withoutWords(old)) || read.path("type").asText().equals("string")
        && read.properties().stream().allMatch(member -> member.getKey().equals("type") || SchemaForm.isNote(member.getKey()));
  }

  private static String type(Document document, JsonNode parameter) {
    return document.schema(parameter.path("schema")).path("type").asText();
  }

  /** As they are written; what the operation says goes before what its path says. */
  static Map<String, JsonNode> byKey(Document document, Operation operation) {
    Map<String, JsonNode> byKey = new LinkedHashMap<>();
    for (JsonNode written : document.parameters(operation)) {
      JsonNode parameter = document.follow(written);
      String in = parameter.path("in").asText();
      String which = in.equals("path") ? ordinal(operation.path(), name(parameter)) : name(parameter);
      byKey.put(in + " " + (in.equals("header") ? which.toLowerCase(Locale.ROOT) : which), written);
    }
    return byKey;
  }

  private static Map<String, JsonNode> followed(Document document, Map<String, JsonNode> written) {
    Map<String, JsonNode> followed = new LinkedHashMap<>();
    written.forEach((key, parameter) -> followed.put(key, document.follow(parameter)));
    return followed;
  }

  /** With the default that OpenAPI gives to what is not said. */
  private static String effective(JsonNode parameter, String keyword) {
    boolean inForm = List.of("query", "cookie").contains(parameter.path("in").asText());
    String style = parameter.path("style").asText(inForm ? "form" : "simple");
    return switch (keyword) {
      case "style" -> style;
      case "explode" -> parameter.path(keyword).asText(String.valueOf(style.equals("form")));
      default -> parameter.path(keyword).asText("false");
    };
  }

  /** Which of the path's parameters it is, counted from 0. */
  private static String ordinal(String path, String name) {
    return String.valueOf(path.substring(0, Math.max(0, path.indexOf("{" + name + "}"))).chars().filter(c -> c == '{').count());
  }

  private static String name(JsonNode parameter) {
    return parameter.path("name").asText();
  }
}

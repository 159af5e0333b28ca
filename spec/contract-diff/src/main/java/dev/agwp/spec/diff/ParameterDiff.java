package dev.agwp.spec.diff;

import static dev.agwp.spec.diff.Serialisation.effective;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Compares the parameters of one operation. Path parameters are known by their place, the others by their name. */
final class ParameterDiff {
  private static final List<String> DEFAULTS = List.of("default", "x-server-default");
  private static final String SENT_AS_CREDENTIAL = "Clients already send the value for a security scheme.";

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final SchemaDiff schemas;
  private final MessageDiff messages;
  private final Lifetimes lifetimes;
  private final SdkExtensionDiff sdkExtensions;

  ParameterDiff(Document before, Document after, Changes changes, SchemaDiff schemas, MessageDiff messages, Policy policy) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.schemas = schemas;
    this.messages = messages;
    lifetimes = new Lifetimes(changes, policy.deprecationDays());
    sdkExtensions = new SdkExtensionDiff(changes, policy);
  }

  void compare(String place, Operation old, Operation now) {
    Map<String, JsonNode> wasWritten = byKey(before, old);
    Map<String, JsonNode> isWritten = byKey(after, now);
    Map<String, JsonNode> was = followed(before, wasWritten);
    Map<String, JsonNode> is = followed(after, isWritten);
    Map<QueryField, QueryField> moved = new HashMap<>();
    boolean reordered = PathTemplates.areReordered(old.path(), now.path());
    if (reordered) {
      changes.add(Rule.PATH_PARAMETER_MOVED, place, old.path(), now.path());
    }
    if (Document.shape(old.path()).equals(Document.shape(now.path()))) {
      onlyDeclared(place, was, is, "path", "");
      onlyDeclared(place, is, was, "", "path");
    }
    Credentials oldCredentials = new Credentials(before, old);
    was.forEach((key, parameter) -> {
      if (HttpNames.isIgnoredParameter(after, parameter)) {
        if (key.equals(Credentials.AUTHORIZATION) && is.containsKey(key)) {
          requirement(place + " " + name(is.get(key)), parameter, is.get(key), oldCredentials.requires(key));
        }
        messages.ignoredHeader(place + " " + name(parameter), name(parameter), parameter, is.getOrDefault(key, MissingNode.getInstance()));
      } else if (is.containsKey(key)) {
        String shared = Document.shared(wasWritten.get(key), isWritten.get(key));
        String where = shared == null ? place + " " + name(is.get(key)) : shared;
        if (!reordered && !name(parameter).equals(name(is.get(key)))) {
          changes.add(Rule.PATH_PARAMETER_RENAMED, where, name(parameter), name(is.get(key)));
        }
        requirement(where, parameter, is.get(key), oldCredentials.requires(key));
        kept(where, parameter, is.get(key));
      } else if (new Credentials(after, now).accepts(key)) {
        changes.add(Rule.PARAMETER_REGROUPED, place + " " + name(parameter), parameter.path("in").asText(), "", "A security scheme declares it.");
      } else {
        moved.putAll(removedOrRegrouped(place, parameter, is.values()));
      }
    });
    boolean oldOnesShift = false;
    List<String> positions = List.copyOf(was.keySet());
    List<String> order = new ArrayList<>(is.keySet());
    for (int i = order.size() - 1; i >= 0; i--) {
      String key = order.get(i);
      if (was.containsKey(key)) {
        oldOnesShift |= positions.indexOf(key) != i;
      } else if (moved.keySet().stream().anyMatch(field -> field.owner().equals(is.get(key)))) {
        addedGroup(place, is.get(key), moved);
      } else if (Document.isRequired(is.get(key)) && oldCredentials.requires(key)) {
        changes.withoutEffect(place + " " + name(is.get(key)), "in", "", is.get(key).path("in").asText(), SENT_AS_CREDENTIAL);
      } else {
        added(place, is.get(key), oldOnesShift);
      }
    }
    List<String> oldOrder = was.keySet().stream().filter(is::containsKey).toList();
    List<String> newOrder = order.stream().filter(was::containsKey).toList();
    if (!reordered && !oldOrder.equals(newOrder)) {
      changes.add(Rule.PARAMETER_ORDER_CHANGED, place, String.join(", ", oldOrder), String.join(", ", newOrder));
    }
  }

  /** Reports and removes the path parameters that only one side declares. The path template determines the URL. */
  private void onlyDeclared(String place, Map<String, JsonNode> parameters, Map<String, JsonNode> others, String was, String is) {
    for (String key : List.copyOf(parameters.keySet())) {
      if (key.startsWith("path ") && !others.containsKey(key)) {
        changes.withoutEffect(place + " " + name(parameters.remove(key)), "in", was, is, "Only the declaration changed, not the path.");
      }
    }
  }

  /** Returns the new fields that replace fields of this parameter, each mapped to the old one. */
  private Map<QueryField, QueryField> removedOrRegrouped(String place, JsonNode old, Collection<JsonNode> parameters) {
    List<QueryField> fields = QueryField.of(before, old);
    Map<QueryField, QueryField> moved = new LinkedHashMap<>();
    parameters.stream().flatMap(parameter -> QueryField.of(after, parameter).stream())
        .forEach(now -> fields.stream().filter(field -> field.name().equals(now.name())).forEach(field -> moved.put(now, field)));
    if (moved.isEmpty() || isOpenObject(before, old) && moved.keySet().stream().noneMatch(now -> isOpenObject(after, now.owner()))) {
      removed(place, old);
      return Map.of();
    }
    String owners = moved.keySet().stream().map(field -> "`" + name(field.owner()) + "`").distinct().collect(Collectors.joining(", "));
    changes.add(Rule.PARAMETER_REGROUPED, place + " " + name(old), old.path("in").asText(), "", "It is now declared by " + owners + ".");
    fields.stream().filter(field -> !moved.containsValue(field)).forEach(field -> removed(place, field.parameter()));
    moved.forEach((now, field) -> {
      ObjectNode was = field.parameter().deepCopy();
      // Callers that omitted a whole optional object can still do so if it was only renamed.
      if (Document.isRequired(now.owner()) || !moved.keySet().containsAll(QueryField.of(after, now.owner()))) {
        was.put("required", field.isAlwaysSent());
      }
      // A single value is written the same way with or without explode.
      if (Serialisation.SCALARS.contains(TextValues.of(before, was).type())) {
        was.put("explode", effective(now.parameter(), "explode"));
      }
      requirement(place + " " + now.name(), was, now.parameter(), false);
      kept(place + " " + now.name(), was, now.parameter());
    });
    return moved;
  }

  private static boolean isOpenObject(Document document, JsonNode parameter) {
    JsonNode holder = parameter.path("content").valueStream().findFirst().map(document::follow).orElse(parameter);
    return document.schema(holder.path("schema")).path("additionalProperties").asBoolean();
  }

  private void addedGroup(String place, JsonNode group, Map<QueryField, QueryField> moved) {
    List<QueryField> fields = QueryField.of(after, group);
    fields.stream().filter(field -> !moved.containsKey(field)).forEach(field -> added(place, field.parameter(), false));
    // A required object needs at least one field, even if each is optional.
    if (Document.isRequired(group) && fields.stream().noneMatch(
        field -> field.isAlwaysSent() || moved.containsKey(field) && Document.isRequired(moved.get(field).owner()))) {
      added(place, group, false);
    }
  }

  private void removed(String place, JsonNode parameter) {
    changes.removed(lifetimes.removal(Rule.PARAMETER_REMOVED, parameter), place + " " + name(parameter), parameter.path("in").asText());
  }

  private void added(String place, JsonNode parameter, boolean beforeOthers) {
    // OpenAPI ignores an Authorization parameter too, but a server that requires it rejects clients without credentials.
    if (Document.isRequired(parameter) && HttpNames.isIgnoredParameter(after, parameter) && !name(parameter).equalsIgnoreCase("authorization")) {
      messages.ignoredHeader(place + " " + name(parameter), name(parameter), MissingNode.getInstance(), parameter);
      return;
    }
    Rule rule = Document.isRequired(parameter) ? Rule.PARAMETER_REQUIRED
        : beforeOthers ? Rule.PARAMETER_ADDED_BEFORE_OTHERS : Rule.PARAMETER_ADDED;
    changes.added(rule, place + " " + name(parameter), parameter.path("in").asText());
    lifetimes.added(place + " " + name(parameter), parameter);
  }

  /** @param credential whether the old security requirements make every client send the value */
  private void requirement(String where, JsonNode old, JsonNode now, boolean credential) {
    boolean required = Document.isRequired(now);
    if (Document.isRequired(old) == required) {
      return;
    }
    if (required && credential) {
      changes.withoutEffect(where, "required", "false", "true", SENT_AS_CREDENTIAL);
    } else {
      changes.add(required ? Rule.PARAMETER_REQUIRED : Rule.PARAMETER_OPTIONAL, where, "", required ? "required" : "optional");
    }
  }

  private void kept(String where, JsonNode old, JsonNode now) {
    Serialisation.KEYWORDS.forEach(keyword -> serialisation(where, keyword, old, now));
    changes.words(where, old, now);
    lifetimes.compare(Rule.PARAMETER_DEPRECATED, where, old, now);
    sdkExtensions.compare(where, old, now);
    defaults(where, "x-server-default", old, now, Document.isRequired(old));
    if (old.has("content") || now.has("content")) {
      content(where, old, now);
    } else {
      values(where, old, now);
    }
    if (old.path("allowEmptyValue").asBoolean() != now.path("allowEmptyValue").asBoolean()) {
      boolean allowed = now.path("allowEmptyValue").asBoolean();
      changes.add(allowed ? Rule.REQUEST_LIMIT_LOOSENED : Rule.REQUEST_LIMIT_TIGHTENED, where, allowed ? "" : "allowEmptyValue",
          allowed ? "allowEmptyValue" : "");
    }
  }

  private void serialisation(String where, String keyword, JsonNode old, JsonNode now) {
    String was = effective(old, keyword);
    String is = effective(now, keyword);
    if (was.equals(is)) {
      return;
    }
    if (sentValues(old.path("schema")).ignores(keyword, old, now)) {
      changes.withoutEffect(where, keyword, was, is, Serialisation.SAME_TEXT);
    } else {
      changes.add(Rule.PARAMETER_STYLE_CHANGED, where, was, is);
    }
  }

  /** A parameter has either a schema and a style, or a single media type. */
  private void content(String where, JsonNode old, JsonNode now) {
    String was = old.path("content").propertyStream().map(Map.Entry::getKey).findFirst().orElse("");
    String is = now.path("content").propertyStream().map(Map.Entry::getKey).findFirst().orElse("");
    JsonNode oldSchema = (was.isEmpty() ? old : before.follow(old.get("content").get(was))).path("schema");
    JsonNode newSchema = (is.isEmpty() ? now : after.follow(now.get("content").get(is))).path("schema");
    if (was.isEmpty() != is.isEmpty() && sentValues(oldSchema).isSameAs(was.isEmpty() ? old : now, was + is)) {
      changes.withoutEffect(where, "content", was, is, Serialisation.SAME_TEXT);
      schemas.compare(where, oldSchema, newSchema, Direction.REQUEST, Document.isRequired(old));
    } else if (was.isEmpty() && !is.isEmpty()) {
      changes.add(Rule.PARAMETER_STYLE_CHANGED, where, effective(old, "style"), is);
    } else {
      messages.content(where, old.path("content"), now.path("content"), Direction.REQUEST);
    }
  }

  private Serialisation sentValues(JsonNode schema) {
    return new Serialisation(new Values(before, before.schema(schema)));
  }

  private void defaults(String where, String keyword, JsonNode oldOwner, JsonNode newOwner, boolean required) {
    if (!TextValues.areSame(oldOwner.path(keyword), newOwner.path(keyword))) {
      schemas.defaults(where, keyword, oldOwner, newOwner, required);
    }
  }

  /** Compares the schemas of a parameter whose values are sent as text. */
  private void values(String where, JsonNode old, JsonNode now) {
    TextValues was = TextValues.of(before, old);
    TextValues is = TextValues.of(after, now);
    boolean required = Document.isRequired(old);
    if (is.includesRetyped(was, effective(now, "style").matches("form|simple"))) {
      boolean lists = was.isList() && is.isList();
      changes.add(Rule.PARAMETER_TYPE_WIDENED, where, lists ? was.typeWithItems() : was.type(), lists ? is.typeWithItems() : is.type());
      DEFAULTS.forEach(keyword -> defaults(where, keyword, was.schema(), is.schema(), required));
      return;
    }
    List<String> unnoticed = new ArrayList<>(DEFAULTS);
    unnoticed.removeIf(key -> was.schema().path(key).equals(is.schema().path(key))
        || !TextValues.areSame(was.schema().path(key), is.schema().path(key)));
    String minimum = was.isList() ? "minItems" : "minLength";
    if (isNeverEmpty(old, was) && isNeverEmpty(now, is) && was.schema().path(minimum).asInt() + is.schema().path(minimum).asInt() == 1) {
      changes.withoutEffect(where, minimum, was.schema().path(minimum).asText(), is.schema().path(minimum).asText(),
          "A request cannot carry an empty value here.");
      unnoticed.add(minimum);
    }
    // The schemas as written keep their references, so a change to a shared schema is reported under its name.
    schemas.inText().compare(where, unnoticed.isEmpty() ? old.path("schema") : was.schema().deepCopy().without(unnoticed),
        unnoticed.isEmpty() ? now.path("schema") : is.schema().deepCopy().without(unnoticed), Direction.REQUEST, required);
  }

  /** An empty segment matches no path template, and an empty exploded list omits the parameter. */
  private static boolean isNeverEmpty(JsonNode parameter, TextValues values) {
    String style = effective(parameter, "style");
    return parameter.path("in").asText().equals("path") ? style.equals("simple")
        : values.isList() && Document.isRequired(parameter) && style.equals("form") && effective(parameter, "explode").equals("true");
  }

  /** As they are written; what the operation says goes before what its path says. */
  static Map<String, JsonNode> byKey(Document document, Operation operation) {
    Map<String, JsonNode> byKey = new LinkedHashMap<>();
    for (JsonNode written : document.parameters(operation)) {
      JsonNode parameter = document.follow(written);
      String in = parameter.path("in").asText();
      // An operation has at most one querystring parameter, whose name is not sent.
      String which = in.equals("path") ? ordinal(operation.path(), name(parameter)) : in.equals("querystring") ? "0" : name(parameter);
      byKey.put(key(in, which), written);
    }
    return byKey;
  }

  static String key(String in, String name) {
    return in + " " + (in.equals("header") ? name.toLowerCase(Locale.ROOT) : name);
  }

  private static Map<String, JsonNode> followed(Document document, Map<String, JsonNode> written) {
    Map<String, JsonNode> followed = new LinkedHashMap<>();
    written.forEach((key, parameter) -> followed.put(key, document.follow(parameter)));
    return followed;
  }

  /** Which of the path's parameters it is, counted from 0. */
  private static String ordinal(String path, String name) {
    return String.valueOf(path.substring(0, Math.max(0, path.indexOf("{" + name + "}"))).chars().filter(c -> c == '{').count());
  }

  private static String name(JsonNode parameter) {
    return parameter.path("name").asText();
  }
}

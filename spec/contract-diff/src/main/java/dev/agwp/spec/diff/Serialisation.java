package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the values of a parameter or form field are written as text, and which keywords affect that. */
final class Serialisation {
  static final List<String> KEYWORDS = List.of("style", "explode", "allowReserved");
  static final String SAME_TEXT = "The value is serialised in the same way.";
  static final Set<String> SCALARS = Set.of("string", "integer", "number", "boolean");

  /** Types that JSON writes as a URL does. */
  private static final Set<String> UNQUOTED = Set.of("integer", "number", "boolean");
  /** Styles that differ only in the delimiter between items. */
  private static final Set<String> DELIMITED = Set.of("form", "spaceDelimited", "pipeDelimited");

  private final Set<String> types;

  /** @param values the values that existing clients send */
  Serialisation(Values values) {
    types = values.variants().flatMap(each -> types(each.schema().has("type") ? each.schema() : values.schema(), each.schema()))
        .collect(Collectors.toSet());
  }

  /** An empty string stands for any type. */
  private static Stream<String> types(ObjectNode typed, ObjectNode variant) {
    if (!typed.has("type") && variant.has("enum") && !variant.has(SchemaForm.VARIANTS)) {
      return variant.get("enum").valueStream().map(value -> value.isContainerNode() ? "" : value.isTextual() ? "string" : "number");
    }
    return Stream.of(typed.path("type").asText().split("\\|", -1));
  }

  /** The value of a keyword, or its OpenAPI default. A form field has the defaults of a query parameter. */
  static String effective(JsonNode parameter, String keyword) {
    boolean inForm = List.of("query", "cookie").contains(parameter.path("in").asText("query"));
    String style = parameter.path("style").asText(inForm ? "form" : "simple");
    return switch (keyword) {
      case "style" -> style;
      case "explode" -> parameter.path(keyword).asText(String.valueOf(style.equals("form") || style.equals("cookie")));
      default -> parameter.path(keyword).asText("false");
    };
  }

  /** Whether the values are written in the same way although one of the {@link #KEYWORDS} differs. */
  boolean ignores(String keyword, JsonNode old, JsonNode now) {
    List<JsonNode> both = List.of(old, now);
    boolean scalar = SCALARS.containsAll(types);
    boolean flat = types.stream().allMatch(type -> SCALARS.contains(type) || type.equals("array"));
    if (effective(old, keyword).equals(effective(now, keyword))) {
      return flat;
    }
    return switch (keyword) {
      case "style" -> both.stream().allMatch(each -> DELIMITED.contains(effective(each, "style"))
          && (scalar || (flat && effective(each, "explode").equals("true"))));
      case "explode" -> scalar || (flat && both.stream().allMatch(each -> effective(each, "style").equals("simple")));
      default -> old.path("in").asText().equals("header") || Set.of("integer", "boolean").containsAll(types);
    };
  }

  /** Whether a media type writes the values as the parameter's style does. */
  boolean isSameAs(JsonNode styled, String mediaType) {
    String type = HttpNames.mediaType(mediaType);
    return !effective(styled, "style").matches("label|matrix")
        && (type.equals("text/plain") ? SCALARS.containsAll(types) : HttpNames.isJson(type) && UNQUOTED.containsAll(types));
  }
}

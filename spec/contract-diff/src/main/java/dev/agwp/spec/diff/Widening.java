package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Tells whether a member of oneOf came to take values that callers send as another member. */
final class Widening {
  private static final List<String> TYPES = List.of("string", "integer", "number", "boolean", "array", "object");
  /** These refuse no value by themselves. */
  private static final Set<String> MARKS = Set.of("discriminator", SchemaForm.KNOWN, SchemaForm.NULL_LISTED);

  /** False while it is being found out: schemas may contain themselves. */
  private final Map<List<JsonNode>, Boolean> answers = new HashMap<>();

  private Widening() {}

  /** Whether a value of {@code sent} may be refused by {@code was} and taken by {@code is}. */
  static boolean reaches(Values sent, Values was, Values is) {
    return sent.mayBeSentAs(is) && !sent.differInATag(is) && new Widening().newlyFits(sent, was, is);
  }

  private boolean newlyFits(Values sent, Values was, Values is) {
    if (JsonValues.areEqual(sent.schema(), was.schema()) || sent.exclude(is)) {
      return false;
    }
    List<JsonNode> question = List.of(sent.schema(), was.schema(), is.schema());
    if (answers.putIfAbsent(question, false) == null) {
      answers.put(question, anyGivesWay(sent, was, is));
    }
    return answers.get(question);
  }

  private boolean anyGivesWay(Values sent, Values was, Values is) {
    return takesNull(sent) && takesNull(is) && !takesNull(was) || was.schema().propertyStream().map(Map.Entry::getKey)
        .filter(keyword -> !SchemaForm.isNote(keyword) && !MARKS.contains(keyword)).anyMatch(keyword -> givesWay(keyword, sent, was, is));
  }

  /** Whether both other schemas allow something that this keyword refused. */
  private boolean givesWay(String keyword, Values sent, Values was, Values is) {
    JsonNode old = was.schema().get(keyword);
    List<Values> both = List.of(sent, is);
    return switch (keyword) {
      case "type" -> TYPES.stream().anyMatch(type -> !hasType(was, type) && hasType(sent, type) && hasType(is, type));
      case "enum" -> sent.listed().isEmpty() && is.listed().isEmpty() || both.stream().flatMap(each -> each.listed().stream())
          .anyMatch(value -> !allows(was, value) && allows(sent, value) && allows(is, value));
      case "required" -> was.required().anyMatch(name -> both.stream().flatMap(Values::required).noneMatch(name::equals));
      case "properties" -> names(was).filter(sent::declares).anyMatch(name -> newlyFits(sent.property(name), was.property(name), is.property(name)));
      case "pattern" -> PatternDiff.mayNewlyMatch(sent.schema(), was.schema(), is.schema());
      case "items" -> newlyFits(part(sent, keyword), part(was, keyword), part(is, keyword));
      case "additionalProperties" -> names(sent).anyMatch(name -> was.refuses(name) && !is.refuses(name))
          || newlyFits(part(sent, keyword), part(was, keyword), part(is, keyword));
      case SchemaForm.VARIANTS -> sent.variants().anyMatch(one -> is.variants().filter(one::mayBeSentAs)
          .anyMatch(now -> was.variants().allMatch(each -> newlyFits(one, each, now))));
      default -> both.stream().allMatch(each -> isLooser(keyword, each.schema().path(keyword), old));
    };
  }

  /** Of what is no bound, such as a format, any other may be looser. */
  private static boolean isLooser(String keyword, JsonNode limit, JsonNode old) {
    if (!limit.isNumber() || !old.isNumber() || keyword.equals("multipleOf")) {
      return !SchemaForm.areEquivalent(limit, old);
    }
    int order = limit.decimalValue().compareTo(old.decimalValue());
    return keyword.startsWith("max") || keyword.equals("exclusiveMaximum") ? order > 0 : order < 0;
  }

  private static boolean takesNull(Values values) {
    return values.schema().has("nullable") || Stream.of("type", "enum", SchemaForm.VARIANTS).noneMatch(values.schema()::has);
  }

  private static boolean hasType(Values values, String type) {
    return TypeDiff.holds(values.schema().path("type").asText(), type);
  }

  private static boolean allows(Values values, JsonNode value) {
    return values.listed().isEmpty() || values.listed().contains(value);
  }

  private static Stream<String> names(Values values) {
    return values.schema().path("properties").propertyStream().map(Map.Entry::getKey);
  }

  private static Values part(Values values, String keyword) {
    return values.of(values.schema().path(keyword));
  }
}

package dev.agwp.server.contract.schema;

import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import java.util.function.Supplier;

/** Words the errors of validation. The library's own messages depend on the locale, and some of them quote the value. */
final class Violations {
  static final String UNKNOWN_FIELD = "is not a field of this type";

  private Violations() {}

  /** The rule is worded only if the error is reported, since most errors belong to alternatives that do not matter. */
  static Error of(String keyword, NodePath location, Supplier<String> rule) {
    return Error.builder().keyword(keyword).instanceLocation(location).messageSupplier(rule).build();
  }

  /** The library reports a missing or forbidden member at its parent. */
  static NodePath location(Error error) {
    NodePath location = error.getInstanceLocation();
    return switch (error.getKeyword()) {
      case "required", "dependentRequired", "additionalProperties", "unevaluatedProperties", "items", "unevaluatedItems" ->
          location.append(argument(error, 0));
      default -> location;
    };
  }

  static String rule(Error error) {
    return switch (error.getKeyword()) {
      case "required" -> "is required";
      case "dependentRequired" -> "is required together with " + Wording.shown(argument(error, 1));
      case "additionalProperties", "unevaluatedProperties" -> UNKNOWN_FIELD;
      case "false", "items", "unevaluatedItems" -> "is not allowed";
      case "not" -> "must not fit the schema under not";
      case "minLength" -> count("least", error, "character", "characters");
      case "maxLength" -> count("most", error, "character", "characters");
      case "minItems" -> count("least", error, "item", "items");
      case "maxItems" -> count("most", error, "item", "items");
      case "minProperties" -> count("least", error, "field", "fields");
      case "maxProperties" -> count("most", error, "field", "fields");
      case "minContains" -> count("least", error, "item that fits", "items that fit") + " the schema under contains";
      case "maxContains" -> count("most", error, "item that fits", "items that fit") + " the schema under contains";
      default -> error.getMessage();
    };
  }

  private static String count(String bound, Error error, String singular, String plural) {
    String limit = argument(error, 0);
    return "must have at " + bound + " " + limit + " " + (limit.equals("1") ? singular : plural);
  }

  private static String argument(Error error, int index) {
    return error.getArguments()[index].toString();
  }
}

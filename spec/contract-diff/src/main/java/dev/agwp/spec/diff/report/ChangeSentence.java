package dev.agwp.spec.diff.report;

import static dev.agwp.spec.diff.report.Prose.code;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.SplitDocument;
import dev.agwp.spec.Trees;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.document.Document;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sentence that states what changed, for every rule. The rule's reason states the consequence. */
final class ChangeSentence {
  /** The number of unchanged words shown on each side of an edit to a description. */
  private static final int CONTEXT_WORDS = 6;
  private static final Pattern PATH_PARAMETER = Pattern.compile("\\{([^}]*)}");
  private static final Pattern FILE_REFERENCE = Pattern.compile(SplitDocument.FILES + "[^\"]+");

  private final Change change;
  private final Subject subject;
  private final String target;
  private final String before;
  private final String after;

  ChangeSentence(Change change, Subject subject) {
    this.change = change;
    this.subject = subject;
    target = subject.phrase("of");
    before = withFileNames(change.before());
    after = withFileNames(change.after());
  }

  /** A value can contain the internal form of a reference to another file. */
  private static String withFileNames(String value) {
    return FILE_REFERENCE.matcher(value).replaceAll(reference -> Matcher.quoteReplacement(Document.readable(reference.group())));
  }

  String text() {
    return switch (change.rule()) {
      case OPERATION_ADDED -> "Added operation " + operation(after);
      case OPERATION_REMOVED -> "Removed operation " + operation(before);
      case OPERATION_RETIRED -> "Removed deprecated operation " + operation(before);
      case GENERATED_METHOD_RENAMED -> "Changed the path of operation " + operation(before);
      case OPERATION_ID_CHANGED -> attribute("the operation ID");
      case OPERATION_TAG_CHANGED -> attribute("the tags");
      case OPERATION_DEPRECATED, PARAMETER_DEPRECATED, PROPERTY_DEPRECATED, SCHEMA_DEPRECATED -> "Deprecated " + target;
      case ENUM_VALUE_DEPRECATED -> "Deprecated enum value " + code(after) + " of " + target;
      case PARAMETER_RETIRED, REQUEST_PROPERTY_RETIRED, RESPONSE_PROPERTY_RETIRED -> "Removed deprecated " + subject.phrase("from");
      case REQUEST_ENUM_VALUE_RETIRED, RESPONSE_KNOWN_VALUE_RETIRED -> removed("deprecated enum value");
      case REQUEST_VARIANT_RETIRED -> removed("deprecated variant");
      case DEPRECATION_DATED, DEPRECATION_BACKDATED -> attribute("the deprecation date");
      case DEPRECATION_TAKEN_BACK -> "Withdrew the deprecation of " + target;
      case SUNSET_ADDED, SUNSET_POSTPONED, SUNSET_BROUGHT_FORWARD -> attribute("the sunset date");
      case SUNSET_TOO_SOON -> "The notice period for " + target + " runs only from " + after;
      case SUNSET_WITHOUT_DEPRECATION -> "Scheduled " + target + " for removal on " + after + " without deprecating it";
      case SINCE_ADDED, SINCE_CHANGED -> attribute("`x-since`");
      case STABILITY_LOWERED, STABILITY_RAISED -> attribute("the stability level");
      case SECURITY_TIGHTENED, SECURITY_LOOSENED, SECURITY_HARMLESS -> security();
      case SECURITY_SCHEME_RENAMED -> "Renamed security scheme " + code(before) + " to " + code(after);
      case SCOPES_INTRODUCED, SCOPES_TIGHTENED, SCOPES_LOOSENED -> attribute("the required scopes");
      case EXTENSION_TIGHTENED, EXTENSION_LOOSENED, ENCODING_CHANGED, LINK_CHANGED, PARAMETER_STYLE_CHANGED -> value(target, before, after);
      case SDK_EXTENSION_ADDED, SDK_EXTENSION_CHANGED, SDK_EXTENSION_REMOVED, DISCRIMINATOR_TARGET_RENAMED -> value(target, before, after);
      case PATH_PREFIX_MOVED -> value(new Subject("the server URL", subject.owner()).phrase("of"), before, after) + ", and the paths to match";
      case SERVER_URL_ADDED -> "Added " + new Subject(server(after), subject.owner()).phrase("to");
      case SERVER_URL_REMOVED -> "Removed " + new Subject(server(before), subject.owner()).phrase("from");
      case ERROR_CODE_ADDED -> added("error code");
      case ERROR_CODE_REMOVED -> removed("error code");
      case WEBHOOK_ADDED, CALLBACK_ADDED, RECEIVER_STATUS_ADDED, RESPONSE_STATUS_ADDED, RESPONSE_SUCCESS_STATUS_ADDED, LINK_ADDED, SCHEMA_ADDED ->
          "Added " + subject.phrase("to");
      case WEBHOOK_REMOVED, CALLBACK_REMOVED, RECEIVER_STATUS_REMOVED, RESPONSE_STATUS_REMOVED, LINK_REMOVED, SCHEMA_REMOVED, PARAMETER_REMOVED,
          REQUEST_BODY_REMOVED, REQUEST_PROPERTY_REMOVED ->
          "Removed " + subject.phrase("from");

      case PARAMETER_ADDED -> "Added optional " + subject.phrase("to");
      case PARAMETER_ADDED_BEFORE_OTHERS -> "Added optional " + subject.phrase("to") + ", ahead of existing parameters";
      case PARAMETER_REGROUPED -> "Regrouped " + target;
      case IGNORED_HEADER_CHANGED ->
          before.isEmpty() ? "Added " + subject.phrase("to") : after.isEmpty() ? "Removed " + subject.phrase("from") : "Changed " + target;
      case PARAMETER_ORDER_CHANGED -> value("the parameter order of " + target, parameterNames(before), parameterNames(after));
      case PARAMETER_REQUIRED -> after.equals("required") ? made("required") : "Added required " + subject.phrase("to");
      case PATH_PARAMETER_RENAMED -> "Renamed " + new Subject("parameter " + code(before), subject.owner()).phrase("of") + " to " + code(after);
      case PATH_PARAMETER_MOVED -> "Reordered the path parameters of " + target + ", which was " + code(before);
      case PARAMETER_OPTIONAL, REQUEST_BODY_OPTIONAL, RESPONSE_HEADER_OPTIONAL, REQUEST_PROPERTY_OPTIONAL, RESPONSE_PROPERTY_OPTIONAL ->
          made("optional");
      case RESPONSE_HEADER_REQUIRED, REQUEST_PROPERTY_REQUIRED, RESPONSE_PROPERTY_REQUIRED -> made("required");

      case REQUEST_BODY_ADDED -> "Added an optional request body to " + subject.owner();
      case REQUEST_BODY_REQUIRED -> before.isEmpty() ? "Added a required request body to " + subject.owner() : made("required");
      case REQUEST_MEDIA_TYPE_ADDED, RESPONSE_MEDIA_TYPE_ADDED -> added("media type");
      case REQUEST_MEDIA_TYPE_REMOVED, RESPONSE_MEDIA_TYPE_REMOVED -> removed("media type");
      case REQUEST_MEDIA_TYPE_ORDER_CHANGED, RESPONSE_MEDIA_TYPE_ORDER_CHANGED -> attribute("the first media type");
      case MEDIA_TYPE_REWRITTEN, MEDIA_TYPE_COVERED -> attribute("the media type");
      case RESPONSE_STATUS_REGROUPED -> "Replaced " + target + " with " + code(after);
      case RESPONSE_HEADER_ADDED -> added("header");
      case RESPONSE_HEADER_REMOVED -> removed("header");

      case REQUEST_PROPERTY_ADDED -> addedProperty("optional ");
      case REQUEST_REQUIRED_PROPERTY_ADDED -> addedProperty("required ");
      case RESPONSE_PROPERTY_ADDED, RESPONSE_FORBIDDEN_PROPERTY_ADDED -> addedProperty("");
      case RESPONSE_PROPERTY_REMOVED -> after.isEmpty() ? "Removed " + subject.phrase("from") : excludedByAllOf();
      case REQUEST_ENUM_VALUE_ADDED, RESPONSE_ENUM_VALUE_ADDED -> added("enum value");
      case REQUEST_ENUM_VALUE_REMOVED, RESPONSE_ENUM_VALUE_REMOVED -> removed("enum value");
      case RESPONSE_KNOWN_VALUE_ADDED -> added("extensible enum value");
      case RESPONSE_KNOWN_VALUE_REMOVED -> removed("extensible enum value");
      case REQUEST_ENUM_CLOSED, RESPONSE_ENUM_CLOSED -> "Restricted " + target + " to the values " + code(after);
      case REQUEST_ENUM_OPENED, RESPONSE_ENUM_OPENED -> removed("the enum");
      case REQUEST_LIMIT_TIGHTENED, REQUEST_LIMIT_LOOSENED, RESPONSE_LIMIT_TIGHTENED, RESPONSE_LIMIT_LOOSENED -> limit();
      case PATTERN_REWRITTEN, REQUEST_PATTERN_UNDECIDED, RESPONSE_PATTERN_MAY_BE_LOOSER, RESPONSE_PATTERN_MAY_BE_TIGHTER -> limit();
      case REQUEST_NULL_ALLOWED, RESPONSE_NULL_ALLOWED -> made("nullable");
      case REQUEST_NULL_REFUSED, RESPONSE_NULL_REFUSED -> made("non-nullable");
      case PARAMETER_TYPE_WIDENED, REQUEST_TYPE_CHANGED, REQUEST_TYPE_WIDENED, RESPONSE_TYPE_CHANGED, RESPONSE_TYPE_NARROWED ->
          "Changed the type of " + target + " from " + type(before) + " to " + type(after);
      case REQUEST_FORMAT_WIDENED, REQUEST_FORMAT_CHANGED, RESPONSE_FORMAT_CHANGED, RESPONSE_FORMAT_NARROWED -> attribute("the format");
      case REQUEST_CLOSED, REQUEST_OPENED, RESPONSE_CLOSED, RESPONSE_OPENED -> after.endsWith("allOf") ? excludedByAllOf()
          : value("`additionalProperties` of " + target, withoutFirstWord(before), withoutFirstWord(after));
      case REQUEST_READ_ONLY -> made("read-only");
      case RESPONSE_WRITE_ONLY -> made("write-only");
      case DEFAULT_ADDED -> "Set the default of " + target + " to " + code(after);
      case DEFAULT_CHANGED -> "Changed the default of " + target + " from " + code(before) + " to " + code(after);
      case DEFAULT_UNUSED -> attribute("the default");
      case DEFAULT_REMOVED -> removed("the default");

      case REQUEST_VARIANT_ADDED, RESPONSE_VARIANT_ADDED -> added("variant");
      case REQUEST_VARIANT_REMOVED, RESPONSE_VARIANT_REMOVED -> removed("variant");
      case VARIANTS_CHANGED, VARIANTS_HARMLESS -> variants();
      case VARIANTS_MAY_OVERLAP -> before.isEmpty() ? "Variants " + code(after) + " in " + target + " may now match the same value"
          : value(target, before, after);
      case SCHEMA_RENAMED -> "Renamed schema " + code(before) + " to " + code(after);
      case UNUSED_SCHEMA_CHANGED -> "Changed " + target;
      case SCHEMA_INLINED -> "Replaced the reference to " + code(before) + " with an inline schema in " + target;
      case GENERATED_SIGNATURE_CHANGED -> attribute("the generated method");
      case GENERATED_TYPE_CHANGED -> attribute("the generated type");
      case GENERATED_MEMBER_REMOVED -> "Removed " + code(before) + " from the generated code of " + target;

      case FIELD_NUMBER_MOVED -> attribute("the Protobuf field number");
      case FIELD_NUMBER_MISSING -> before.isEmpty() ? "Added " + target + " without a Protobuf field number" : removed("Protobuf field number");
      case FIELD_NUMBER_REUSED -> "Reused Protobuf field number " + code(after) + " for " + target;
      case FIELD_TYPE_CHANGED -> attribute("the Protobuf type");
      case ENUM_NUMBER_MOVED -> before.isEmpty() ? "Reused Protobuf number " + code(after) + " for enum value " + target
          : value("the Protobuf number of enum value " + target, before, after);
      case PROTOBUF_MESSAGE_ADDED -> "Added a Protobuf message for " + target;
      case PROTOBUF_MESSAGE_REMOVED -> "Removed the Protobuf message for " + target;
      case PROTOBUF_NAME_CHANGED -> change.place().startsWith("x-protobuf-") ? value(target, before, after) : attribute("the Protobuf enum name");
      case RESERVED_NUMBER_FREED -> removed("reserved Protobuf field number");

      case KEYWORD_WITHOUT_EFFECT -> limit();
      case NOT_COMPARED -> "Could not compare " + target;
      case DESCRIPTION_CHANGED -> description();
      case VERSION_TOO_LOW -> before.equals(after) ? "The API changed, but `info.version` is still " + code(after)
          : "Changed `info.version` from " + code(before) + " to " + code(after) + ", which is too low for these changes";
    } + ".";
  }

  private String added(String kind) {
    return "Added " + kind + " " + code(after) + " to " + target;
  }

  private String removed(String kind) {
    return "Removed " + kind + " " + code(before) + " from " + target;
  }

  private String made(String adjective) {
    return "Made " + target + " " + adjective;
  }

  private String attribute(String name) {
    return value(name + " of " + target, before, after);
  }

  private static String value(String what, String from, String to) {
    if (from.isEmpty()) {
      return "Set " + what + " to " + code(to);
    }
    return to.isEmpty() ? "Removed " + what + " (was " + code(from) + ")" : "Changed " + what + " from " + code(from) + " to " + code(to);
  }

  private String operation(String methodAndPath) {
    String id = change.place().equals(methodAndPath) ? "" : " (" + code(change.place()) + ")";
    return code(firstWord(methodAndPath).toUpperCase(Locale.ROOT) + " " + withoutFirstWord(methodAndPath)) + id;
  }

  /** The change lists each parameter by its location and name, and a path parameter by its position in the path. */
  private String parameterNames(String keys) {
    List<String> inPath = PATH_PARAMETER.matcher(target).results().map(match -> match.group(1)).toList();
    List<String> pathKeys = IntStream.range(0, inPath.size()).mapToObj(position -> "path " + position).toList();
    return Stream.of(keys.split(", ", -1)).map(key -> pathKeys.contains(key) ? inPath.get(pathKeys.indexOf(key)) : withoutFirstWord(key))
        .collect(Collectors.joining(", "));
  }

  /** The value of a server variable can follow the URL. */
  private static String server(String url) {
    return "server URL " + code(firstWord(url)) + (url.contains(" ") ? " with " + code(withoutFirstWord(url)) : "");
  }

  /** A property also appears in a request or response when it loses readOnly or writeOnly. */
  private String addedProperty(String adjective) {
    if (!before.isEmpty()) {
      return "Removed " + code(before) + " from " + adjective + target;
    }
    return "Added " + adjective + new Subject(subject.name() + (after.isBlank() ? "" : " (" + after.strip() + ")"), subject.owner()).phrase("to");
  }

  private String excludedByAllOf() {
    return "An `allOf` member with `additionalProperties: false` now excludes " + target;
  }

  private static String type(String types) {
    return types.isEmpty() ? "any type" : Stream.of(types.split("\\|", -1)).map(Prose::code).collect(Collectors.joining(" or "));
  }

  /** A limit is a keyword and its value, such as {@code maxLength 30}. */
  private String limit() {
    String keyword = firstWord(after.isEmpty() ? before : after);
    if (keyword.equals("values")) {
      return value("the schema of " + target, withoutFirstWord(before), withoutFirstWord(after));
    }
    String from = code(before.replaceFirst(" ", ": "));
    String to = code(after.replaceFirst(" ", ": "));
    if (before.isEmpty() || after.isEmpty()) {
      return before.isEmpty() ? "Added " + to + " to " + target : "Removed " + from + " from " + target;
    }
    return firstWord(before).equals(keyword) ? value(code(keyword) + " of " + target, withoutFirstWord(before), withoutFirstWord(after))
        : "Replaced " + from + " with " + to + " in " + target;
  }

  /** The place is a keyword that has the value, or a schema or list that has the value as one of its alternatives. */
  private String variants() {
    boolean isKeyword = subject.name().startsWith("`") || subject.name().contains("discriminator");
    if (isKeyword || before.isEmpty() == after.isEmpty()) {
      return value(target, before, after);
    }
    String kind = (before + after).contains(", ") ? "alternatives" : "alternative";
    return before.isEmpty() ? added(kind) : removed(kind);
  }

  private String security() {
    String place = change.place();
    if (!place.startsWith("securitySchemes.")) {
      return "Changed the authentication of " + target + " from " + credentials(before) + " to " + credentials(after);
    }
    if (place.endsWith(" scopes") || place.endsWith(" flows")) {
      Subject member = new Subject((place.endsWith(" scopes") ? "scope " : "OAuth flow ") + code(before + after), subject.owner());
      return before.isEmpty() ? "Added " + member.phrase("to") : "Removed " + member.phrase("from");
    }
    return place.endsWith(" flows " + before) ? "Removed " + subject.phrase("from") : value(target, before, after);
  }

  /** Spells out a JSON list of security requirements. */
  private static String credentials(String requirements) {
    try {
      return Trees.json(requirements).valueStream().map(ChangeSentence::requirement).collect(Collectors.joining(" or "));
    } catch (IOException notJson) {
      return code(requirements);
    }
  }

  private static String requirement(JsonNode schemes) {
    return schemes.isEmpty() ? "none" : Prose.list(schemes.propertyStream().map(each -> code(each.getKey()) + scopes(each.getValue())).toList());
  }

  private static String scopes(JsonNode scopes) {
    String names = Prose.list(scopes.valueStream().map(scope -> code(scope.asText())).toList());
    return scopes.isEmpty() ? "" : (scopes.size() == 1 ? " (scope " : " (scopes ") + names + ")";
  }

  /** Shows the whole edit, without the unchanged text that is far from it. */
  private String description() {
    // The rule also covers custom formats and links to a deprecation page.
    String what = ((before + after).matches("[a-z]\\S*") ? "an annotation of " : "the description of ") + target;
    if (before.equals(after)) {
      return "Changed whitespace in " + what;
    }
    List<String> from = List.of(before.split(" ", -1));
    List<String> to = List.of(after.split(" ", -1));
    int shorter = Math.min(from.size(), to.size());
    int head = 0;
    while (head < shorter && from.get(head).equals(to.get(head))) {
      head++;
    }
    int tail = 0;
    while (head + tail < shorter && from.get(from.size() - 1 - tail).equals(to.get(to.size() - 1 - tail))) {
      tail++;
    }
    return value(what, excerpt(from, head, tail), excerpt(to, head, tail));
  }

  private static String excerpt(List<String> words, int unchangedHead, int unchangedTail) {
    int start = Math.max(0, unchangedHead - CONTEXT_WORDS);
    int end = words.size() - Math.max(0, unchangedTail - CONTEXT_WORDS);
    return (start > 0 ? "… " : "") + String.join(" ", words.subList(start, end)) + (end < words.size() ? " …" : "");
  }

  private static String firstWord(String text) {
    return text.split(" ", 2)[0];
  }

  private static String withoutFirstWord(String text) {
    return text.substring(text.indexOf(' ') + 1);
  }
}

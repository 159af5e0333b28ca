package dev.agwp.spec.diff.report;

import static dev.agwp.spec.diff.report.Prose.code;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.report.UsageIndex.Endpoint;
import dev.agwp.spec.diff.report.UsageIndex.Side;
import dev.agwp.spec.diff.source.PlaceNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns the place of a change, such as {@code listOrders limit}, into a noun phrase: "query parameter `limit` of `GET /orders`". */
final class PlaceParser {
  private static final Pattern STATUS = Pattern.compile(" ([1-5][0-9Xx]{2}|default)(?= |$)");
  private static final Pattern NAMED_PART = Pattern.compile(" (header|link|encoding|prefixEncoding|flows) ([^ .\\[]+)");
  /** A dot can belong to the media type (vnd.shop.v1+json) or start a property (json.id). Only a suffix makes the former certain. */
  private static final Pattern MEDIA_TYPE = Pattern.compile(" ([\\w*-]+/(?:[\\w.*-]+\\+\\w+|(?:vnd\\.)?[\\w*-]+)(?:; [^ .\\[]+(?:\\.\\d+)*)*)");
  private static final String KEYWORDS = "enum|oneOf|anyOf|allOf|not|if|then|else|contains|propertyNames|unevaluated\\w+|content[A-Z]\\w+|"
      + "patternProperties|dependen\\w+|prefixItems|discriminator|defaultMapping|\\$dynamicRef|\\$recursiveRef|additionalItems|xml|itemSchema|"
      + "x-[\\w-]+";
  /** A schema keyword, and the name or index of one of its members. */
  private static final Pattern KEYWORD = Pattern.compile(" (" + KEYWORDS + ")(?=[ .\\[]|$)(?: (?!(?:" + KEYWORDS + ")\\b)(\\^\\S+|[^.\\[]+))?");
  private static final Pattern SCHEMA_RULE = Pattern.compile("^(?:request|response)-(?!header)|^(?:unused-)?schema-|^variants-|^protobuf-|^keyword-");

  private final UsageIndex before;
  private final UsageIndex after;

  PlaceParser(UsageIndex before, UsageIndex after) {
    this.before = before;
    this.after = after;
  }

  /** What a place denotes and, for a place in a component, the operations that use the component. */
  record Place(Subject subject, List<String> usedBy) {}

  Place parse(Change change) {
    String place = change.place();
    String endpointName = PlaceNames.longestPrefix(place, name -> endpoint(name).isPresent());
    String componentName = PlaceNames.longestPrefix(place, name -> hasComponent(after, name) || hasComponent(before, name));
    Optional<Endpoint> endpoint = endpoint(endpointName);
    String rest = place.substring(endpointName.length());
    // An operation and a schema can have the same name.
    boolean fitsSchema = rest.isEmpty() ? SCHEMA_RULE.matcher(change.rule().id()).find() : !rest.startsWith(" ") || KEYWORD.matcher(rest).lookingAt();
    if (endpoint.isPresent() && (endpointName.length() > componentName.length() || (endpointName.equals(componentName) && !fitsSchema))) {
      return new Place(inEndpoint(endpointName, endpoint.get(), rest, change), List.of());
    }
    if (!componentName.isEmpty()) {
      return inComponent(componentName, change);
    }
    String section = place.split(" ", 2)[0];
    return new Place(inSchema(Subject.of(code(section)), place.substring(section.length())), List.of());
  }

  private Optional<Endpoint> endpoint(String name) {
    return Optional.ofNullable(after.endpoints().getOrDefault(name, before.endpoints().get(name)));
  }

  private static boolean hasComponent(UsageIndex index, String name) {
    int dot = name.indexOf('.');
    return !index.references(name).isEmpty() || index.document().schemas().containsKey(name)
        || (dot > 0 && index.document().root().path("components").path(name.substring(0, dot)).has(name.substring(dot + 1)));
  }

  private Subject inEndpoint(String name, Endpoint endpoint, String rest, Change change) {
    Subject subject = subject(name, endpoint);
    List<JsonNode> parameters = parameters(name, endpoint);
    String step = PlaceNames.longestPrefix(rest, prefix -> parameters.stream().anyMatch(each -> prefix.equals(" " + each.path("name").asText())));
    boolean isBody = rest.equals(" request") || rest.startsWith(" request ");
    Matcher status = STATUS.matcher(rest);
    // A parameter can be called "request" or "default".
    boolean fitsMessage = (isBody || status.lookingAt()) && (rest.contains("/") || change.rule().id().matches(".*(response|body|media)-.*"));
    if (!step.isEmpty() && !fitsMessage) {
      List<JsonNode> named = parameters.stream().filter(each -> step.equals(" " + each.path("name").asText())).toList();
      return inParameter(subject.part(parameterName(named, change)), named, rest.substring(step.length()), change);
    }
    // A field of a regrouped object is not among the declared parameters.
    if (change.rule().id().startsWith("parameter-") && !rest.isEmpty()) {
      return subject.part("parameter " + code(rest.strip()));
    }
    if (isBody) {
      return inMessage(subject.part("the request body"), rest.substring(" request".length()));
    }
    if (status.lookingAt()) {
      return inMessage(subject.part("the " + status.group(1) + " response"), rest.substring(status.end()));
    }
    return endpoint.operation().node().path("x-error-codes").has(rest.strip()) ? subject.part("error code " + code(rest.strip()))
        : inMessage(subject, rest);
  }

  private Subject subject(String name, Endpoint endpoint) {
    if (!endpoint.isCalledByServer()) {
      return Subject.of(code(endpoint.label()));
    }
    String method = UsageIndex.method(endpoint.operation());
    String[] parts = name.split(" callback ", 2);
    if (parts.length == 1) {
      return Subject.of("webhook " + code(endpoint.operation().path()) + (method.equals("POST") ? "" : " (" + method + ")"));
    }
    return new Subject("callback " + code(parts[1].split(" ", 2)[0]) + " (" + code(method + " " + endpoint.operation().path()) + ")",
        code(endpoint(parts[0]).map(Endpoint::label).orElse(parts[0])));
  }

  /** The parameters in both documents. The old operation can have another operationId. */
  private List<JsonNode> parameters(String name, Endpoint endpoint) {
    return Stream.of(after, before).flatMap(index -> Optional.ofNullable(index.endpoints().get(name))
        .or(() -> index.endpoints().values().stream().filter(each -> each.label().equals(endpoint.label())).findFirst()).stream()
        .flatMap(each -> index.document().parameters(each.operation()).stream()).map(index.document()::follow)).toList();
  }

  /** A query parameter and a header with the same name share a place. Only an addition or a removal specifies which one changed. */
  private static String parameterName(List<JsonNode> candidates, Change change) {
    List<String> locations = candidates.stream().map(each -> each.path("in").asText()).distinct().toList();
    String location =
        locations.stream().filter(each -> locations.size() == 1 || each.equals(change.before() + change.after())).findFirst().orElse("");
    return (location + " parameter ").stripLeading() + code(candidates.get(0).path("name").asText());
  }

  private static Subject inParameter(Subject parameter, List<JsonNode> versions, String rest, Change change) {
    if (change.rule() != Rule.PARAMETER_STYLE_CHANGED) {
      return inMessage(parameter, rest);
    }
    List<String> reserved = versions.stream().map(each -> each.path("allowReserved").asText("false")).distinct().toList();
    String flag = reserved.equals(List.of(change.after(), change.before())) ? "allowReserved" : "explode";
    return parameter.part(code(change.after().matches("true|false") ? flag : "style"));
  }

  private Place inComponent(String name, Change change) {
    String rule = change.rule().id();
    Side side = rule.startsWith("request-") || rule.startsWith("default-") ? Side.REQUEST : rule.startsWith("response-") ? Side.RESPONSE : Side.ANY;
    UsageIndex index = after.references(name).isEmpty() ? before : after;
    List<Endpoint> users = index.users(changedOrAll(index.references(name)), side);
    // Webhooks swap requests and responses, so the side in the rule id would mislead.
    boolean namesSide = side != Side.ANY && (users.isEmpty() || !users.stream().allMatch(Endpoint::isCalledByServer));
    Subject subject = component(name, namesSide ? side.name().toLowerCase(Locale.ROOT) + " " : "", change);
    return new Place(subject, users.stream().map(Endpoint::label).distinct().toList());
  }

  /** Chooses among files that have the same name. */
  private List<String> changedOrAll(List<String> references) {
    List<String> changed = references.stream().filter(each -> !before.document().target(each).equals(after.document().target(each))).toList();
    return changed.isEmpty() ? references : changed;
  }

  private Subject component(String name, String side, Change change) {
    String rest = change.place().substring(name.length());
    int dot = name.indexOf('.');
    String key = code(name.substring(dot + 1));
    return switch (name.substring(0, dot + 1)) {
      case "parameters." -> {
        List<JsonNode> versions = Stream.of(after, before)
            .flatMap(index -> index.references(name).stream().map(index.document()::target).map(index.document()::follow)).toList();
        String parameter = versions.isEmpty() ? "parameter " + key : parameterName(versions, change);
        yield inParameter(Subject.of("shared " + parameter), versions, rest, change);
      }
      case "responses." -> inMessage(Subject.of("shared response " + key), rest);
      case "requestBodies." -> inMessage(Subject.of("shared request body " + key), rest);
      case "headers." -> inMessage(Subject.of("shared header " + key), rest);
      case "mediaTypes." -> inMessage(Subject.of("shared media type " + key), rest);
      case "securitySchemes." -> inMessage(Subject.of("security scheme " + key), rest);
      default -> {
        // The last word of this rule's place is an enum value.
        String path = propertyPath(change.rule() == Rule.ENUM_NUMBER_MOVED ? rest.split(" ", 2)[0] : rest);
        yield inSchema(Subject.of(side + (path.isEmpty() ? "schema " : "property ") + code(name + path)), rest.substring(path.length()));
      }
    };
  }

  private static Subject inMessage(Subject subject, String rest) {
    Matcher part = NAMED_PART.matcher(rest);
    if (part.lookingAt()) {
      String kind = switch (part.group(1)) {
        case "encoding", "prefixEncoding" -> "part";
        case "flows" -> "OAuth flow";
        default -> part.group(1);
      };
      return inMessage(subject.part(kind + " " + code(part.group(2))), rest.substring(part.end()));
    }
    Matcher type = MEDIA_TYPE.matcher(rest);
    if (type.lookingAt()) {
      String suffix = type.group(1).equals("application/json") ? "" : " (" + code(type.group(1)) + ")";
      return inMessage(new Subject(subject.name() + suffix, subject.owner()), rest.substring(type.end()));
    }
    return inSchema(subject, rest);
  }

  private static Subject inSchema(Subject subject, String rest) {
    if (rest.isEmpty()) {
      return subject;
    }
    if (rest.startsWith("[]") || rest.startsWith(".*")) {
      return inSchema(subject.part(rest.startsWith("[]") ? "the items" : "the values"), rest.substring(2));
    }
    String path = propertyPath(rest);
    if (!path.isEmpty()) {
      return inSchema(subject.part("property " + code(path.substring(1))), rest.substring(path.length()));
    }
    Matcher keyword = KEYWORD.matcher(rest);
    if (!keyword.lookingAt()) {
      return subject.part(code(rest.strip()));
    }
    if (keyword.group(1).equals("enum")) {
      return subject.part("enum value " + code(rest.substring(keyword.end(1)).strip()));
    }
    String member = keyword.group(2) == null ? "" : code(keyword.group(2));
    String name = switch (keyword.group(1)) {
      case "oneOf", "anyOf" -> !member.isEmpty() ? "variant " + member
          : keyword.end() < rest.length() ? "a variant" : "the " + code(keyword.group(1));
      case "discriminator" -> member.isEmpty() ? "the discriminator" : "discriminator mapping " + member;
      case "itemSchema" -> "the streamed items";
      default -> code(keyword.group(1)) + (member.isEmpty() ? "" : " entry " + member);
    };
    return inSchema(subject.part(name), rest.substring(keyword.end()));
  }

  /** The leading property path, such as {@code .lines[].price}, without trailing steps into array items or map values. */
  private static String propertyPath(String rest) {
    Matcher keyword = KEYWORD.matcher(rest);
    String path = keyword.find() ? rest.substring(0, keyword.start()) : rest;
    while (path.endsWith("[]") || path.endsWith(".*")) {
      path = path.substring(0, path.length() - 2);
    }
    return path.startsWith(" ") ? "" : path;
  }
}

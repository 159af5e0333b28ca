package dev.agwp.spec.diff.consumers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.consumers.Traffic.Use;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import dev.agwp.spec.diff.report.Impact;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Who uses what of a contract: a change touches some of them, or none. In doubt a consumer is touched. */
public final class Consumers {
  /** These touch whoever leaves the field out. */
  private static final Set<Rule> OF_OMISSION =
      Set.of(Rule.REQUEST_PROPERTY_REQUIRED, Rule.REQUEST_REQUIRED_PROPERTY_ADDED, Rule.DEFAULT_CHANGED, Rule.DEFAULT_REMOVED);
  private static final String PARAMETER = "\\{[^}]*}";

  private final Map<String, Call> calls = new LinkedHashMap<>();
  private final Set<String> fields = new HashSet<>();
  /** Places of operations and their parameters: a dot in those is before no field. */
  private final Set<String> wholeNames = new HashSet<>();
  /** What may stand before the path of an operation, as patterns. */
  private final Set<String> basePaths = new HashSet<>(Set.of(""));
  private final Set<String> consumers = new TreeSet<>();
  private final Set<String> unknown = new TreeSet<>();

  /**
   * An operation of either document.
   *
   * @param documents that have it
   * @param names that it has in them
   * @param sent what it shares with others, as changes name it
   * @param answered as well
   * @param calledBack as well; traffic says nothing of the fields of those
   */
  private record Call(Operation operation, Pattern path, Set<Document> documents, Set<String> names, Set<String> sent, Set<String> answered,
      Set<String> calledBack, Set<Use> uses) {
    Call(Operation operation) {
      this(operation, Pattern.compile("(.*)" + pattern(operation.path()) + "/?"),
          new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());
    }

    /** What stands before its path in this request; null when that is not of it. */
    String basePathIn(String method, String target) {
      if (!operation.method().equalsIgnoreCase(method)) {
        return null;
      }
      Matcher matcher = path.matcher(target);
      return matcher.matches() ? matcher.group(1) : null;
    }

    /** As /jobs/claim does than /jobs/{id}, and than /claim: more in some segment, and less in none. */
    boolean saysMoreThan(Call other) {
      int[] more = IntStream.range(0, (operation.path() + other.operation.path()).split("/").length)
          .map(back -> fixedCharacters(back) - other.fixedCharacters(back)).toArray();
      return IntStream.of(more).anyMatch(by -> by > 0) && IntStream.of(more).noneMatch(by -> by < 0);
    }

    /** @param back so many segments before the last */
    private int fixedCharacters(int back) {
      String[] segments = operation.path().split("/");
      return back < segments.length ? segments[segments.length - 1 - back].replaceAll(PARAMETER, "").length() : 0;
    }
  }

  private static String pattern(String template) {
    return "\\Q" + template.replaceAll(PARAMETER, "\\\\E[^/]+\\\\Q") + "\\E";
  }

  /** @throws IllegalArgumentException when no use is of either document, which must not pass for nobody being touched */
  public Consumers(List<Use> uses, Contract before, Contract after) {
    for (Document document : List.of(new Document(before), new Document(after))) {
      document.operations(document.twins()).values().forEach(operation -> {
        Call call = calls.computeIfAbsent(operation.method() + " " + Document.shape(operation.path()), each -> new Call(operation));
        JsonNode node = operation.node();
        call.documents().add(document);
        call.names().add(operation.name());
        call.sent().addAll(document.sharedBy(node.path("requestBody"), node.path("parameters"), operation.item().path("parameters")));
        call.answered().addAll(document.sharedBy(node.path("responses")));
        call.calledBack().addAll(document.sharedBy(node.path("callbacks")));
        wholeNames.add(operation.name());
        document.parameters(operation).forEach(each -> wholeNames.add(operation.name() + " " + document.follow(each).path("name").asText()));
      });
      document.root().path("servers").forEach(server -> basePaths.add(pattern(server.path("url").asText().replaceAll("^[^/]*//[^/]*|/$", ""))));
      gatherFields(document.root());
    }
    uses.forEach(this::add);
    if (consumers.isEmpty()) {
      throw new IllegalArgumentException("--consumers: no call matches either document; expected traffic for this API, got " + uses.get(0).called());
    }
  }

  private void gatherFields(JsonNode node) {
    node.path("properties").fieldNames().forEachRemaining(fields::add);
    node.forEach(this::gatherFields);
  }

  private void add(Use use) {
    // A query may hold secrets, which do not belong in a report.
    String called = use.called().replaceFirst("[?#].*", "");
    String[] methodAndUrl = called.split(" ", 2);
    List<Call> meant = methodAndUrl.length == 2 ? byPath(methodAndUrl[0], methodAndUrl[1])
        : calls.values().stream().filter(call -> call.names().contains(called)).toList();
    meant.forEach(call -> call.uses().add(new Use(use.consumer(), call.operation().name(), use.sent(), use.read())));
    if (meant.isEmpty()) {
      unknown.add(called);
    } else {
      consumers.add(use.consumer());
    }
  }

  /** All that it can be, by the servers of a document or behind a gateway, but those that another goes before in each of their documents. */
  private List<Call> byPath(String method, String url) {
    String target = url.replaceFirst("^[^/]+://[^/]*", "");
    List<Call> fitting = calls.values().stream().filter(call -> call.basePathIn(method, target) != null).toList();
    if (fitting.isEmpty() && method.equalsIgnoreCase("HEAD")) {
      return byPath("GET", url);
    }
    ToIntFunction<Call> fit = call -> fit(call.basePathIn(method, target));
    return fitting.stream().filter(call -> fitting.stream().noneMatch(other -> other.documents().containsAll(call.documents())
        && other.saysMoreThan(call) && fit.applyAsInt(other) >= fit.applyAsInt(call))).toList();
  }

  /** The longest base path of a server is the likeliest, and one that only a gateway knows the least likely. */
  private int fit(String basePath) {
    return basePaths.stream().anyMatch(basePath::matches) ? basePath.length() : -1;
  }

  /** Calls that neither document has. */
  public Set<String> unknown() {
    return unknown;
  }

  public Impact touchedBy(Change change) {
    String rule = change.rule().id();
    String field = field(change.place());
    boolean anyField = field == null || OF_OMISSION.contains(change.rule());
    Map<String, List<String>> touched = new TreeMap<>();
    boolean isOfCalls = false;
    for (Call call : calls.values()) {
      boolean own = isWithin(change.place(), call.names());
      boolean sent = !rule.startsWith("response-") && (own || isWithin(change.place(), call.sent()));
      boolean read = !rule.startsWith("request-") && (own || isWithin(change.place(), call.answered()));
      boolean calledBack = isWithin(change.place(), call.calledBack())
          || call.names().stream().anyMatch(name -> change.place().startsWith(name + " callback "));
      isOfCalls |= sent || read || calledBack;
      call.uses().stream()
          .filter(use -> calledBack || sent && (anyField || mayHave(use.sent(), field)) || read && (anyField || mayHave(use.read(), field)))
          .forEach(use -> touched.computeIfAbsent(use.consumer(), none -> new ArrayList<>()).add(call.operation().name()));
    }
    touched.replaceAll((consumer, operations) -> operations.stream().distinct().toList());
    if (!isOfCalls) {
      consumers.forEach(consumer -> touched.put(consumer, List.of()));
    }
    return new Impact(consumers.size(), touched, field);
  }

  private static boolean mayHave(Set<String> fields, String field) {
    return fields == null || fields.contains(field);
  }

  private static boolean isWithin(String place, Set<String> names) {
    return names.stream().anyMatch(name -> place.equals(name) || place.startsWith(name) && " .[".indexOf(place.charAt(name.length())) >= 0);
  }

  /** The property with which a place ends; null where it ends with none. Names of properties may have dots. */
  private String field(String place) {
    if (place.matches("(?:parameters|headers|responses|requestBodies)\\.[^.]*")) {
      return null;
    }
    int from = wholeNames.stream().filter(name -> isWithin(place, Set.of(name))).mapToInt(String::length).max().orElse(0);
    for (int dot = place.indexOf('.', from); dot >= 0; dot = place.indexOf('.', dot + 1)) {
      String name = place.substring(dot + 1).replaceFirst("(?:\\[]|\\.\\*)*(?: [^.]*)?$", "");
      if (fields.contains(name)) {
        return name;
      }
    }
    return null;
  }
}

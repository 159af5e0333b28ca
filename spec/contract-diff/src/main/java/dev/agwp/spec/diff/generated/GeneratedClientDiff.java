package dev.agwp.spec.diff.generated;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import dev.agwp.spec.diff.generated.Method.Value;
import dev.agwp.spec.diff.generated.Model.Member;
import dev.agwp.spec.diff.generated.Model.Property;
import dev.agwp.spec.diff.source.Background;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the Java clients that OpenAPI Generator writes for two documents with its default options. */
public final class GeneratedClientDiff {
  private static final List<String> METHOD_ORDER = List.of("get", "put", "post", "delete", "patch", "head", "options", "trace");
  private static final String GROUPING = "Optional arguments are positional too, unless the operation or document has `x-group-parameters: true`.";
  private static final String INLINE_NAMES = "An inline schema is named after its title, or after the first place that has an equal schema.";

  /** @param methods by the key of the operation in the new document */
  private record Client(Map<String, Method> methods, Map<String, Model> models) {}

  /** The change of a member in the schema that declares it, which all models that include the schema share. */
  private record Cause(String origin, Rule rule, String value) {}

  private final Document before;
  private final Document after;
  private final Map<String, Operation> successors = new HashMap<>();
  private final List<Change> changes = new ArrayList<>();
  private ReportedBreaks reported = new ReportedBreaks(List.of());

  public GeneratedClientDiff(Document before, Document after) {
    this.before = before;
    this.after = after;
  }

  /** Registers an operation that both documents have. */
  public void operation(Operation old, Operation now) {
    successors.put(Method.key(old), now);
  }

  /** The changes that break the client's source, except those that other rules have already reported as such. */
  public List<Change> changesBeyond(List<Change> others) {
    reported = new ReportedBreaks(others);
    Supplier<Client> newer = Background.start(() -> client(after, Map.of()));
    Client old = client(before, successors);
    Client now = newer.get();
    old.models().forEach((name, model) -> {
      if (!now.models().containsKey(name) && after.schemas().containsKey(model.place)) {
        lostClass(model.place, name);
      }
    });
    old.methods().forEach((key, method) -> {
      Method same = now.methods().get(key);
      if (same != null) {
        boolean renamed = !method.name.equals(same.name) && others.stream().anyMatch(change -> isRename(change, method));
        methods(method, same, renamed, now.models());
      }
    });
    Map<Cause, List<Change>> byCause = new LinkedHashMap<>();
    old.models().forEach((name, model) -> {
      Model same = now.models().get(name);
      if (same != null && !model.isSameAs(same)) {
        models(model, same, byCause);
      }
    });
    byCause.forEach(this::reportOnce);
    return changes;
  }

  /** Inline classes take their names from the successor of their operation, so that a renamed operation counts as one change. */
  private static Client client(Document document, Map<String, Operation> successors) {
    Models models = new Models(document);
    Map<String, Method> methods = new LinkedHashMap<>();
    for (Operation operation : inGeneratorOrder(document)) {
      Operation now = successors.getOrDefault(Method.key(operation), operation);
      methods.put(Method.key(now), new Method(document, models, operation, JavaNames.type(Method.name(now)), now.name()));
      document.callbacks(operation)
          .forEach((key, callback) -> new Method(document, models, callback, JavaNames.type(Method.name(callback)), now.name() + " callback " + key));
    }
    if (document.root().has("webhooks")) {
      document.webhooks()
          .forEach((key, webhook) -> methods.put(key, new Method(document, models, webhook, JavaNames.type(Method.name(webhook)), "webhook " + key)));
    }
    return new Client(methods, models.complete());
  }

  private static List<Operation> inGeneratorOrder(Document document) {
    Map<String, List<Operation>> byPath = new LinkedHashMap<>();
    document.operations(document.twins()).values().forEach(each -> byPath.computeIfAbsent(each.path(), path -> new ArrayList<>()).add(each));
    Comparator<Operation> byMethod = Comparator.comparing(each -> METHOD_ORDER.indexOf(each.method()));
    return byPath.values().stream().flatMap(operations -> operations.stream().sorted(byMethod)).toList();
  }

  private static boolean isRename(Change change, Method method) {
    return (change.rule() == Rule.OPERATION_ID_CHANGED && change.place().equals(method.place))
        || (change.rule() == Rule.GENERATED_METHOD_RENAMED && change.before().equals(method.key));
  }

  private void lostClass(String place, String name) {
    if (!reported.covers(place)) {
      changes.add(new Change(Rule.GENERATED_MEMBER_REMOVED, place, "class " + name, ""));
      reported.add(place);
    }
  }

  private void methods(Method old, Method now, boolean renamed, Map<String, Model> models) {
    boolean compatible = (renamed || old.name.equals(now.name)) && old.grouped == now.grouped && hasSameType(old.result, now.result)
        && acceptsSameArguments(old, now);
    if (!compatible) {
      changes.add(new Change(Rule.GENERATED_SIGNATURE_CHANGED, now.place, old.signature(), now.signature(), hint(old, now)));
    }
    for (Value body : old.otherBodies) {
      String name = body.type().model();
      if (!name.isEmpty() && !models.containsKey(name) && !reported.covers(body.type().source()) && !name.equals(old.result.type().model())) {
        lostClass(body.place(), name);
      }
    }
  }

  /** Names the arguments that differ, because reports shorten long signatures. */
  private String hint(Method old, Method now) {
    Set<String> sentences = new LinkedHashSet<>();
    List<Value> added = now.positionalArguments().stream().filter(argument -> old.argument(argument.key()).isEmpty()).toList();
    if (!added.isEmpty() && now.arguments.size() > old.arguments.size()) {
      sentences.add(added.stream().map(argument -> "`" + argument.name() + "`")
          .collect(Collectors.joining(", ", added.size() == 1 ? "The new argument is " : "The new arguments are ", ".")));
      sentences.add(added.stream().allMatch(Value::required) ? "" : GROUPING);
    }
    old.arguments.forEach(was -> now.argument(was.key()).filter(is -> !hasSameType(was, is)).ifPresent(is -> {
      sentences.add("The argument `" + is.name() + "` changes from `" + was.type().name() + "` to `" + is.type().name() + "`.");
      sentences.add(hint(was.type(), is.type()));
    }));
    sentences.add(hint(old.result.type(), now.result.type()));
    sentences.remove("");
    return String.join(" ", sentences);
  }

  private String hint(JavaType old, JavaType now) {
    boolean inline = !old.model().isEmpty() && !now.model().isEmpty() && !before.schemas().containsKey(old.source());
    return inline && !old.model().equals(now.model()) ? INLINE_NAMES : "";
  }

  private boolean acceptsSameArguments(Method old, Method now) {
    if (old.grouped && !old.arguments.stream().filter(setter -> !setter.required()).allMatch(setter -> isReported(setter)
        || now.argument(setter.key()).filter(same -> hasSameType(setter, same)).isPresent())) {
      return false;
    }
    List<Value> was = old.positionalArguments();
    List<Value> is = now.positionalArguments();
    return areSame(was, is) || areSame(unreported(old, now), unreported(now, old));
  }

  /** The positional arguments, without the additions, removals and moves that other rules report. */
  private List<Value> unreported(Method method, Method other) {
    List<Value> arguments = new ArrayList<>(method.positionalArguments());
    arguments.removeIf(argument -> isReported(argument) && other.argument(argument.key()).isEmpty());
    if (reported.coversOrder(method.place)) {
      arguments.sort(Comparator.comparing(Value::key));
    }
    return arguments;
  }

  private boolean areSame(List<Value> old, List<Value> now) {
    return old.size() == now.size() && IntStream.range(0, old.size()).allMatch(i -> {
      Value was = old.get(i);
      Value is = now.get(i);
      boolean replaced = now.stream().noneMatch(each -> each.key().equals(was.key()))
          && ((was.pathIndex() >= 0 && was.pathIndex() == is.pathIndex()) || isReported(was));
      return (was.key().equals(is.key()) || replaced) && hasSameType(was, is);
    });
  }

  private boolean isReported(Value value) {
    return reported.covers(value.place());
  }

  private boolean hasSameType(Value old, Value now) {
    return old.type().name().equals(now.type().name()) || isReported(old) || isReported(now) || reported.covers(old.type().source());
  }

  private void models(Model old, Model now, Map<Cause, List<Change>> byCause) {
    Map<String, Member> members = now.members();
    Set<String> changed = new HashSet<>();
    old.members().forEach((name, member) -> {
      Member same = members.get(name);
      if ((same != null && member.type().name().equals(same.type().name())) || changed.contains(member.place())) {
        return;
      }
      // One change of a property explains the rest, but each constant counts.
      if (same != null || (member.value().isEmpty() && !member.place().equals(old.place))) {
        changed.add(member.place());
      }
      boolean lostArgument = member.isConstructor() && old.readOnlyProperties().stream().anyMatch(each -> !now.properties.containsKey(each.name()));
      String source = member.type().source();
      if (lostArgument || (!source.equals(member.origin()) && reported.covers(source))) {
        return;
      }
      Change change = same == null
          ? new Change(Rule.GENERATED_MEMBER_REMOVED, member.place(), name, "", member.isConstructor() ? constructorHint(old, now) : "")
          : new Change(Rule.GENERATED_TYPE_CHANGED, same.place(), member.type().name(), same.type().name(), hint(member.type(), same.type()));
      byCause.computeIfAbsent(new Cause(member.origin(), change.rule(), member.value()), cause -> new ArrayList<>()).add(change);
    });
  }

  private static String constructorHint(Model old, Model now) {
    List<String> was = old.readOnlyProperties().stream().map(Property::name).toList();
    String added = now.readOnlyProperties().stream().map(Property::name).filter(name -> !was.contains(name)).collect(Collectors.joining("`, `"));
    return "This constructor takes all read-only properties in their order" + (added.isEmpty() ? "." : ", and gains `" + added + "`.");
  }

  /** A change in a schema that others include through allOf is reported for that schema alone. */
  private void reportOnce(Cause cause, List<Change> effects) {
    List<Change> declared = effects.stream().filter(change -> change.place().equals(cause.origin())).toList();
    List<Change> unreported = effects.stream().filter(change -> change.rule() == Rule.GENERATED_MEMBER_REMOVED
        ? !reported.coversLoss(change.place(), cause.value()) : !reported.covers(change.place())).toList();
    changes.addAll(declared.isEmpty() ? unreported : unreported.size() == effects.size() ? declared : List.of());
  }
}

package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.DanglingReference;
import dev.agwp.spec.SplitDocument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An OpenAPI document 3.0 to 3.2 as the comparison sees it: references followed, and one form for what can be written in several. */
public final class Document {
  /** The methods that are keys of a path item. Any other is under {@code additionalOperations}. */
  public static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "options", "head", "patch", "trace", "query");
  /** The key that marks the root of a document converted from Swagger 2.0. */
  public static final String FROM_SWAGGER = "x-contract-diff-from-swagger";

  static final int REFERENCES_MAX = 50;
  static final String SCHEMAS = "#/components/schemas/";

  private static final int CIRCLES_MAX = 200_000;
  private static final Pattern PATH_PARAMETER = Pattern.compile("\\{[^}]*}");

  private final Contract contract;
  private final Map<String, JsonNode> schemas = new LinkedHashMap<>();
  private final Map<String, ObjectNode> flattenedReferences = new HashMap<>();
  private final Map<String, JsonNode> targets = new HashMap<>();
  private final Set<String> flattening = new HashSet<>();
  private final boolean readsBeside;
  private final Subtypes subtypes;
  private Set<String> referencesInUse;
  private Set<String> namesInFiles;
  private boolean hasBeside;
  private int circles;
  private int circlesOfOthers;

  /** With nothing of what stands beside the reference of a path or an operation, as most generators read it. */
  public Document(Contract contract) {
    this(contract, false);
  }

  /** @param readsBeside whether what stands beside the reference of a path or an operation counts too, as OpenAPI has it for paths */
  public Document(Contract contract, boolean readsBeside) {
    this.contract = contract;
    this.readsBeside = readsBeside;
    root().at("/components/schemas").forEachEntry(schemas::put);
    subtypes = new Subtypes(this);
  }

  /**
   * A call that somebody can make, or that a webhook or a callback makes.
   *
   * @param path with its parameters in braces; of a webhook its name
   * @param item what stands around the operation, for all methods of the path
   */
  public record Operation(String method, String path, JsonNode item, JsonNode node) {
    /** Its operationId, or method and path of one that has none. */
    public String name() {
      String id = node.path("operationId").asText();
      return id.isEmpty() ? method + " " + path : id;
    }
  }

  public JsonNode root() {
    return contract.document();
  }

  /** @throws IllegalArgumentException when there is nothing to compare, which must not pass for no difference */
  public void requireContent() {
    if (List.of("paths", "webhooks", "x-webhooks", "components").stream().noneMatch(root()::has)) {
      throw new IllegalArgumentException("a document has no paths, webhooks or components: there is nothing to compare");
    }
    SplitDocument.CALLS.stream().filter(calls -> root().path(calls).has("$ref")).findFirst().ifPresent(calls -> {
      throw unresolved(root().path(calls), calls + " is a reference that cannot be resolved; correct it, or bundle the document first");
    });
  }

  /** Whether it has no calls, but schemas for other documents. */
  public boolean isCollection() {
    return operations(Set.of()).isEmpty() && webhooks().isEmpty();
  }

  /** Names of schemas that some call leads to. */
  public Set<String> schemasInUse() {
    Set<String> reached = referencesInUse();
    Set<String> names = new HashSet<>();
    reached.stream().filter(reference -> reference.startsWith(SCHEMAS)).forEach(reference -> names.add(reference.substring(SCHEMAS.length())));
    // Calls can refer directly to the file in which a component is defined.
    Set<JsonNode> inFiles = Collections.newSetFromMap(new IdentityHashMap<>());
    reached.stream().filter(reference -> reference.startsWith(SplitDocument.FILES)).map(this::target).forEach(inFiles::add);
    schemas.keySet().stream().filter(name -> inFiles.contains(definition(schemas.get(name)))).forEach(names::add);
    return names;
  }

  public boolean isFromSwagger() {
    return root().has(FROM_SWAGGER);
  }

  /** Whether calls use a schema of this name that is defined in another file. Bundlers and generators make it a component. */
  public boolean hasSchemaInFile(String name) {
    if (namesInFiles == null) {
      namesInFiles = referencesInUse().stream().filter(to -> to.startsWith(SplitDocument.FILES)).map(Document::nameOf).collect(Collectors.toSet());
    }
    return namesInFiles.contains(name);
  }

  /** A copy of a component's definition that is equal for all file layouts: each reference is reduced to the name of its target. */
  public JsonNode withoutLayout(JsonNode component) {
    JsonNode copy = definition(component).deepCopy();
    for (JsonNode referring : copy.findParents("$ref")) {
      if (referring.get("$ref").isTextual()) {
        String to = referring.get("$ref").asText();
        ((ObjectNode) referring).put("$ref", to.contains("/properties/") ? to : nameOf(to));
      }
    }
    return copy;
  }

  private JsonNode definition(JsonNode component) {
    String reference = component.path("$ref").asText();
    return component.size() == 1 && reference.startsWith(SplitDocument.FILES) ? target(reference) : component;
  }

  private Set<String> referencesInUse() {
    if (referencesInUse == null) {
      referencesInUse = Reach.references(this, SplitDocument.CALLS.stream().map(root()::path).toList());
    }
    return referencesInUse;
  }

  /** What these parts of an operation share with others, by the names under which changes are told. */
  public Set<String> sharedBy(JsonNode... parts) {
    return Reach.references(this, List.of(parts)).stream().map(Document::nameOf).collect(Collectors.toSet());
  }

  /** What reports call the target of a reference. */
  public static String nameOf(String reference) {
    return reference.startsWith("#/components/") && !reference.startsWith(SCHEMAS)
        ? reference.substring("#/components/".length()).replace('/', '.') : new Reference(reference, null).name();
  }

  public Subtypes subtypes() {
    return subtypes;
  }

  public static JsonNode toSchema(String name) {
    return toComponent("schemas", name);
  }

  public static JsonNode toComponent(String kind, String name) {
    return Reference.to("#/components/" + kind + "/" + name.replace("~", "~0").replace("/", "~1"));
  }

  /** Paths that are alike but for the names of their parameters: each stands for itself then. */
  public Set<String> twins() {
    Set<String> shapes = new HashSet<>();
    Set<String> twins = new HashSet<>();
    root().path("paths").fieldNames().forEachRemaining(path -> {
      if (!shapes.add(shape(path))) {
        twins.add(shape(path));
      }
    });
    return twins;
  }

  /** @param twins shapes of paths that names of parameters tell apart; those of others do not */
  public Map<String, Operation> operations(Set<String> twins) {
    Map<String, Operation> operations = new LinkedHashMap<>();
    root().path("paths").properties().forEach(path -> {
      if (!path.getKey().startsWith("x-")) {
        String shape = shape(path.getKey());
        operations(path.getKey(), path.getValue(),
            (method, operation) -> operations.put(method + " " + (twins.contains(shape) ? path.getKey() : shape), operation));
      }
    });
    return operations;
  }

  /** Calls by name and method. Documents of 3.0 have them under a key of their own. */
  public Map<String, Operation> webhooks() {
    JsonNode webhooks = root().path(root().has("webhooks") ? "webhooks" : "x-webhooks");
    Map<String, Operation> operations = new LinkedHashMap<>();
    webhooks.properties().forEach(webhook -> operations(webhook.getKey(), webhook.getValue(),
        (method, operation) -> operations.put(webhook.getKey() + " " + method, operation)));
    return operations;
  }

  /** The calls that an operation lets a client ask for, by name, expression and method. */
  public Map<String, Operation> callbacks(Operation asking) {
    Map<String, Operation> operations = new LinkedHashMap<>();
    asking.node().path("callbacks").properties().forEach(callback -> follow(callback.getValue()).properties().stream()
        .filter(address -> !address.getKey().startsWith("x-"))
        .forEach(address -> operations(address.getKey(), address.getValue(),
            (method, operation) -> operations.put(callback.getKey() + " " + address.getKey() + " " + method, operation))));
    return operations;
  }

  private void operations(String path, JsonNode written, BiConsumer<String, Operation> found) {
    JsonNode item = withWhatIsBeside(written, false);
    item.properties().stream().filter(member -> METHODS.contains(member.getKey())).forEach(
        member -> found.accept(member.getKey(), new Operation(member.getKey(), path, item, withWhatIsBeside(member.getValue(), true))));
    item.path("additionalOperations").forEachEntry((name, operation) -> {
      String method = name.toLowerCase(Locale.ROOT);
      if (!METHODS.contains(method) || !item.has(method)) {
        found.accept(method, new Operation(method, path, item, withWhatIsBeside(operation, true)));
      }
    });
  }

  /**
   * What a path or an operation refers to, with what stands beside the reference if that is read; parameters are added.
   *
   * @param besideGoesFirst where both say something
   */
  private JsonNode withWhatIsBeside(JsonNode written, boolean besideGoesFirst) {
    JsonNode end = follow(written);
    if (end == written || !end.isObject()) {
      return end;
    }
    JsonNode referred = withWhatIsBeside(target(written.get("$ref").asText()), besideGoesFirst);
    hasBeside |= written.size() > 1;
    if (written.size() == 1 || !readsBeside) {
      return referred;
    }
    ObjectNode both = JsonNodeFactory.instance.objectNode();
    (besideGoesFirst ? List.of(referred, written) : List.of(written, referred)).forEach(part -> both.setAll((ObjectNode) part));
    if (referred.path("parameters") instanceof ArrayNode first && written.path("parameters") instanceof ArrayNode more) {
      both.putArray("parameters").addAll(first).addAll(more);
    }
    return both.without("$ref");
  }

  /** Whether something stands beside the reference of a path or an operation, of those that were asked for. */
  public boolean hasBeside() {
    return hasBeside;
  }

  /** Of a parameter, a header or a body, as generators read it: also from a text such as True. */
  public static boolean isRequired(JsonNode part) {
    return part.path("required").asBoolean() || Boolean.parseBoolean(part.path("required").asText());
  }

  /** A path without the names of its parameters. */
  public static String shape(String path) {
    return PATH_PARAMETER.matcher(path).replaceAll("{}");
  }

  public Map<String, JsonNode> schemas() {
    return Collections.unmodifiableMap(schemas);
  }

  /** The parameters of the path, then of the operation, as they are written. */
  public List<JsonNode> parameters(Operation operation) {
    List<JsonNode> parameters = new ArrayList<>();
    operation.item().path("parameters").forEach(parameters::add);
    operation.node().path("parameters").forEach(parameters::add);
    return parameters;
  }

  /**
   * The name of what both refer to, for example {@code parameters.Limit}: what is shared is told once, under its name.
   *
   * @return null when one is written in its place, or each refers to something else
   */
  public static String shared(JsonNode old, JsonNode now) {
    String reference = old.path("$ref").asText();
    boolean named = reference.startsWith("#/components/") && reference.equals(now.path("$ref").asText());
    return named ? reference.substring("#/components/".length()).replace('/', '.') : null;
  }

  /** @throws IllegalArgumentException when a reference leads nowhere, out of the document, or in a circle */
  public JsonNode follow(JsonNode node) {
    JsonNode found = node;
    for (int i = 0; found.path("$ref").isTextual(); i++) {
      String reference = found.get("$ref").asText();
      if (!reference.startsWith("#/") || i == REFERENCES_MAX) {
        throw unresolved(found, "the reference " + readable(reference) + " is external or circular; bundle the document first");
      }
      if (target(reference).isMissingNode()) {
        throw unresolved(found, "the reference " + readable(reference) + " points to a target that does not exist");
      }
      found = target(reference);
    }
    return found;
  }

  private IllegalArgumentException unresolved(JsonNode referring, String messageWithoutLocation) {
    return DanglingReference.error(referring, root()).orElseGet(() -> new IllegalArgumentException(messageWithoutLocation));
  }

  /** A reference to another file in the form {@code file#/pointer}. */
  public static String readable(String reference) {
    if (!reference.startsWith(SplitDocument.FILES)) {
      return reference;
    }
    String[] parts = reference.substring(SplitDocument.FILES.length()).split("/", 2);
    return parts[0].replace("~1", "/").replace("~0", "~") + (parts.length == 1 ? "" : "#/" + parts[1]);
  }

  /** As {@link #follow}, but no further than a schema that says more than words beside its reference: in 3.1 both hold. */
  public JsonNode followSchema(JsonNode schema) {
    return followPast((keyword, value) -> SchemaForm.isWords(keyword), schema);
  }

  private JsonNode followPast(BiPredicate<String, JsonNode> keywords, JsonNode schema) {
    JsonNode end = follow(schema);
    JsonNode found = schema;
    while (found != end && (ignoresBeside() || SchemaForm.onlyRefers(found, keywords))) {
      found = target(found.get("$ref").asText());
    }
    return found;
  }

  /** 3.1 lets keywords stand beside the reference of a schema; 3.0 ignores them. */
  private boolean ignoresBeside() {
    return root().path("openapi").asText().startsWith("3.0");
  }

  /** What a reference names in this document; a missing node where that is nothing. */
  public JsonNode target(String reference) {
    return targets.computeIfAbsent(reference, to -> to.startsWith("#/")
        ? root().at(SplitDocument.decoded(to.substring(1))) : MissingNode.getInstance());
  }

  /** What a schema refers to and what it says beside that; null when it is written in its place. */
  public Reference reference(JsonNode schema) {
    Reference reference = Reference.of(schema, ignoresBeside());
    return reference == null || !reference.to().startsWith(SCHEMAS) && !reference.to().startsWith(SplitDocument.FILES) ? null : reference;
  }

  /** The keywords beside a reference that OpenAPI 3.0 ignores, without those that restrict no value. */
  public ObjectNode ignoredKeywords(JsonNode given) {
    if (!hasIgnoredKeywords(given)) {
      return JsonNodeFactory.instance.objectNode();
    }
    ObjectNode ignored = SchemaForm.of((ObjectNode) given).without("$ref");
    ignored.properties().removeIf(member -> SchemaForm.admitsTheSame(member.getKey(), member.getValue()));
    return ignored;
  }

  /** As {@link #schema}, but with the keywords beside a reference in every version of OpenAPI. */
  public ObjectNode intendedSchema(JsonNode given) {
    return hasIgnoredKeywords(given) ? Intersection.of(List.of(schema(given), flattened(((ObjectNode) given).deepCopy().without("$ref"), 0)))
        : schema(given);
  }

  private boolean hasIgnoredKeywords(JsonNode given) {
    return given.size() > 1 && given.path("$ref").isTextual() && ignoresBeside();
  }

  /** The schema in one form, with all that allOf brings. */
  public ObjectNode schema(JsonNode given) {
    return schema(given, 0);
  }

  private ObjectNode schema(JsonNode given, int depth) {
    String reference = given.path("$ref").asText(null);
    if (reference == null) {
      return flattened(given, depth);
    }
    ObjectNode target = flattenedReferences.get(reference);
    if (target == null) {
      target = flattenedReference(given, reference, depth);
    }
    if (given.size() == 1 || ignoresBeside()) {
      return target;
    }
    ObjectNode beside = given.deepCopy();
    beside.remove("$ref");
    return Intersection.of(List.of(target, flattened(beside, depth)));
  }

  /** A variant brings what its base says, and the base may name its variants: the second time a schema adds nothing. */
  private ObjectNode flattenedReference(JsonNode given, String reference, int depth) {
    if (flattening.isEmpty()) {
      circlesOfOthers = circles;
    }
    if (!flattening.add(reference)) {
      // Nothing is kept of what is in a circle, so a dozen schemas that each are all the others would take days.
      if (++circles - circlesOfOthers > CIRCLES_MAX) {
        throw new IllegalArgumentException("too many schemas include each other through allOf, such as " + reference
            + "; remove some of these references");
      }
      return JsonNodeFactory.instance.objectNode();
    }
    int before = circles;
    // For its errors.
    follow(given);
    ObjectNode target = schema(followSchema(target(reference)), depth);
    flattening.remove(reference);
    if (circles == before || flattening.isEmpty()) {
      flattenedReferences.put(reference, target);
    }
    return target;
  }

  private ObjectNode flattened(JsonNode given, int depth) {
    if (!(given instanceof ObjectNode own)) {
      // A schema may be true or false: everything, or nothing.
      ObjectNode all = JsonNodeFactory.instance.objectNode();
      return given.isBoolean() && !given.asBoolean() ? all.put("type", "nothing") : all;
    }
    if (depth == REFERENCES_MAX) {
      throw new IllegalArgumentException("schemas are nested too deeply");
    }
    List<ObjectNode> parts = new ArrayList<>();
    own.path("allOf").forEach(part -> parts.add(schema(part, depth + 1)));
    ObjectNode rest = SchemaForm.of(own);
    for (String keyword : List.of("oneOf", "anyOf")) {
      if (own.path(keyword).isArray()) {
        Alternatives alternatives = Alternatives.of(own.get(keyword), keyword, member -> followPast(SchemaForm::admitsTheSame, member));
        if (alternatives.only() != null) {
          parts.add(schema(alternatives.only(), depth + 1));
        }
        alternatives.addTo(rest);
      }
    }
    parts.add(rest);
    return Intersection.of(parts);
  }
}

package dev.agwp.server.contract.schema;

import static dev.agwp.server.contract.schema.Place.REF;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.ReferencePosition;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks every reference and every schema of a document once, whether or not a job type uses it, and compiles the patterns. */
final class DocumentChecker {
  private static final Pattern VERSION = Pattern.compile("3\\.[0-2]\\.\\d+");
  private static final Pattern DIALECT =
      Pattern.compile("https://json-schema\\.org/draft/2020-12/schema#?|https://spec\\.openapis\\.org/oas/3\\.[12]/dialect/[\\w-]+");
  private static final Pattern SCHEMA_NAME = Pattern.compile("[\\w.-]+");
  /** Fields outside schemas whose values are data, in which {@code $ref} is an ordinary key. */
  private static final Set<String> DATA_FIELDS = Set.of("example", "value", "dataValue");

  private final Patterns patterns = new Patterns();
  private final IdentityHashMap<JsonNode, Set<ReferencePosition>> seenParts = new IdentityHashMap<>();
  private final Set<JsonNode> seenSchemas = Collections.newSetFromMap(new IdentityHashMap<>());
  /** The targets of references wait here, because a long chain of them would overflow the stack. */
  private final Deque<Runnable> pending = new ArrayDeque<>();

  private DocumentChecker() {}

  /** Returns the patterns of a valid document. */
  static Patterns check(Place document) {
    document.require(document.node().isObject(), "must be an object");
    Place version = document.member("openapi");
    version.require(VERSION.matcher(version.node().asText()).matches(), "must be a version of OpenAPI 3.0, 3.1 or 3.2, such as 3.1.0");
    if (document.node().has("jsonSchemaDialect")) {
      checkDialect(document.member("jsonSchemaDialect"));
    }
    DocumentChecker checker = new DocumentChecker();
    checker.checkPart(document, ReferencePosition.OTHER);
    while (!checker.pending.isEmpty()) {
      checker.pending.remove().run();
    }
    return checker.patterns;
  }

  private void checkPart(Place part, ReferencePosition position) {
    if (!part.node().isContainerNode() || !seenParts.computeIfAbsent(part.node(), none -> EnumSet.noneOf(ReferencePosition.class)).add(position)) {
      return;
    }
    boolean hasFreeNames = position == ReferencePosition.COMPONENTS || position == ReferencePosition.EMBEDDED_MAP;
    for (Place child : part.children()) {
      String name = child.name();
      if (name.equals(REF)) {
        Place target = child.target();
        pending.add(() -> checkPart(target, position));
      } else if (part.node().isArray()) {
        checkPart(child, position.element());
      } else if (hasFreeNames) {
        checkPart(child, position.member(name));
      } else if (name.equals("schema") || name.equals("itemSchema")) {
        checkSchema(child);
      } else if (name.equals("schemas")) {
        members(child).forEach(this::checkSchema);
      } else if (!child.isExtension() && !DATA_FIELDS.contains(name)) {
        checkPart(child, name.equals("examples") ? ReferencePosition.COMPONENTS : position.member(name));
      }
    }
  }

  private void checkSchema(Place schema) {
    schema.require(schema.node().isObject() || schema.node().isBoolean(), "must be a schema, such as {\"type\": \"string\"}");
    if (seenSchemas.add(schema.node())) {
      schema.children().stream().filter(keyword -> !keyword.isExtension()).forEach(keyword -> checkKeyword(keyword, schema.node()));
    }
  }

  private void checkKeyword(Place keyword, JsonNode schema) {
    KeywordKind kind = KeywordKind.of(keyword.name());
    if (kind == null) {
      throw keyword.invalid("is not a schema keyword" + Wording.didYouMean(keyword.name(), KeywordKind.keywords()));
    }
    JsonNode value = keyword.node();
    switch (kind) {
      case SCHEMA -> checkSchema(keyword);
      case SCHEMA_LIST -> elements(keyword).forEach(this::checkSchema);
      case SCHEMA_MAP -> members(keyword).forEach(this::checkSchema);
      case SCHEMA_BY_PATTERN -> members(keyword).forEach(member -> {
        patterns.add(member.name(), member);
        checkSchema(member);
      });
      case REFERENCE -> checkLater(keyword.target());
      case TYPE -> (value.isArray() ? elements(keyword) : List.of(keyword)).forEach(DocumentChecker::checkType);
      case PATTERN -> patterns.add(string(keyword), keyword);
      case VALUES -> elements(keyword);
      case NAMES -> checkNames(keyword);
      case NAMES_BY_NAME -> members(keyword).forEach(DocumentChecker::checkNames);
      case COUNT -> keyword.require(isCount(value), "must be an integer of at least 0");
      case NUMBER -> keyword.require(value.isNumber(), "must be a number");
      case EXCLUSIVE_BOUND -> {
        String bound = SchemaInliner.inclusive(keyword.name());
        keyword.require(value.isNumber() || (value.isBoolean() && (schema.has(bound) || !value.booleanValue())),
            "must be a number, or a boolean beside " + bound);
      }
      case POSITIVE_NUMBER -> keyword.require(value.decimalValue().signum() > 0, "must be a number greater than 0");
      case BOOLEAN -> keyword.require(value.isBoolean(), "must be a boolean");
      case STRING -> string(keyword);
      case ARRAY -> keyword.require(value.isArray(), "must be an array");
      case OBJECT -> checkPart(keyword, ReferencePosition.EMBEDDED);
      case DISCRIMINATOR -> checkDiscriminator(keyword);
      case DIALECT -> checkDialect(keyword);
      case UNSUPPORTED -> throw keyword.invalid("is not supported; refer to a schema with $ref, as in #/components/schemas/Name");
      case ANY -> {}
    }
  }

  private void checkLater(Place schema) {
    pending.add(() -> checkSchema(schema));
  }

  private void checkDiscriminator(Place discriminator) {
    string(discriminator.member("propertyName"));
    for (Place variant : discriminator.member("mapping").children()) {
      String reference = string(variant);
      checkLater(variant.target(SCHEMA_NAME.matcher(reference).matches() ? "#/components/schemas/" + reference : reference));
    }
  }

  private static boolean isCount(JsonNode value) {
    return value.isNumber() && value.decimalValue().signum() >= 0 && JsonValues.isMultiple(value.decimalValue(), BigDecimal.ONE);
  }

  private static void checkType(Place type) {
    type.require(!type.node().isNull(), "must be a string; in YAML, write 'null' in quotes");
    if (!Assertions.TYPES.contains(string(type))) {
      throw type.invalid("is not a JSON type" + Wording.didYouMean(string(type), Assertions.TYPES));
    }
  }

  private static void checkNames(Place names) {
    names.require(names.node().isArray(), "must be an array of property names, in the schema of the object");
    names.children().forEach(DocumentChecker::string);
  }

  private static void checkDialect(Place dialect) {
    dialect.require(DIALECT.matcher(string(dialect)).matches(), "must name JSON Schema 2020-12 or the dialect of OpenAPI, or be omitted");
  }

  private static String string(Place place) {
    place.require(place.node().isTextual(), "must be a string");
    return place.node().textValue();
  }

  private static List<Place> members(Place object) {
    object.require(object.node().isObject(), "must be an object");
    return object.children();
  }

  private static List<Place> elements(Place array) {
    array.require(array.node().isArray() && !array.node().isEmpty(), "must be an array with at least one item");
    return array.children();
  }
}

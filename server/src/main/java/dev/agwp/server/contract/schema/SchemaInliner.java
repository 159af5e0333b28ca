package dev.agwp.server.contract.schema;

import static dev.agwp.server.contract.schema.Place.REF;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Rewrites the checked schemas of one document as JSON Schema 2020-12 without references and annotations. The size limits cover all of them. */
final class SchemaInliner {
  private static final int MAX_DEPTH = 32;
  private static final int MAX_SUBSCHEMAS = 10_000;
  /** Counts the names and the values of constraints, since one large enum can be referenced many times. */
  private static final int MAX_CHARS = 2_000_000;
  private static final BigDecimal MAX_COUNT = BigDecimal.valueOf(Integer.MAX_VALUE);
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The targets of the references that are being expanded. */
  private final Set<JsonNode> expanding = Collections.newSetFromMap(new IdentityHashMap<>());
  private int subschemas;
  private long chars;
  /** Marks the properties that OpenAPI omits from the message whose schema is being inlined. */
  private String omittedFlag = "";
  private boolean hasSeenFlag;

  /** Returns {@code minimum} for {@code exclusiveMinimum}, and likewise for the maximum. */
  static String inclusive(String exclusive) {
    return exclusive.substring("exclusive".length()).toLowerCase(Locale.ROOT);
  }

  /** The flag is {@code readOnly} for a payload and {@code writeOnly} for a result. It is the one annotation that is kept. */
  JsonNode inline(Place schema, String flag) {
    omittedFlag = flag;
    hasSeenFlag = false;
    return inline(schema, 1);
  }

  private JsonNode inline(Place schema, int depth) {
    schema.require(depth <= MAX_DEPTH, "is nested in more than " + MAX_DEPTH + " levels of schemas");
    subschemas++;
    schema.require(subschemas <= MAX_SUBSCHEMAS, "exceeds the contract's limit of " + MAX_SUBSCHEMAS + " schemas after expanding references");
    if (schema.node().isBoolean()) {
      return schema.node();
    }
    count(schema.node().size(), schema);
    ObjectNode own = NODES.objectNode();
    for (Place keyword : schema.children()) {
      KeywordKind kind = KeywordKind.of(keyword.name());
      if (kind != null && kind != KeywordKind.REFERENCE && kind.isConstraint(keyword.name())) {
        own.set(keyword.name().equals("format") ? Assertions.FORMAT : keyword.name(), value(keyword, kind, depth));
      }
    }
    convertBooleanBounds(own);
    if (schema.node().has("discriminator")) {
      AnnotationRules.checkDiscriminator(own, schema.member("discriminator"));
    }
    if (schema.node().path(omittedFlag).booleanValue()) {
      own.put(omittedFlag, true);
      hasSeenFlag = true;
    }
    JsonNode inlined = schema.node().has(REF) ? combine(own, expand(schema.member(REF), depth)) : own;
    if (hasSeenFlag) {
      AnnotationRules.checkRequired(inlined, omittedFlag, schema);
    }
    if (!schema.node().path("nullable").booleanValue()) {
      return inlined;
    }
    // Like contract-diff, this allows null even if an enum or a referenced schema does not.
    return NODES.objectNode().set("anyOf", NODES.arrayNode().add(inlined).add(NODES.objectNode().put("type", "null")));
  }

  private JsonNode value(Place keyword, KeywordKind kind, int depth) {
    return switch (kind) {
      case SCHEMA -> inline(keyword, depth + 1);
      case SCHEMA_LIST -> {
        ArrayNode list = NODES.arrayNode();
        keyword.children().forEach(element -> list.add(inline(element, depth + 1)));
        yield list;
      }
      case SCHEMA_MAP, SCHEMA_BY_PATTERN -> {
        ObjectNode map = NODES.objectNode();
        for (Place member : keyword.children()) {
          count(member.name().length(), member);
          map.set(member.name(), inline(member, depth + 1));
        }
        yield map;
      }
      // The library would truncate a larger count to 32 bits.
      case COUNT -> NODES.numberNode(keyword.node().decimalValue().min(MAX_COUNT).intValue());
      default -> {
        count((keyword.node().isValueNode() ? keyword.node().asText() : keyword.node().toString()).length(), keyword);
        yield keyword.node();
      }
    };
  }

  private JsonNode expand(Place reference, int depth) {
    count(reference.node().asText().length(), reference);
    Place target = reference.target();
    reference.require(expanding.add(target.node()), "makes the schema recursive, which a contract does not support");
    reference.require(expanding.size() <= MAX_DEPTH, "is reached through more than " + MAX_DEPTH + " references");
    JsonNode inlined = inline(target, depth);
    expanding.remove(target.node());
    return inlined;
  }

  private void count(int added, Place place) {
    chars += added;
    place.require(chars <= MAX_CHARS, "exceeds the contract's limit of " + MAX_CHARS + " characters of constraints after expanding references");
  }

  /** Keywords beside a reference apply as well, also in OpenAPI 3.0. */
  private static JsonNode combine(ObjectNode siblings, JsonNode target) {
    if (siblings.isEmpty()) {
      return target;
    }
    siblings.withArrayProperty("allOf").insert(0, target);
    return siblings;
  }

  /** In OpenAPI 3.0, {@code exclusiveMinimum} is a flag that modifies {@code minimum}. */
  private static void convertBooleanBounds(ObjectNode schema) {
    for (String exclusive : List.of("exclusiveMinimum", "exclusiveMaximum")) {
      if (schema.path(exclusive).isBoolean() && schema.remove(exclusive).booleanValue()) {
        schema.set(exclusive, schema.remove(inclusive(exclusive)));
      }
    }
  }
}

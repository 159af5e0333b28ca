package dev.agwp.server.contract.schema;

import jakarta.annotation.Nullable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The keywords that a schema may have, grouped by the kind of their values. */
enum KeywordKind {
  SCHEMA("items contains additionalProperties propertyNames unevaluatedItems unevaluatedProperties not if then else", "contentSchema"),
  SCHEMA_LIST("allOf anyOf oneOf prefixItems", ""),
  SCHEMA_MAP("properties dependentSchemas", "$defs definitions"),
  SCHEMA_BY_PATTERN("patternProperties", ""),
  REFERENCE("$ref", ""),
  TYPE("type", ""),
  PATTERN("pattern", ""),
  VALUES("enum", ""),
  NAMES("required", ""),
  NAMES_BY_NAME("dependentRequired", ""),
  COUNT("minLength maxLength minItems maxItems minProperties maxProperties minContains maxContains", ""),
  NUMBER("minimum maximum", ""),
  EXCLUSIVE_BOUND("exclusiveMinimum exclusiveMaximum", ""),
  POSITIVE_NUMBER("multipleOf", ""),
  BOOLEAN("uniqueItems", "nullable deprecated readOnly writeOnly"),
  STRING("format contentEncoding", "title description $comment $anchor contentMediaType"),
  ANY("const", "default example"),
  ARRAY("", "examples"),
  OBJECT("", "xml externalDocs"),
  DISCRIMINATOR("", "discriminator"),
  DIALECT("", "$schema"),
  UNSUPPORTED("", "$id $dynamicRef $dynamicAnchor $recursiveRef $recursiveAnchor $vocabulary");

  private static final Map<String, KeywordKind> BY_KEYWORD = new TreeMap<>();

  static {
    for (KeywordKind kind : values()) {
      words(kind.constraints + " " + kind.others).forEach(keyword -> BY_KEYWORD.put(keyword, kind));
    }
  }

  private final String constraints;
  /** Keywords that the validator does not receive. */
  private final String others;

  KeywordKind(String constraints, String others) {
    this.constraints = constraints;
    this.others = others;
  }

  @Nullable
  static KeywordKind of(String keyword) {
    return BY_KEYWORD.get(keyword);
  }

  static Set<String> keywords() {
    return Collections.unmodifiableSet(BY_KEYWORD.keySet());
  }

  boolean isConstraint(String keyword) {
    return words(constraints).contains(keyword);
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split(" "));
  }
}

package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rejects the uses of OpenAPI's annotations on which OpenAPI tools and a JSON Schema validator would disagree. The schemas are inlined. */
final class AnnotationRules {
  private static final List<String> UNIONS = List.of("anyOf", "oneOf");

  private AnnotationRules() {}

  /** Validation ignores a discriminator, so the variants' own schemas must tell them apart. */
  static void checkDiscriminator(JsonNode schema, Place discriminator) {
    String tag = discriminator.member("propertyName").node().asText();
    Predicate<JsonNode> fixesTag =
        variant -> !DeclaredFields.allowsObject(variant) || always(variant.path("properties").path(tag), AnnotationRules::listsValues);
    discriminator.require(everyVariant(schema, fixesTag), "must be beside a oneOf or anyOf in which each variant has a const or an enum for "
        + Wording.shown(tag) + "; list the variants there, and do not let them inherit the discriminator");
  }

  /** OpenAPI lets a request omit a required property that is {@code readOnly}, and a response one that is {@code writeOnly}. */
  static void checkRequired(JsonNode schema, String flag, Place place) {
    Set<String> required = parts(schema).flatMap(part -> part.path("required").valueStream()).map(JsonNode::textValue).collect(Collectors.toSet());
    parts(schema).flatMap(part -> part.path("properties").propertyStream())
        .filter(property -> required.contains(property.getKey()) && hasFlag(property.getValue(), flag)).map(Map.Entry::getKey).findFirst()
        .ifPresent(name -> {
          throw place.invalid("must not require the " + flag + " property " + Wording.shown(name)
              + "; use separate schemas for the payload and the result");
        });
  }

  private static boolean listsValues(JsonNode schema) {
    return schema.has("const") || schema.has("enum");
  }

  /** Whether the test holds for a part of the schema that applies to every valid value. */
  private static boolean always(JsonNode schema, Predicate<JsonNode> test) {
    return parts(schema).anyMatch(part -> test.test(part) || everyVariant(part, test));
  }

  private static boolean everyVariant(JsonNode schema, Predicate<JsonNode> test) {
    return UNIONS.stream().filter(schema::has).anyMatch(union -> schema.get(union).valueStream().allMatch(variant -> always(variant, test)));
  }

  /** A nullable schema is inlined as {@code anyOf}. */
  private static boolean hasFlag(JsonNode schema, String flag) {
    return parts(schema).anyMatch(part -> part.has(flag) || part.path("anyOf").valueStream().anyMatch(variant -> hasFlag(variant, flag)));
  }

  private static Stream<JsonNode> parts(JsonNode schema) {
    return Stream.concat(Stream.of(schema), schema.path("allOf").valueStream().flatMap(AnnotationRules::parts));
  }
}

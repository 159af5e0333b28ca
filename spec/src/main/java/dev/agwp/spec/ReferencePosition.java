package dev.agwp.spec;

import java.util.Set;

/** The kinds of position in an OpenAPI document, which determine what a {@code $ref} there means. Bundlers accept one at any position. */
public enum ReferencePosition {
  /** A schema, parameter, response or similar. The reference is kept, so that the target keeps its name and can be recursive. */
  COMPONENT,
  /** A map or list of components. */
  COMPONENTS,
  /** A map of components that can also have extensions. */
  EXTENSIBLE_COMPONENTS,
  /** An object that is always compared in place, such as a server or a media type. */
  EMBEDDED,
  /** A map of embedded objects. */
  EMBEDDED_MAP,
  /** The mapping of a discriminator. */
  MAPPING,
  /** A string that is either a schema name or a reference. */
  MAPPING_TARGET,
  /** A description or an extension, which can refer to a text file. */
  TEXT,
  /** An example, in which {@code $ref} can also be an ordinary key. */
  EXAMPLE,
  /** An entry of {@code x-codeSamples}. */
  CODE_SAMPLE,
  /** The source of a code sample, which is text even if the file is JSON. */
  CODE,
  /** The root, or the value of any other keyword. */
  OTHER;

  private static final Set<String> COMPONENT_KEYS = Set.of("schema", "itemSchema", "items", "additionalProperties", "not", "if", "then", "else",
      "contains", "propertyNames", "requestBody", "get", "put", "post", "delete", "options", "head", "patch", "trace", "query");
  private static final Set<String> COMPONENTS_KEYS = Set.of("webhooks", "x-webhooks", "additionalOperations", "parameters", "headers", "links",
      "callbacks", "schemas", "requestBodies", "securitySchemes", "pathItems", "mediaTypes", "definitions", "$defs", "properties",
      "patternProperties", "dependentSchemas", "allOf", "oneOf", "anyOf", "prefixItems");

  /** The position of a member of an object at this position. */
  public ReferencePosition member(String key) {
    return switch (this) {
      case COMPONENTS -> COMPONENT;
      case EXTENSIBLE_COMPONENTS -> key.startsWith("x-") ? TEXT : COMPONENT;
      case EMBEDDED_MAP -> EMBEDDED;
      case MAPPING -> MAPPING_TARGET;
      case TEXT, EXAMPLE -> this;
      case CODE_SAMPLE -> key.equals("source") ? CODE : TEXT;
      default -> ofKeyword(key);
    };
  }

  /** The position of an element of a list at this position. */
  public ReferencePosition element() {
    return this == COMPONENTS ? COMPONENT : this;
  }

  /** Whether a reference to an object is replaced by the members of that object. */
  public boolean inlinesObjects() {
    return this == COMPONENTS || this == EXTENSIBLE_COMPONENTS || this == EMBEDDED || this == EMBEDDED_MAP || this == MAPPING;
  }

  private static ReferencePosition ofKeyword(String key) {
    if (COMPONENT_KEYS.contains(key)) {
      return COMPONENT;
    }
    if (COMPONENTS_KEYS.contains(key)) {
      return COMPONENTS;
    }
    return switch (key) {
      case "paths", "responses" -> EXTENSIBLE_COMPONENTS;
      case "info", "components", "servers", "security", "tags", "externalDocs", "discriminator", "xml", "itemEncoding", "prefixEncoding" -> EMBEDDED;
      case "content", "encoding", "variables", "flows", "scopes", "securityDefinitions", "dependentRequired" -> EMBEDDED_MAP;
      case "mapping" -> MAPPING;
      case "defaultMapping" -> MAPPING_TARGET;
      case "description", "summary", "title", "value" -> TEXT;
      case "example", "examples" -> EXAMPLE;
      case "x-codeSamples", "x-code-samples" -> CODE_SAMPLE;
      default -> key.startsWith("x-") ? TEXT : OTHER;
    };
  }
}

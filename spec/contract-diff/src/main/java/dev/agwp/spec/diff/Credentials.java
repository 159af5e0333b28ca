package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.LinkedHashSet;
import java.util.Set;

/** Where the requests of an operation carry credentials, which a document can declare as a security scheme or as a parameter. */
record Credentials(Document document, Operation operation) {
  static final String AUTHORIZATION = "header authorization";

  /** The security requirements, of which a client must meet one. An empty object allows anonymous requests. */
  Set<JsonNode> alternatives() {
    Set<JsonNode> alternatives = new LinkedHashSet<>();
    (operation.node().has("security") ? operation.node() : document.root()).path("security").forEach(alternatives::add);
    return alternatives.isEmpty() ? Set.of(JsonNodeFactory.instance.objectNode()) : alternatives;
  }

  /** The parameter that carries a scheme's credentials, as a key of {@link ParameterDiff#byKey}; empty if there is none. */
  String carrier(String schemeName) {
    JsonNode scheme = document.follow(document.root().at("/components/securitySchemes").path(schemeName));
    return switch (scheme.path("type").asText()) {
      case "apiKey" -> ParameterDiff.key(scheme.path("in").asText(), scheme.path("name").asText());
      case "http", "oauth2", "openIdConnect" -> AUTHORIZATION;
      default -> "";
    };
  }

  /** Whether some security requirement uses the parameter. */
  boolean accepts(String key) {
    return alternatives().stream().anyMatch(requirement -> uses(requirement, key));
  }

  /** Whether every security requirement uses the parameter. */
  boolean requires(String key) {
    return alternatives().stream().allMatch(requirement -> uses(requirement, key));
  }

  /** Whether the operation declares a required parameter instead of a security scheme. */
  boolean requiresAsParameter(String key) {
    JsonNode parameter = ParameterDiff.byKey(document, operation).get(key);
    return parameter != null && Document.isRequired(document.follow(parameter)) && !accepts(key);
  }

  private boolean uses(JsonNode requirement, String key) {
    return requirement.propertyStream().anyMatch(scheme -> carrier(scheme.getKey()).equals(key));
  }
}

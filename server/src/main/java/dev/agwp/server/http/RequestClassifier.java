package dev.agwp.server.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Contract;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Classifies a request by its path, before it is authenticated or routed. A holder call is an operation whose request has a fencing token, except
 * for logs, artifacts and steps, whose volume must not delay heartbeats.
 */
public final class RequestClassifier {
  private static final Set<String> BULK_TAGS = Set.of("Logs", "Artifacts", "Steps");

  /** For the last segment of each holder call's path, such as {@code complete}, the collections that have it, such as {@code /v1/jobs/}. */
  private final Map<String, Set<String>> collectionsByAction = new HashMap<>();

  /** Decides which queue and threads serve a request. */
  public enum Kind {
    HEALTH_CHECK, HOLDER_CALL, METRICS, ORDINARY
  }

  public RequestClassifier(Contract contract) {
    for (Contract.Operation operation : contract.operations()) {
      if (!BULK_TAGS.contains(operation.node().at("/tags/0").asText())
          && hasFencingToken(contract, operation.node().at("/requestBody/content/application~1json/schema"))) {
        String path = operation.path();
        String collection = path.substring(0, path.indexOf('/', "/v1/".length()) + 1);
        collectionsByAction.computeIfAbsent(lastSegment(path), action -> new HashSet<>()).add(collection);
      }
    }
  }

  /** Also looks into the items of a batch. */
  private static boolean hasFencingToken(Contract contract, JsonNode schema) {
    return schema.path("properties").has("fencing_token")
        || schema.findValuesAsText("$ref").stream().anyMatch(ref -> hasFencingToken(contract, contract.document().at(ref.substring(1))));
  }

  /** Classifies the request's path, which a proxy may have prefixed with a scheme and host. */
  public Kind classify(String target) {
    return switch (target) {
      case "/healthz", "/readyz" -> Kind.HEALTH_CHECK;
      case "/metrics" -> Kind.METRICS;
      default -> isHolderCall(target) ? Kind.HOLDER_CALL : Kind.ORDINARY;
    };
  }

  private boolean isHolderCall(String target) {
    return collectionsByAction.getOrDefault(lastSegment(target), Set.of()).stream().anyMatch(target::contains);
  }

  private static String lastSegment(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}

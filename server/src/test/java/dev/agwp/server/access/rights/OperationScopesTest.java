package dev.agwp.server.access.rights;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.spec.Contract;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Every operation of the contract, called as its own example says. */
final class OperationScopesTest {
  private static final Contract CONTRACT = Contract.load();

  @EveryDatabase
  void each_operation_is_refused_without_a_credential_and_with_each_wrong_scope_and_served_with_the_right_one(TestDatabase database) {
    try (database) {
      Map<Scope, String> tokens = new EnumMap<>(Scope.class);
      for (Scope scope : Scope.values()) {
        tokens.put(scope, database.aToken("p-" + scope.word(), scope));
      }
      Api api = database.serve(Webhooks.LOOPBACK);
      Map<Scope, Api> callers = new EnumMap<>(Scope.class);
      tokens.forEach((scope, token) -> callers.put(scope, api.as(token)));
      String job = callers.get(Scope.ENQUEUE).aQueuedJob();
      List<String> before = database.everything();
      for (Contract.Operation operation : CONTRACT.operations()) {
        Api.Answer stranger = call(api, operation, job);
        stranger.refused(401, "unauthenticated");
        assertThat(stranger.header("WWW-Authenticate")).isEqualTo("Bearer");
        callers.forEach((scope, caller) -> {
          if (!allowing(operation).contains(scope)) {
            call(caller, operation, job).refused(403, "permission_denied");
          }
        });
      }
      assertThat(database.everything()).isEqualTo(before);

      for (Contract.Operation operation : CONTRACT.operations()) {
        for (Scope right : allowing(operation)) {
          assertThat(call(callers.get(right), operation, job).status()).as(operation.id()).isNotIn(400, 401, 403, 405, 415, 500);
        }
      }
    }
  }

  @EveryDatabase
  void a_credential_without_any_scope_may_do_nothing(TestDatabase database) {
    try (database) {
      Api nobody = database.serve().as(database.aToken("nobody"));
      for (Contract.Operation operation : CONTRACT.operations()) {
        call(nobody, operation, "none").refused(403, "permission_denied");
      }
    }
  }

  private static List<Scope> allowing(Contract.Operation operation) {
    JsonNode scopes = operation.node().get("x-scopes");
    return scopes.isEmpty() ? List.of(Scope.values()) : List.of(Scope.of(scopes.get(0).asText()).orElseThrow());
  }

  private static Api.Answer call(Api api, Contract.Operation operation, String jobId) {
    String path = operation.path().replace("{job_id}", jobId).replace("{queue}", "q").replace("{gate_id}", "0".repeat(32))
        .replaceAll("\\{\\w+}", "none");
    String query = operation.id().matches("list(Leases|Integrations)") ? "?repo=r" : path.equals("/v1/queue-history") ? "?queues=q"
        : path.endsWith("/artifacts/content") ? "?name=a" : "";
    BodyPublisher body = operation.node().has("requestBody") ? BodyPublishers.ofString(example(operation).toString()) : BodyPublishers.noBody();
    return api.send(api.request(path + query).header("Content-Type", "application/json").method(operation.method().toUpperCase(), body).build());
  }

  private static JsonNode example(Contract.Operation operation) {
    String schema = operation.node().at("/requestBody/content/application~1json/schema/$ref").asText();
    JsonNode example = CONTRACT.document().at(schema.substring(1)).path("example").deepCopy();
    if (example.has("url")) {
      return ((ObjectNode) example).put("url", "http://127.0.0.1:1/");
    }
    // What asks for one more scope has a test of its own.
    return operation.id().equals("integrate") ? ((ObjectNode) example).without("validation") : example;
  }
}

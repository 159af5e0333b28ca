package dev.agwp.compat.replay.conversations;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.replay.Exchange;
import dev.agwp.compat.replay.Exchange.Request;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Contract.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** Each operation with a credential of each scope alone, of other queues, with a bad one and with none; once a server asks for credentials. */
public final class AccessConversations {
  /** Of every scope and queue. */
  static final String ALL = "all";
  /** Of every scope, for the queues that begin with its name. */
  public static final String ELSEWHERE = "elsewhere";
  private static final String BAD = "bad";

  private AccessConversations() {}

  /** The credentials that the conversations of a contract carry: each name and its scopes. Empty where the contract has none. */
  public static Map<String, String> credentials(Contract contract) {
    TreeSet<String> scopes = new TreeSet<>();
    contract.operations().forEach(operation -> operation.node().path("x-scopes").forEach(scope -> scopes.add(scope.asText())));
    Map<String, String> credentials = new LinkedHashMap<>();
    scopes.forEach(scope -> credentials.put(scope, scope));
    if (!scopes.isEmpty()) {
      credentials.put(ALL, String.join(",", scopes));
      credentials.put(ELSEWHERE, String.join(",", scopes));
    }
    return credentials;
  }

  public static List<Exchange> of(Contract contract) {
    Schemas schemas = new Schemas(contract);
    List<String> callers = new ArrayList<>(credentials(contract).keySet());
    List<Exchange> all = new ArrayList<>();
    if (callers.isEmpty()) {
      return all;
    }
    callers.add(BAD);
    for (Operation operation : contract.operations()) {
      Script script = new Script(operation.id() + "..access", false, ALL);
      Stage stage = new Stage(script, operation, schemas, callers.size() + 1);
      for (int i = 0; i < callers.size(); i++) {
        script.add(call(script, operation, schemas, stage, i, callers.get(i)));
      }
      script.add(call(script, operation, schemas, stage, callers.size(), null));
      all.addAll(script.exchanges());
    }
    return all;
  }

  private static Exchange call(Script script, Operation operation, Schemas schemas, Stage stage, int use, String as) {
    boolean hasBody = !schemas.request(operation.node()).isMissingNode();
    ObjectNode body = hasBody ? schemas.smallest(schemas.request(operation.node()), stage.given(use)) : null;
    String narrow = ContractConversations.isList(operation) ? "?" + narrow(operation, script) : "";
    return new Exchange(script.name(), "as-" + (as == null ? "nobody" : as), operation.id(), as,
        new Request(operation.method().toUpperCase(Locale.ROOT), stage.path(use) + narrow, script.headers(hasBody), body, null, null),
        null, null, null);
  }

  /** So that the answer is of this conversation alone, or of one thing. */
  private static String narrow(Operation operation, Script script) {
    List<String> query = new ArrayList<>();
    operation.node().path("parameters").forEach(parameter -> {
      switch (parameter.path("name").asText()) {
        case "queue", "repo" -> query.add(parameter.get("name").asText() + "=" + script.name());
        case "page_size", "limit" -> query.add(parameter.get("name").asText() + "=1");
        default -> {}
      }
    });
    return String.join("&", query);
  }
}

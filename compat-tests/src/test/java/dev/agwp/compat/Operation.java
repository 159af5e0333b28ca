package dev.agwp.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An operation as the contract of a release has it, with what a client that knows none by name needs to call it.
 *
 * @param method in upper case
 * @param path with its parameters in braces
 * @param pathParameters their names in the order of the contract, as for the query
 * @param required of the parameters
 * @param request the name of the message it takes, null when it takes none
 * @param answer the name of the message it answers, null when it answers bytes
 */
public record Operation(String id, String method, String path, List<String> pathParameters, List<String> queryParameters,
    Set<String> required, String request, String answer) {
  public static List<Operation> of(Contract contract) {
    return contract.operations().stream().map(each -> of(contract, each)).toList();
  }

  private static Operation of(Contract contract, Contract.Operation operation) {
    Set<String> required = new HashSet<>();
    Map<String, List<String>> parameters = new TreeMap<>(Map.of("path", new ArrayList<>(), "query", new ArrayList<>()));
    operation.node().path("parameters").forEach(given -> {
      JsonNode parameter = resolved(contract, given);
      parameters.get(parameter.get("in").asText()).add(parameter.get("name").asText());
      if (parameter.path("required").asBoolean()) {
        required.add(parameter.get("name").asText());
      }
    });
    JsonNode answered = operation.node().get("responses").properties().stream()
        .filter(response -> response.getKey().startsWith("2")).findFirst().orElseThrow().getValue();
    return new Operation(operation.id(), operation.method().toUpperCase(Locale.ROOT), operation.path(), parameters.get("path"),
        parameters.get("query"), required, message(operation.node().path("requestBody")), message(resolved(contract, answered)));
  }

  private static JsonNode resolved(Contract contract, JsonNode node) {
    String reference = node.path("$ref").asText();
    return reference.isEmpty() ? node : contract.document().at(reference.substring(1));
  }

  private static String message(JsonNode body) {
    String reference = body.at("/content/application~1json/schema/$ref").asText();
    return reference.isEmpty() ? null : reference.substring(reference.lastIndexOf('/') + 1);
  }

  public boolean isRead() {
    return method.equals("GET");
  }

  /**
   * One call.
   *
   * @param parameters of path and query by name
   * @param body null when it takes none
   */
  public record Call(Operation operation, Map<String, JsonNode> parameters, ObjectNode body) {
    public String address() {
      StringBuilder address = new StringBuilder(operation.path);
      for (String name : operation.pathParameters) {
        int at = address.indexOf("{" + name + "}");
        address.replace(at, at + name.length() + 2, encoded(name));
      }
      operation.queryParameters.stream().filter(parameters::containsKey)
          .forEach(name -> address.append(address.indexOf("?") < 0 ? '?' : '&').append(name).append('=').append(encoded(name)));
      return address.toString();
    }

    private String encoded(String name) {
      return URLEncoder.encode(parameters.get(name).asText(), StandardCharsets.UTF_8);
    }

    /** The order to a driver, in the form of JSON that its format has. */
    public ObjectNode order(String server, String format, JsonNode request) {
      ObjectNode order = Driver.order("call").put("server", server).put("format", format).put("operation", operation.id)
          .put("method", operation.method).put("address", address());
      operation.pathParameters.forEach(name -> {
        order.withArray("/path").add(parameters.get(name));
        order.withObject("/path_parameters").set(name, parameters.get(name));
      });
      order.withArray("/path");
      order.withObject("/path_parameters");
      order.withObject("/query");
      order.withArray("/query_parameters");
      operation.queryParameters.forEach(name -> order.withArray("/query_parameters").add(name));
      operation.queryParameters.stream().filter(parameters::containsKey)
          .forEach(name -> order.withObject("/query").set(name, parameters.get(name)));
      if (request != null) {
        order.put("request_message", operation.request).set("request", request);
      }
      if (operation.answer != null) {
        order.put("response_message", operation.answer);
      }
      return order;
    }
  }
}

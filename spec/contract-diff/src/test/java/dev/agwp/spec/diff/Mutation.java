package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.testing.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A change made to the contract of release 1.0.0, and the rule that must find it.
 *
 * @param name what is done, as a reviewer would say it
 * @param rule null when nothing may be found
 * @param prepare what the contract lacks for this change, done to both sides
 */
public record Mutation(String name, Rule rule, Consumer<ObjectNode> prepare, Consumer<ObjectNode> change) {
  static final Contract BASE = base();

  private static Contract base() {
    try {
      return Contract.parse(Files.readString(Checkout.path("spec/released/1.0.0/openapi.yaml")));
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  public Contract before() {
    ObjectNode document = BASE.document().deepCopy();
    prepare.accept(document);
    return Contract.of(document);
  }

  public Contract after() {
    ObjectNode document = before().document();
    change.accept(document);
    return Contract.of(document);
  }

  List<Change> found() {
    return between(before(), after());
  }

  /** Without the findings about the generated client, which accompany many others and have their own tests. */
  static List<Change> between(Contract before, Contract after) {
    return ContractDiff.between(before, after).stream().filter(change -> !RuleCasesTest.GENERATED_CLIENT.contains(change.rule())).toList();
  }

  @Override
  public String toString() {
    return name;
  }

  static ObjectNode schema(ObjectNode document, String name) {
    return (ObjectNode) document.at("/components/schemas/" + name);
  }

  static ObjectNode properties(ObjectNode document, String schema) {
    return (ObjectNode) schema(document, schema).get("properties");
  }

  static ObjectNode property(ObjectNode document, String schema, String name) {
    return (ObjectNode) properties(document, schema).get(name);
  }

  static ArrayNode required(ObjectNode document, String schema) {
    return schema(document, schema).withArray("required");
  }

  static void unrequire(ObjectNode document, String schema, String name) {
    ArrayNode required = required(document, schema);
    for (int i = required.size() - 1; i >= 0; i--) {
      if (required.get(i).asText().equals(name)) {
        required.remove(i);
      }
    }
  }

  static ObjectNode operation(ObjectNode document, String id) {
    for (JsonNode path : document.get("paths")) {
      for (JsonNode operation : path) {
        if (operation.path("operationId").asText().equals(id)) {
          return (ObjectNode) operation;
        }
      }
    }
    throw new IllegalArgumentException(id);
  }

  static ObjectNode content(ObjectNode document, String id) {
    return (ObjectNode) operation(document, id).at("/requestBody/content");
  }

  static ObjectNode answers(ObjectNode document, String id) {
    return (ObjectNode) operation(document, id).get("responses");
  }

  static ArrayNode parameters(ObjectNode document, String id) {
    return operation(document, id).withArray("parameters");
  }

  /** An operation of today, which says its scope. */
  static void scopes(ObjectNode document, String id, String... scopes) {
    ArrayNode named = operation(document, id).putArray("x-scopes");
    for (String scope : scopes) {
      named.add(scope);
    }
  }

  static ObjectNode deprecate(ObjectNode node, String since, String sunset) {
    return node.put("deprecated", true).put("x-deprecated-since", since).put("x-sunset", sunset);
  }

  static ObjectNode anOptionalField(ObjectNode document, String schema, String name, int number) {
    return properties(document, schema).putObject(name).put("type", "string").put("description", "New.").put("x-protobuf-index", number);
  }

  static ObjectNode aParameter(String name) {
    ObjectNode parameter = BASE.document().objectNode().put("name", name).put("in", "query").put("description", "New.");
    parameter.putObject("schema").put("type", "string");
    return parameter;
  }

  /** One of several patterns must match. */
  static void variants(ObjectNode schema, String... patterns) {
    ArrayNode list = schema.putArray("oneOf");
    for (String pattern : patterns) {
      list.addObject().put("type", "string").put("pattern", pattern);
    }
  }

  static ObjectNode header(ObjectNode document, String name) {
    return (ObjectNode) document.at("/components/headers/" + name);
  }

  static void link(ObjectNode document, String operationId) {
    ((ObjectNode) answers(document, "claimJob").get("200")).putObject("links").putObject("next").put("operationId", operationId);
  }

  static void encoding(ObjectNode document, String contentType) {
    content(document, "claimJob").putObject("multipart/form-data").putObject("encoding").putObject("list").put("contentType", contentType);
  }

  /** @return what the receiver may answer */
  static ObjectNode webhook(ObjectNode document, String name) {
    return call(document.putObject("webhooks").putObject(name));
  }

  static void callback(ObjectNode document, String name) {
    call(operation(document, "enqueueJob").putObject("callbacks").putObject(name).putObject("{$request.body#/url}"));
  }

  private static ObjectNode call(ObjectNode path) {
    ObjectNode post = path.putObject("post");
    ObjectNode schema = post.putObject("requestBody").putObject("content").putObject("application/json").putObject("schema").put("type", "object");
    schema.putObject("properties").putObject("job_id").put("type", "string");
    ObjectNode answers = post.putObject("responses");
    answers.putObject("204");
    return answers;
  }

  static void rename(ObjectNode properties, String from, String to) {
    List<String> names = new ArrayList<>();
    properties.fieldNames().forEachRemaining(names::add);
    for (String name : names) {
      JsonNode value = properties.remove(name);
      properties.set(name.equals(from) ? to : name, value);
    }
  }
}

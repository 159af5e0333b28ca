package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.List;

/** Compares documents that have only components. Other documents use them in unknown ways, so every possible use counts. */
record CollectionDiff(Document before, Document after, Changes changes, SchemaDiff schemas, MessageDiff messages, ParameterDiff parameters) {
  void compare() {
    before.root().path("components").forEachEntry((kind, components) -> components.forEachEntry((name, old) -> {
      JsonNode now = after.root().path("components").path(kind).path(name);
      // Security schemes are compared in every document.
      if (!kind.startsWith("x-") && !kind.equals("examples") && !kind.equals("securitySchemes")) {
        component(kind, name, old, now);
      }
    }));
  }

  private void component(String kind, String name, JsonNode old, JsonNode now) {
    String place = kind + "." + name;
    if (now.isMissingNode()) {
      if (!kind.equals("schemas")) {
        changes.removed(Rule.SCHEMA_REMOVED, place, name);
      }
      return;
    }
    JsonNode use = Document.toComponent(kind, name);
    switch (kind) {
      case "schemas" -> List.of(Direction.values()).forEach(direction -> schemas.inAnyMediaType().compare(name, use, use, direction));
      case "parameters" -> parameters.compare(place, operationWith(use), operationWith(use));
      case "requestBodies" -> messages.request(place, use, use);
      case "responses" -> messages.responses(place, object().set("200", use), object().set("200", use));
      case "headers" -> messages.headers(place, object().set(name, use), object().set(name, use), Direction.RESPONSE);
      default -> {
        if (!SchemaForm.areEquivalent(old, now)) {
          changes.add(Rule.NOT_COMPARED, place, name, name, "The component changed, and no operation of this document uses it.");
        }
      }
    }
  }

  private static Operation operationWith(JsonNode parameter) {
    ObjectNode operation = object();
    operation.putArray("parameters").add(parameter);
    return new Operation("get", "/", object(), operation);
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}

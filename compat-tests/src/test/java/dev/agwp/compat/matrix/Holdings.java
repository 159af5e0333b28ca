package dev.agwp.compat.matrix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.Operation;
import dev.agwp.compat.Plain;
import dev.agwp.spec.Contract;
import dev.agwp.spec.WireSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up by plain calls what a server holds of each thing that an answer shows: the contract says by which operation it is read. */
final class Holdings {
  private final Plain plain;
  private final Reading reading;
  private final List<Operation> reads;
  private final List<String> omitted;

  /** @param omitted the fields that the answer must not have, since the call asked for that */
  Holdings(Plain plain, Reading reading, List<String> omitted) {
    this.omitted = omitted;
    this.plain = plain;
    this.reading = reading;
    this.reads = Operation.of(reading.contract()).stream().filter(Operation::isRead).toList();
  }

  /** @throws AssertionError naming the first thing in the answer that the server holds otherwise */
  void hold(String message, JsonNode answer) {
    Optional<JsonNode> held = held(message, answer);
    JsonNode known = reading.known(message, answer);
    held.ifPresent(thing -> {
      JsonNode expected = withoutThings(message, reading.known(message, thing)).remove(omitted);
      JsonNode told = withoutThings(message, known);
      if (!told.equals(expected)) {
        throw new AssertionError(message + " is " + expected + ", but the client was told " + told);
      }
    });
    Contract contract = reading.contract();
    contract.schema(message).path("properties").properties().forEach(property -> {
      String nested = nested(property.getValue());
      JsonNode value = known.path(property.getKey());
      if (nested != null && !value.isMissingNode() && (held.isEmpty() || isThing(nested))) {
        (value.isArray() ? value : List.of(value)).forEach(each -> hold(nested, each));
      }
    });
  }

  private String nested(JsonNode property) {
    String referred = WireSchema.referred(property.has("items") ? property.get("items") : property);
    return referred != null && reading.contract().schema(referred).has("properties") ? referred : null;
  }

  /** What is looked up by itself: a job that was claimed next is not shown where its neighbour is read. */
  private ObjectNode withoutThings(String message, JsonNode known) {
    ObjectNode copy = known.deepCopy();
    // Told by getJob alone.
    copy.remove("waiting_for");
    reading.contract().schema(message).path("properties").properties().forEach(property -> {
      String nested = nested(property.getValue());
      if (nested != null && isThing(nested)) {
        copy.remove(property.getKey());
      }
    });
    return copy;
  }

  private boolean isThing(String message) {
    return reads.stream().anyMatch(read -> isReadOf(read, message) || isListOf(read, message));
  }

  private boolean isReadOf(Operation read, String message) {
    return message.equals(read.answer()) && read.pathParameters().size() == 1
        && properties(message).has(read.pathParameters().get(0));
  }

  private boolean isListOf(Operation read, String message) {
    return read.answer() != null && read.pathParameters().isEmpty() && list(read, message).isPresent();
  }

  private Optional<String> list(Operation read, String message) {
    return properties(read.answer()).properties().stream().filter(property -> property.getValue().has("items"))
        .filter(property -> message.equals(nested(property.getValue()))).map(Map.Entry::getKey).findFirst();
  }

  private JsonNode properties(String message) {
    return reading.contract().schema(message).path("properties");
  }

  private Optional<JsonNode> held(String message, JsonNode answer) {
    for (Operation read : reads) {
      if (isReadOf(read, message)) {
        String name = read.pathParameters().get(0);
        return Optional.of(plain.get(new Operation.Call(read, Map.of(name, answer.path(name)), null).address()));
      }
    }
    for (Operation read : reads) {
      if (isListOf(read, message)) {
        return Optional.of(found(read, message, answer));
      }
    }
    return Optional.empty();
  }

  private JsonNode found(Operation read, String message, JsonNode answer) {
    Map<String, JsonNode> parameters = new LinkedHashMap<>();
    read.queryParameters().stream().filter(answer::has).forEach(name -> parameters.put(name, answer.get(name)));
    JsonNode page = plain.get(new Operation.Call(read, parameters, null).address());
    String id = reading.contract().schema(message).path("required").path(0).asText();
    return page.get(list(read, message).orElseThrow()).valueStream().filter(each -> each.get(id).equals(answer.path(id))).findFirst()
        .orElseThrow(() -> new AssertionError("the server shows no " + message + " with the " + id + " of " + answer));
  }
}

package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.Map;

/** Compares webhooks and callbacks: here the server calls and the client answers, so that the client reads the request. */
final class CallbackDiff {
  private final Document before;
  private final Document after;
  private final Changes changes;
  private final MessageDiff messages;
  private final Lifetimes lifetimes;

  CallbackDiff(Document before, Document after, Changes changes, MessageDiff messages, Lifetimes lifetimes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.messages = messages;
    this.lifetimes = lifetimes;
  }

  /** @param prefix of the place of each */
  void compare(String prefix, Map<String, Operation> was, Map<String, Operation> is, Rule added, Rule removed) {
    was.forEach((key, old) -> {
      if (is.containsKey(key)) {
        call(prefix + key, old, is.get(key));
      } else {
        changes.removed(removed, prefix + key, key);
      }
    });
    is.keySet().stream().filter(key -> !was.containsKey(key)).forEach(key -> changes.added(added, prefix + key, key));
  }

  private void call(String place, Operation old, Operation now) {
    changes.words(place, old.node(), now.node());
    lifetimes.compare(Rule.OPERATION_DEPRECATED, place, old.node(), now.node());
    messages.headers(place, parameters(before, old), parameters(after, now), Direction.RESPONSE);
    JsonNode was = before.follow(old.node().path("requestBody"));
    JsonNode is = after.follow(now.node().path("requestBody"));
    if (Document.isRequired(was) && is.isObject() && !Document.isRequired(is)) {
      changes.add(Rule.RESPONSE_PROPERTY_OPTIONAL, place + " request", "required", "optional");
    }
    messages.content(place + " request", was.path("content"), is.path("content"), Direction.RESPONSE);
    answers(place, old.node().path("responses"), now.node().path("responses"));
  }

  /** The receiver reads them as a client reads the headers of an answer. */
  private static ObjectNode parameters(Document document, Operation operation) {
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    document.parameters(operation).stream().map(document::follow).forEach(parameter -> parameters.set(parameter.path("name").asText(), parameter));
    return parameters;
  }

  private void answers(String place, JsonNode old, JsonNode now) {
    old.properties().forEach(answer -> {
      String where = place + " " + answer.getKey();
      if (now.has(answer.getKey())) {
        messages.content(where, before.follow(answer.getValue()).path("content"), after.follow(now.get(answer.getKey())).path("content"),
            Direction.REQUEST);
      } else {
        changes.removed(Rule.RECEIVER_STATUS_REMOVED, where, answer.getKey());
      }
    });
    now.fieldNames().forEachRemaining(status -> {
      if (!old.has(status)) {
        changes.added(Rule.RECEIVER_STATUS_ADDED, place + " " + status, status);
      }
    });
  }
}

package dev.agwp.cli.contracts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Document;
import java.util.Locale;

/** One of the two messages of a job type, with the programs that write and read it. */
enum Message {
  PAYLOAD(Party.PRODUCERS, Party.WORKERS, "/requestBody", "request"),
  RESULT(Party.WORKERS, Party.READERS, "/responses/200", "200");

  private static final String JSON = "application/json";

  private final Party writer;
  private final Party reader;
  private final String pointer;
  private final String placeWord;

  Message(Party writer, Party reader, String pointer, String placeWord) {
    this.writer = writer;
    this.reader = reader;
    this.pointer = pointer;
    this.placeWord = placeWord;
  }

  Party writer() {
    return writer;
  }

  Party reader() {
    return reader;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns what contract-diff calls this message of a path, such as {@code post /charge request}. */
  String place(String path) {
    return "post " + path + " " + placeWord;
  }

  /** Returns the schema of this message of a path, or a missing node for a result that the document does not declare. */
  JsonNode schema(Document document, String path) {
    JsonNode body = document.follow(document.follow(document.root().path("paths").path(path)).path("post").at(pointer));
    JsonNode mediaType = document.follow(body.path("content").path(JSON));
    if (mediaType.has("schema")) {
      return mediaType.get("schema");
    }
    ObjectNode anyObject = JsonNodeFactory.instance.objectNode().put("type", "object");
    if (!mediaType.isMissingNode()) {
      return anyObject;
    }
    // A job type without a request body has an empty payload.
    return this == PAYLOAD ? anyObject.set("properties", anyObject.objectNode()) : MissingNode.getInstance();
  }

  /** Returns an operation that has only this message. */
  ObjectNode operation(JsonNode schema) {
    ObjectNode operation = JsonNodeFactory.instance.objectNode();
    ObjectNode body = this == PAYLOAD ? operation.putObject("requestBody") : operation.putObject("responses").putObject("200");
    body.putObject("content").putObject(JSON).set("schema", schema);
    return operation;
  }
}

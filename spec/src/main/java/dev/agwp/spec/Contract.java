package dev.agwp.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The OpenAPI document: the one source of what the API is. */
public final class Contract {
  private static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "options", "head", "patch", "trace");

  private final String yaml;
  private final ObjectNode document;

  private Contract(String yaml, ObjectNode document) {
    this.yaml = yaml;
    this.document = document;
  }

  /**
   * One operation.
   *
   * @param id its operationId
   * @param method in lower case
   * @param path with its parameters in braces
   * @param node the operation as the document has it
   */
  public record Operation(String id, String method, String path, JsonNode node) {}

  /** The contract this release was built from, read from what {@link DerivedFiles} made of it: YAML takes a server that starts long. */
  public static Contract load() {
    try (InputStream yaml = Contract.class.getResourceAsStream("openapi.yaml");
        InputStream json = Contract.class.getResourceAsStream(DerivedFiles.JSON)) {
      return new Contract(new String(yaml.readAllBytes(), StandardCharsets.UTF_8), object(new String(json.readAllBytes(), StandardCharsets.UTF_8)));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** A contract that is no text yet. */
  public static Contract of(ObjectNode document) {
    return new Contract(null, document);
  }

  /** @throws IllegalArgumentException when the text is not one YAML or JSON object without duplicate keys */
  public static Contract parse(String yaml) {
    return new Contract(yaml, object(yaml));
  }

  /**
   * A contract that may be split over files.
   *
   * @param files gives a file by its path from the folder of the document, and the document itself by an empty one
   */
  public static Contract joined(Function<String, ObjectNode> files) {
    return joined(files, path -> "");
  }

  /**
   * As {@link #joined(Function)}, which treats descriptions and code samples in files of their own as empty.
   *
   * @param texts gives the content of such a file by its path from the directory of the document
   */
  public static Contract joined(Function<String, ObjectNode> files, UnaryOperator<String> texts) {
    ObjectNode document = files.apply("");
    SplitDocument.join(document, "", files, texts);
    return of(document);
  }

  private static ObjectNode object(String text) {
    return Trees.object(text, Trees.Listener.NONE);
  }

  public String yaml() {
    return yaml == null ? document.toString() : yaml;
  }

  public ObjectNode document() {
    return document;
  }

  public String version() {
    return document.at("/info/version").asText();
  }

  /** In the order of the document. */
  public List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    document.path("paths").properties().forEach(path -> path.getValue().properties().forEach(member -> {
      if (METHODS.contains(member.getKey())) {
        operations.add(new Operation(
            member.getValue().path("operationId").asText(), member.getKey(), path.getKey(), member.getValue()));
      }
    }));
    return operations;
  }

  /** @throws IllegalArgumentException when the document has no schema of this name */
  public JsonNode schema(String name) {
    JsonNode schema = document.at("/components/schemas").get(name);
    if (schema == null) {
      throw new IllegalArgumentException("there is no schema named " + name);
    }
    return schema;
  }

  /** In the order of the document. */
  public List<String> schemaNames() {
    List<String> names = new ArrayList<>();
    document.at("/components/schemas").fieldNames().forEachRemaining(names::add);
    return names;
  }
}

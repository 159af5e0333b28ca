package dev.agwp.compat.replay.conversations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.compat.replay.Exchange;
import dev.agwp.compat.replay.Exchange.Request;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Contract.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conversations that no contract asks for: what callers really do, one after the other. They stand in conversations/*.yaml. */
public final class HandWritten {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final Map<String, Operation> operations;
  private final boolean protobuf;

  private HandWritten(Contract contract, boolean protobuf) {
    this.operations = contract.operations().stream().collect(Collectors.toMap(Operation::id, Function.identity()));
    this.protobuf = protobuf;
  }

  /** Those that a contract has all the operations for, in both formats. */
  public static List<Exchange> of(Contract contract, Path folder) {
    List<Exchange> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        JsonNode conversations = new YAMLMapper().readTree(file.toFile());
        for (boolean protobuf : new boolean[] {false, true}) {
          HandWritten reader = new HandWritten(contract, protobuf);
          conversations.forEach(conversation -> all.addAll(reader.read(conversation)));
        }
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return all;
  }

  private List<Exchange> read(JsonNode conversation) {
    Script script = new Script(conversation.get("conversation").asText(), protobuf, null);
    if (!(protobuf && conversation.path("json_only").asBoolean())) {
      conversation.get("calls").forEach(call -> script.add(exchange(script, call)));
    }
    return script.exchanges();
  }

  private Exchange exchange(Script script, JsonNode call) {
    Operation operation = operations.get(call.path("operation").asText());
    String label = "%02d-%s".formatted(script.exchanges().size() + 1, call.path("is").asText());
    String method = operation == null ? call.get("method").asText() : operation.method().toUpperCase(Locale.ROOT);
    String path = operation == null ? ofThis(call.get("path").asText(), script) : path(operation, call, script);
    JsonNode body = call.has("body") ? named(call.get("body"), script) : null;
    Map<String, String> headers = new TreeMap<>(operation == null ? Map.of() : script.headers(body != null));
    call.path("headers").properties().forEach(header -> headers.put(header.getKey(), header.getValue().asText()));
    Map<String, String> keep = new TreeMap<>();
    call.path("keep").properties().forEach(each -> keep.put(each.getKey(), each.getValue().asText()));
    return new Exchange(script.name(), label, operation == null ? null : operation.id(), null,
        new Request(method, path, headers, body, null, null), keep.isEmpty() ? null : keep, null, null);
  }

  private static String path(Operation operation, JsonNode call, Script script) {
    String path = operation.path();
    for (Map.Entry<String, JsonNode> parameter : call.path("in_path").properties()) {
      path = path.replace("{" + parameter.getKey() + "}", ofThis(parameter.getValue().asText(), script));
    }
    return call.has("query") ? path + "?" + ofThis(call.get("query").asText(), script) : path;
  }

  private static String ofThis(String text, Script script) {
    return text.replace("${name}", script.name());
  }

  /** With the conversation's name, that of its queue and repo, written out. */
  private static JsonNode named(JsonNode node, Script script) {
    if (node.isTextual()) {
      return NODES.textNode(ofThis(node.textValue(), script));
    }
    if (node.isArray()) {
      return NODES.arrayNode().addAll(node.valueStream().map(item -> named(item, script)).toList());
    }
    if (node.isObject()) {
      ObjectNode object = NODES.objectNode();
      node.properties().forEach(member -> object.set(member.getKey(), named(member.getValue(), script)));
      return object;
    }
    return node;
  }
}

package dev.agwp.compat.replay;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agwp.compat.replay.Exchange.Answer;
import dev.agwp.compat.replay.Exchange.Request;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Contract.Operation;
import dev.agwp.spec.MalformedMessage;
import dev.agwp.spec.Transcoder;
import dev.agwp.spec.WireSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** Makes the calls of one conversation after another, as a client that was generated from the contract of its release. */
public final class Player {
  public static final String PROTOBUF = "application/x-protobuf";
  static final ObjectMapper JSON = JsonMapper.builder()
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .nodeFactory(JsonNodeFactory.withExactBigDecimals(true))
      .build();
  /** By these a caller decides; of the others none was ever promised a value. */
  private static final List<String> HEADERS = List.of("content-type", "allow", "retry-after", "www-authenticate");
  /** Above the longest wait that a call can ask for. */
  private static final Duration WITHIN = Duration.ofSeconds(90);
  private static final Duration UNTIL = Duration.ofSeconds(20);

  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, Operation> operations;
  private final Transcoder transcoder;
  private final Contract contract;
  private final Map<String, String> credentials;
  private final Map<String, String> kept = new HashMap<>();

  /** @param credentials the tokens by their names */
  Player(Contract contract, Map<String, String> credentials) {
    this.contract = contract;
    this.credentials = credentials;
    this.operations = contract.operations().stream().collect(Collectors.toMap(Operation::id, Function.identity()));
    this.transcoder = new Transcoder(WireSchema.of(contract));
  }

  /** An answer as it came, and when its call was sent. */
  record Played(Answer answer, Instant sent) {}

  /** What was kept of answers is forgotten. */
  void begin() {
    kept.clear();
  }

  /** @param server where to */
  Played play(Exchange exchange, URI server) {
    Played played = exchange.until() == null ? once(exchange, server)
        : Awaitility.await(exchange.name()).atMost(UNTIL).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20))
            .until(() -> once(exchange, server), told -> told.answer().status() != 200 || !at(told, exchange.until()).isMissingNode());
    for (Map.Entry<String, String> each : (exchange.keep() == null ? Map.<String, String>of() : exchange.keep()).entrySet()) {
      JsonNode found = at(played, each.getValue());
      // What is missing shows as a difference of this very answer, and is then asked for in vain by those after it.
      kept.put(each.getKey(), found.isMissingNode() ? "missing" : found.asText());
    }
    return played;
  }

  private static JsonNode at(Played played, String pointer) {
    return played.answer().body() == null ? JsonNodeFactory.instance.missingNode() : played.answer().body().at(pointer);
  }

  private Played once(Exchange exchange, URI server) {
    Request request = exchange.request();
    HttpRequest.Builder call = HttpRequest.newBuilder(URI.create(server + text(request.path()))).timeout(WITHIN);
    request.headers().forEach((name, value) -> call.header(name, text(value)));
    if (exchange.as() != null) {
      call.header("Authorization", "Bearer " + credentials.getOrDefault(exchange.as(), exchange.as()));
    }
    byte[] body = bytes(exchange);
    call.method(request.method(), body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
    Instant sent = Instant.now();
    try {
      return new Played(answer(exchange.operation(), http.send(call.build(), BodyHandlers.ofByteArray())), sent);
    } catch (IOException failed) {
      throw new UncheckedIOException(exchange.name(), failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  /** A path or a header with what was kept in it. */
  String text(String template) {
    return Template.text(template, kept);
  }

  /** Null for a call without a body. */
  byte[] bytes(Exchange exchange) {
    Request request = exchange.request();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    if (request.body() != null) {
      JsonNode body = Template.body(request.body(), kept);
      bytes.writeBytes(PROTOBUF.equals(request.headers().get("Content-Type"))
          ? transcoder.toProtobuf(message(exchange.operation()), body) : json(body));
    }
    if (request.text() != null) {
      bytes.writeBytes(Template.text(request.text(), kept).getBytes(StandardCharsets.UTF_8));
    }
    if (request.bytes() != null) {
      bytes.writeBytes(Base64.getDecoder().decode(request.bytes()));
    }
    return request.body() == null && request.text() == null && request.bytes() == null ? null : bytes.toByteArray();
  }

  private static byte[] json(JsonNode body) {
    try {
      return JSON.writeValueAsBytes(body);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private String message(String operation) {
    return referred(operations.get(operation).node().path("requestBody"));
  }

  private static String referred(JsonNode body) {
    String schema = body.at("/content/application~1json/schema/$ref").asText();
    return schema.substring(schema.lastIndexOf('/') + 1);
  }

  private Answer answer(String operation, HttpResponse<byte[]> response) {
    Map<String, String> headers = new TreeMap<>();
    HEADERS.forEach(name -> response.headers().firstValue(name).ifPresent(value -> headers.put(name, value)));
    String type = headers.getOrDefault("content-type", "");
    byte[] body = response.body();
    String message = answered(operation, response.statusCode());
    try {
      if (type.startsWith(PROTOBUF) && !message.isEmpty()) {
        return new Answer(response.statusCode(), headers, transcoder.toJson(message, body), null, null);
      }
      if ((type.startsWith("application/json") || type.startsWith("application/problem+json")) && !message.isEmpty()) {
        return new Answer(response.statusCode(), headers, JSON.readTree(body), null, null);
      }
    } catch (MalformedMessage | IOException | IllegalArgumentException unreadable) {
      return new Answer(response.statusCode(), headers, null, "cannot be read: " + unreadable.getMessage(), null);
    }
    String text = new String(body, StandardCharsets.UTF_8);
    boolean isText = text.getBytes(StandardCharsets.UTF_8).length == body.length && !text.contains("\uFFFD");
    return new Answer(response.statusCode(), headers, null, isText ? Template.shortened(text) : null,
        isText ? null : Base64.getEncoder().encodeToString(body));
  }

  /** The message that an operation answers with a status; empty where it answers bytes. */
  private String answered(String operation, int status) {
    if (operation == null || status >= 400) {
      return "Error";
    }
    JsonNode response = operations.get(operation).node().path("responses").path(String.valueOf(status));
    JsonNode there = response.has("$ref") ? contract.document().at(response.get("$ref").asText().substring(1)) : response;
    return referred(there);
  }
}

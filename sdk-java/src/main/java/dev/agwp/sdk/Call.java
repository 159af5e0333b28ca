package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.AgwpException.Refusal;
import dev.agwp.sdk.internal.ApiClient;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A call of an operation that answers a {@code T}, as the generated methods describe it (ADR-0042). With {@link AgwpClient#call} it serves
 * clients that have messages of their own, as that for Kotlin (ADR-0055), and operations of a later release. Do not change one that runs.
 */
@NullMarked
public final class Call<T> {
  private static final Set<String> CORE_OPERATIONS =
      Set.of("claimJob", "heartbeatJob", "heartbeatJobs", "completeJob", "completeJobs", "failJob", "failJobs");

  private final Class<T> answer;
  private final String method;
  private final String path;
  private String name;
  private ObjectNode query = Transport.JSON.createObjectNode();
  /** Null for that of the client. */
  private ObjectMapper reader;
  private @Nullable Object body;
  private boolean repeatAlways;
  private @Nullable String repeatWith;
  private Duration wait = Duration.ZERO;
  private boolean ofHolder;

  /**
   * @param answer what Jackson reads the answer as; {@code byte[].class} for its bytes
   * @param method of HTTP, in upper case
   * @param path as the contract has it, for example <code>/v1/jobs/{job_id}</code>
   * @param segments what takes the place of the names in braces, in their order
   * @throws IllegalArgumentException when a segment cannot stand in a path
   */
  public Call(Class<T> answer, String method, String path, String... segments) {
    this.answer = answer;
    this.method = method;
    String filled = path;
    for (String segment : segments) {
      String parameter = filled.substring(filled.indexOf('{') + 1, filled.indexOf('}'));
      // Such a URL names another resource: the call would be another operation.
      if (segment == null || List.of("", ".", "..").contains(segment)) {
        throw new IllegalArgumentException(parameter + " must be a valid URL path segment, got \"" + segment + "\"");
      }
      filled = filled.replace("{" + parameter + "}", ApiClient.urlEncode(segment));
    }
    this.path = filled;
    this.name = method + " " + path;
  }

  /** The operation's ID in the contract, which determines whether the call works on an old server. Defaults to none. */
  public Call<T> operationId(String id) {
    name = id;
    return this;
  }

  /** The parameters: what Jackson writes as an object, such as a map without null values. Defaults to none. */
  public Call<T> query(@Nullable Object parameters) {
    if (parameters != null) {
      query = Transport.JSON.valueToTree(parameters);
    }
    return this;
  }

  /** What Jackson writes as the request. Defaults to none. */
  public Call<T> body(Object request) {
    body = request;
    return this;
  }

  /** Who reads the answer. Defaults to the mapper that knows the messages of this SDK. */
  public Call<T> readBy(ObjectMapper mapper) {
    reader = mapper;
    return this;
  }

  /** A repeat after a lost answer does no harm. By default that holds for {@code GET} alone. */
  public Call<T> repeatAlways() {
    repeatAlways = true;
    return this;
  }

  /** A repeat after a lost answer does no harm where the request has this field, such as {@code jobs.unique_key}. */
  public Call<T> repeatWith(String field) {
    repeatWith = field;
    return this;
  }

  /** Seconds that the server may wait before it answers, which the time limit grows by; null, the default, for not at all. */
  public Call<T> waits(@Nullable Integer seconds) {
    wait = Duration.ofSeconds(seconds == null ? 0 : Math.max(0, seconds));
    return this;
  }

  /** A refusal can mean that the caller's claim is lost. */
  public Call<T> ofHolder() {
    ofHolder = true;
    return this;
  }

  /** Returns the operation's ID, or else the method and the path. */
  String name() {
    return name;
  }

  /** Whether a worker needs this call to run a job. Such calls are sent to servers of every version. */
  boolean isCore() {
    return switch (name) {
      case "getJob" -> wait.isZero();
      case "releaseJob" -> valuesAt(body, "delay_seconds").noneMatch(Call::isGiven);
      default -> CORE_OPERATIONS.contains(name);
    };
  }

  boolean enqueues() {
    return body != null && ("/v1/jobs".equals(path) || "/v1/jobs/batch".equals(path));
  }

  @Nullable
  Object requestBody() {
    return body;
  }

  Call<T> withBody(Object request) {
    Call<T> copy = new Call<>(answer, method, path).operationId(name);
    copy.query = query;
    copy.reader = reader;
    copy.repeatWith = repeatWith;
    return copy.body(request);
  }

  boolean isRead() {
    return "GET".equals(method);
  }

  boolean isOfHolder() {
    return ofHolder;
  }

  Duration waitOfServer() {
    return wait;
  }

  /** Whether a repeat does no harm when the server has done the call already. */
  boolean isSafeToRepeat() {
    if (enqueues() && valuesAt(body, path.endsWith("/batch") ? "jobs.request_id" : "request_id").allMatch(Call::isGiven)) {
      return true;
    }
    return repeatWith == null ? repeatAlways || isRead() : valuesAt(body, repeatWith).allMatch(Call::isGiven);
  }

  HttpRequest.Builder request(String server) throws JsonProcessingException {
    StringJoiner parameters = new StringJoiner("&", "?", "").setEmptyValue("");
    query.properties().forEach(parameter -> each(parameter.getValue())
        .forEach(value -> parameters.add(parameter.getKey() + "=" + ApiClient.urlEncode(value.asText()))));
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + path + parameters))
        .header("Accept", answer == byte[].class ? "*/*" : "application/json");
    return body == null ? request.method(method, BodyPublishers.noBody())
        : request.header("Content-Type", "application/json").method(method, BodyPublishers.ofByteArray(Transport.JSON.writeValueAsBytes(body)));
  }

  T read(ObjectMapper ofClient, byte[] answered) throws IOException {
    T message = answer == byte[].class ? answer.cast(answered) : Answers.read(reader == null ? ofClient : reader, answered, answer);
    if (message == null) {
      throw new JsonMappingException(null, "the body is null");
    }
    Answers.requireFirstField(message);
    return message;
  }

  /**
   * The read of the page after this one; null when it is the last.
   *
   * @param next the field that says what is next; of a list, its last item says
   * @param parameter what takes that
   * @throws NoAnswerException when it would be this read again, and so for ever
   */
  public @Nullable Call<T> after(T page, String next, String parameter) {
    JsonNode value = valuesAt(Answers.onlyField(page, next.replaceFirst("\\..*", "")), next).reduce((earlier, later) -> later)
        .filter(Call::isGiven).orElse(null);
    if (value == null) {
      return null;
    }
    if (value.asText().equals(query.path(parameter).asText())) {
      throw new NoAnswerException(Refusal.unavailable(
          "the same page was returned twice; check that no cache or proxy in front of the server ignores the query string"),
          null);
    }
    Call<T> following = new Call<>(answer, method, path).operationId(name);
    following.query = query.deepCopy().set(parameter, value);
    following.wait = wait;
    following.reader = reader;
    return following;
  }

  /** One value for each item of a list on the way, a missing node where there is none. */
  private static Stream<JsonNode> valuesAt(@Nullable Object message, String field) {
    Stream<JsonNode> values = Stream.of(Transport.JSON.<JsonNode>valueToTree(message));
    for (String part : field.split("\\.")) {
      values = values.flatMap(value -> each(value.path(part)));
    }
    return values;
  }

  private static Stream<JsonNode> each(JsonNode value) {
    return value.isArray() ? StreamSupport.stream(value.spliterator(), false) : Stream.of(value);
  }

  // A fencing token of 0 is none.
  private static boolean isGiven(JsonNode value) {
    return value.isNumber() ? value.asLong() != 0 : !value.asText("").isEmpty();
  }
}

package dev.agwp.compat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;

/** The harness's own way to a server, in which no client under test has a part: JSON over HTTP as it stands. */
public final class Plain {
  private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
  private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final int BAD_REQUEST = 400;

  private final URI server;

  public Plain(URI server) {
    this.server = server;
  }

  /** @param body bytes as {@code {"body": base64}} where the answer is no message */
  public record Answer(int status, JsonNode body) {
    public boolean isApplied() {
      return status < BAD_REQUEST;
    }
  }

  public URI server() {
    return server;
  }

  public Answer call(Operation.Call call) {
    return call(call.operation().method(), call.address(), call.body());
  }

  public JsonNode get(String address) {
    return applied("GET", address, null);
  }

  public JsonNode post(String address, ObjectNode body) {
    return applied("POST", address, body);
  }

  public JsonNode patch(String address, ObjectNode body) {
    return applied("PATCH", address, body);
  }

  public int status(String address) {
    return call("GET", address, null).status();
  }

  private JsonNode applied(String method, String address, ObjectNode body) {
    Answer answer = call(method, address, body);
    if (!answer.isApplied()) {
      throw new AssertionError(method + " " + address + " " + body + " was answered with " + answer);
    }
    return answer.body();
  }

  private Answer call(String method, String address, ObjectNode body) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + address)).header("Accept", "*/*")
        .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.toString()));
    if (body != null) {
      request.header("Content-Type", "application/json");
    }
    try {
      HttpResponse<byte[]> answer = HTTP.send(request.build(), BodyHandlers.ofByteArray());
      String type = answer.headers().firstValue("Content-Type").orElse("");
      boolean isMessage = type.equals("application/json") || type.equals("application/problem+json");
      return new Answer(answer.statusCode(), isMessage ? JSON.readTree(answer.body()) : ofBytes(answer.body()));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  public static ObjectNode ofBytes(byte[] bytes) {
    return JSON.createObjectNode().put("body", Base64.getEncoder().encodeToString(bytes));
  }
}

package dev.agwp.sdk;

import dev.agwp.sdk.AgwpException.Refusal;
import dev.agwp.sdk.nullness.NullMarked;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Each request declares its contract, so that an older server ignores the fields that it does not know and names them in its response. */
@NullMarked
final class IgnoredFields {
  static final String CONTRACT_HEADER = "Agwp-Contract";
  /** Written by {@code spec/set-version}. */
  static final String CONTRACT_VERSION = "2.0.0-dev.0";

  private IgnoredFields() {}

  /** Returns the exception for a successful response, if the server ignored fields of the caller. */
  static Optional<IgnoredFieldsException> in(HttpResponse<?> response, String operation, Object result, boolean generatesRequestIds) {
    List<String> fields = response.headers().allValues("Agwp-Ignored-Fields").stream().flatMap(header -> Stream.of(header.split(",", -1)))
        .map(String::strip).filter(name -> !name.isEmpty() && !(generatesRequestIds && ("." + name).endsWith(".request_id"))).toList();
    if (fields.isEmpty()) {
      return Optional.empty();
    }
    String message =
        operation + " was applied, but the server ignored fields that it does not know: " + String.join(", ", fields) + ". Upgrade the server.";
    String requestId = response.headers().firstValue("X-Request-Id").orElse(null);
    Refusal refusal = new Refusal(response.statusCode(), "unimplemented", "ignored_fields", message, List.of(), requestId);
    return Optional.of(new IgnoredFieldsException(refusal, fields, result));
  }
}

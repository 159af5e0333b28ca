package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.agwp.sdk.internal.InvalidResultException;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The contract's limits on jobs, steps and outcomes, for checks without a request. */
@NullMarked
public final class ServerLimits {
  private static final int JSON_BYTES_MAX = 256 * 1024;
  private static final int STEP_BYTES_MAX = 64 * 1024;
  private static final int DEPTH_MAX = 64;
  private static final int KEY_CHARS_MAX = 256;
  // By default, Jackson writes NaN and the infinities as strings, which the server would accept.
  private static final ObjectWriter WRITER = Transport.JSON.writer().without(JsonWriteFeature.WRITE_NAN_AS_STRINGS);
  private static final JsonFactory PARSERS = new JsonFactoryBuilder(Answers.PARSERS).enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();

  private ServerLimits() {}

  /**
   * Checks a request that is enqueued later, such as the row of an outbox: its payload, its queue name, its keys and the characters of its strings.
   *
   * @throws IllegalArgumentException if the server would reject one of these
   */
  public static void requireEnqueueable(EnqueueJobRequest request) {
    queueViolation(request.getQueue())
        .or(() -> keyViolation("unique_key", request.getUniqueKey()))
        .or(() -> keyViolation("concurrency_key", request.getConcurrencyKey()))
        .or(() -> keyViolation("sequence_key", request.getSequenceKey()))
        .or(() -> violation("payload", request.getPayload()))
        .or(() -> violation("request", request, Integer.MAX_VALUE, Integer.MAX_VALUE))
        .ifPresent(violation -> {
          throw new IllegalArgumentException(violation);
        });
  }

  /** Returns the outcome, or the end of the job if the server would reject the outcome's result. */
  static Outcome withStorableResult(Outcome outcome) {
    return violation("result", outcome.result()).map(violation -> Outcome.giveUp(InvalidResultException.REASON, violation)).orElse(outcome);
  }

  /** Returns why the server would reject the value of a step, if it would. */
  static Optional<String> stepViolation(Map<String, @Nullable Object> value) {
    return violation("value", value, STEP_BYTES_MAX, DEPTH_MAX);
  }

  /** Returns why the server would reject the payload or the outcome, if it would. */
  static Optional<String> violation(Map<String, @Nullable Object> payload, Outcome outcome) {
    String text = outcome.text();
    if (text != null && text.codePointCount(0, text.length()) > Outcome.TEXT_CHARS_MAX) {
      return rejected("summary or message", "is longer than " + Outcome.TEXT_CHARS_MAX + " characters");
    }
    return violation("payload", payload).or(() -> violation("result", outcome.result())).or(() -> violation("summary or message", text));
  }

  private static Optional<String> violation(String field, @Nullable Object value) {
    return value == null ? Optional.empty() : violation(field, value, JSON_BYTES_MAX, DEPTH_MAX);
  }

  private static Optional<String> violation(String field, Object value, int bytesMax, int depthMax) {
    try {
      String json = WRITER.writeValueAsString(value);
      int bytes = json.getBytes(StandardCharsets.UTF_8).length;
      if (bytes > bytesMax) {
        return rejected(field, "has " + bytes + " bytes of JSON, and the limit is " + bytesMax);
      }
      try (JsonParser parser = PARSERS.createParser(json)) {
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
          if (parser.getParsingContext().getNestingDepth() > depthMax) {
            return rejected(field, "is nested deeper than " + depthMax + " levels");
          }
          // Not isNaN(), which in some releases of Jackson also matches a large decimal.
          if (token == JsonToken.VALUE_NUMBER_FLOAT && !Character.isDigit(parser.getText().charAt(parser.getTextLength() - 1))) {
            return rejected(field, "contains NaN or an infinity");
          }
          if (parser.getText().codePoints().anyMatch(point -> point == 0 || Character.getType(point) == Character.SURROGATE)) {
            return rejected(field, "contains U+0000 or an unpaired surrogate");
          }
        }
      }
      return Optional.empty();
    } catch (IOException unwritable) {
      return rejected(field, "is not JSON");
    }
  }

  private static Optional<String> queueViolation(@Nullable String queue) {
    return queue != null && WorkerOptions.QUEUE.matcher(queue).matches() ? Optional.empty()
        : rejected("queue", "must be 1 to 128 characters of A-Z a-z 0-9 . _ : -");
  }

  private static Optional<String> keyViolation(String field, @Nullable String key) {
    return key == null || (!key.isEmpty() && key.codePointCount(0, key.length()) <= KEY_CHARS_MAX) ? Optional.empty()
        : rejected(field, "must be 1 to " + KEY_CHARS_MAX + " characters");
  }

  private static Optional<String> rejected(String field, String problem) {
    return Optional.of("the server would reject the " + field + ": it " + problem);
  }
}

package dev.agwp.server.http.message;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.PAYLOAD_TOO_LARGE;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import java.time.Duration;

/** The contract's limit for a request body, and the refusals of those that gather it. */
public final class BodyLimit {
  public static final int BYTES_MAX = 4 * 1024 * 1024;

  private BodyLimit() {}

  public static ApiException tooSlow(Duration limit) {
    return new ApiException(INVALID_ARGUMENT,
        "the request body was not fully received within " + limit.toMillis() / 1000.0 + " seconds; send it again").because(Reason.SLOW_BODY);
  }

  public static ApiException tooLarge() {
    return new ApiException(PAYLOAD_TOO_LARGE, "the request body must be at most " + BYTES_MAX + " bytes");
  }

  public static ApiException tooManyUnfinished() {
    return new ApiException(UNAVAILABLE, "too many request bodies are being received concurrently; nothing was done, send it again");
  }
}

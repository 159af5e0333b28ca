package dev.agwp.server.http.message;

import dev.agwp.server.message.Error;
import dev.agwp.server.message.Problem;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import java.io.IOException;

/** The body of a refusal, in either format. */
public final class Problems {
  public static final String VERSION_HEADER = "Agwp-Version";

  private final MessageBodies bodies;
  private final String serverVersion;

  public Problems(MessageBodies bodies, String serverVersion) {
    this.bodies = bodies;
    this.serverVersion = serverVersion;
  }

  /** Returns the value of {@link #VERSION_HEADER}. Errors need it too, because clients suspect an old server if it is missing. */
  public String serverVersion() {
    return serverVersion;
  }

  public byte[] body(ApiException refusal, Format format) {
    try {
      return bodies.bytes(format == Format.PROTOBUF ? error(refusal) : problem(refusal), format);
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Says that the path is there, and the method is not. */
  public static ApiException methodNotAllowed() {
    return new ApiException(ErrorCode.METHOD_NOT_ALLOWED, "this path does not support the method; see the Allow header");
  }

  public static boolean mayBeRetried(ErrorCode code) {
    return code == ErrorCode.UNAVAILABLE || code == ErrorCode.RESOURCE_EXHAUSTED;
  }

  private static Problem problem(ApiException refusal) {
    ErrorCode code = refusal.code();
    return new Problem()
        .type("urn:agwp:problem:" + code.word())
        .title(code.title())
        .status(code.status())
        .detail(refusal.getMessage())
        .code(code.word())
        .errors(refusal.errors().isEmpty() ? null : refusal.errors())
        .reason(refusal.reason() == null ? null : refusal.reason().word());
  }

  /** A refusal as a message. */
  public static Error error(ApiException refusal) {
    return new Error()
        .code(refusal.code().word())
        .detail(refusal.getMessage())
        .errors(refusal.errors().isEmpty() ? null : refusal.errors())
        .reason(refusal.reason() == null ? null : refusal.reason().word());
  }
}

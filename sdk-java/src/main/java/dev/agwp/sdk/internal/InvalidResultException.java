package dev.agwp.sdk.internal;

/** A handler's result cannot be stored. If this exception escapes the handler, the job becomes dead. Public only for the Kotlin SDK. */
public final class InvalidResultException extends IllegalArgumentException {
  /** The reason in the job's {@code last_error}. */
  public static final String REASON = "invalid_result";

  private static final long serialVersionUID = 1;

  /** Creates the exception. The message must not contain the result. */
  public InvalidResultException(String message) {
    super(message);
  }
}

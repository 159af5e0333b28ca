package dev.agwp.cli.client;

/** Ends a command with a message that gives the cause and the next step. The exit status is 69 if no server responded, and otherwise 1. */
public final class CallFailed extends RuntimeException {
  static final int NOT_IMPLEMENTED = 501;
  private static final long serialVersionUID = 1;

  private final int status;

  /** @param status the HTTP status; 0 if no AGWP server responded */
  public CallFailed(int status, String message) {
    super(message);
    this.status = status;
  }

  public static CallFailed withoutAnswer(String message) {
    return new CallFailed(0, message);
  }

  public boolean isWithoutAnswer() {
    return status == 0;
  }

  public boolean isInvalid() {
    return status == 400;
  }

  public boolean isNotFound() {
    return status == 404;
  }

  public boolean isConflict() {
    return status == 409;
  }

  public CallFailed withMessage(String message) {
    return new CallFailed(status, message);
  }

  /** Whether the same call may succeed later. */
  public boolean mayPass() {
    return status == 0 || status == 503;
  }

  /** Whether any other call would fail for the same reason. */
  public boolean isForAll() {
    return status == 0 || status == 401 || status == 403 || status == NOT_IMPLEMENTED;
  }
}

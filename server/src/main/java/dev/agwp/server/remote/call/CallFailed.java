package dev.agwp.server.remote.call;

/** A call that was refused, or not answered. Its message says why, and what to do about it. */
public final class CallFailed extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int status;

  /** @param status the HTTP status; 0 when nobody answered who speaks the contract */
  CallFailed(int status, String message) {
    super(message);
    this.status = status;
  }

  /** Of a call that nobody is there to answer. */
  public static CallFailed withoutAnswer(String message) {
    return new CallFailed(0, message);
  }

  public boolean isWithoutAnswer() {
    return status == 0;
  }

  /** Whether the same call may be answered in a while. */
  boolean mayPass() {
    return status == 0 || status == 503;
  }

  /** Whether the next call would be refused for the same reason. */
  public boolean isForAll() {
    return status == 0 || status == 401 || status == 403;
  }
}

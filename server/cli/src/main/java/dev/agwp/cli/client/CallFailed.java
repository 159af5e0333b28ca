package dev.agwp.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;

/** A call that was refused, or not answered. Its message says why, and what to do about it. */
public final class CallFailed extends RuntimeException {
  static final int NOT_IMPLEMENTED = 501;
  private static final long serialVersionUID = 1;

  private final int status;
  private final boolean mayHaveArrived;
  private final transient JsonNode problem;

  /** @param status the HTTP status; 0 when nobody answered who speaks the contract */
  public CallFailed(int status, String message) {
    this(status, message, false, MissingNode.getInstance());
  }

  CallFailed(int status, String message, boolean mayHaveArrived, JsonNode problem) {
    super(message);
    this.status = status;
    this.mayHaveArrived = mayHaveArrived;
    this.problem = problem;
  }

  /** The server's error response, or a missing node if there was none. */
  public JsonNode problem() {
    return problem;
  }

  /** Of a call that was sent, and of which nothing was heard. */
  static CallFailed unheard(String message) {
    return new CallFailed(0, message, true, MissingNode.getInstance());
  }

  boolean mayHaveArrived() {
    return mayHaveArrived;
  }

  /** Of a call that nobody is there to answer. */
  public static CallFailed withoutAnswer(String message) {
    return new CallFailed(0, message);
  }

  public boolean isWithoutAnswer() {
    return status == 0;
  }

  public boolean isNotFound() {
    return status == 404;
  }

  boolean isForbidden() {
    return status == 403;
  }

  public boolean isConflict() {
    return status == 409;
  }

  public CallFailed withMessage(String message) {
    return new CallFailed(status, message, mayHaveArrived, problem);
  }

  /** Whether the same call may be answered in a while. */
  public boolean mayPass() {
    return status == 0 || status == 503;
  }

  /** Whether the next call would be refused for the same reason. */
  public boolean isForAll() {
    return status == 0 || status == 401 || status == 403 || status == NOT_IMPLEMENTED;
  }
}

package dev.agwp.sdk;

import dev.agwp.sdk.internal.ApiException;
import dev.agwp.sdk.model.Error;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A call that was refused, or whose fate is not known.
 *
 * <p>Decide by {@link #code()}, and for a refused call on a job, a lease or an integration by {@link #reason()}. A word this release
 * does not know is given as the server sent it.
 */
@NullMarked
public class AgwpException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;

  private final String code;
  private final @Nullable String reason;
  private final int status;
  private final transient @Nullable List<FieldError> fieldErrors;
  private final @Nullable String requestId;
  private boolean fromProxy;
  private boolean mayHaveBeenApplied;

  AgwpException(Refusal refusal, @Nullable Throwable cause) {
    super(refusal.detail(), cause);
    this.code = refusal.code();
    this.reason = refusal.reason();
    this.status = refusal.status();
    this.fieldErrors = refusal.errors();
    this.requestId = refusal.requestId();
  }

  /**
   * A field at fault.
   *
   * @param field as the request names it, for example {@code jobs[3].queue}
   * @param message what it must be
   */
  public record FieldError(String field, String message) {}

  /** What a server said of one call of many. */
  static AgwpException of(Error error) {
    Refusal refusal = new Refusal(OK, error.getCode(), error.getReason(), error.getDetail(), List.of(), null);
    return LostClaimException.isToldBy(error) ? new LostClaimException(refusal, null) : new AgwpException(refusal, null);
  }

  /** Whether the same call may be answered later: no answer came, the call came too slowly, or the server was in trouble or had too much to do. */
  boolean mayPass() {
    return status == 0 || status == REQUEST_TIMEOUT || status == TOO_MANY_REQUESTS || "slow_body".equals(reason)
        || status >= SERVER_ERROR && !ServerVersionCheck.REASON.equals(reason);
  }

  /** Whether the server has no such operation: there is none of this path, or none but those of a job with the operation's name as its id. */
  boolean isOfNoOperation() {
    return reason == null && (status == NOT_FOUND || status == METHOD_NOT_ALLOWED);
  }

  /** What a server said of a call it refused. */
  record Refusal(int status, String code, @Nullable String reason, String detail, List<FieldError> errors, @Nullable String requestId) {
    /** Nothing came back that would say more. */
    static Refusal unavailable(String detail) {
      return new Refusal(0, "unavailable", null, detail, List.of(), null);
    }
  }

  /** The kind of problem, for example {@code invalid_argument}; the contract lists them, and later releases may add some. */
  public String code() {
    return code;
  }

  /**
   * Why a call on a job was refused: {@code unknown_job}, {@code not_holder}, {@code stale_fencing_token},
   * {@code fencing_token_required}, {@code job_ended}, {@code job_cancelled}, or {@code attestation_required}, {@code attestation_unsigned},
   * {@code attestation_invalid} or {@code attestation_mismatch}. Of leases and integrations: {@code unknown_lease}, {@code lease_held},
   * {@code not_holder}, {@code stale_fencing_token}, {@code lease_released}, {@code lease_expired}, {@code unknown_integration} or
   * {@code stale_base}. Of all of them: {@code removed}. Of any call: {@code slow_body}, or {@code server_too_old} if the call needs a newer server.
   * Of a queue with a contract: {@code contract_violation} or {@code stale_revision}. Later releases may add some. Null if none of them applies.
   */
  public @Nullable String reason() {
    return reason;
  }

  /** The HTTP status, 400 to 599; 0 when no answer came. */
  public int status() {
    return status;
  }

  /** Whether an AGWP server sent this error. False if no response arrived, or if the response came from something else, such as a proxy. */
  public boolean isFromServer() {
    return status != 0 && !fromProxy;
  }

  void setFromProxy(boolean value) {
    fromProxy = value;
  }

  /** Whether the call's effect is unknown: its method is not GET, and a try was sent but got no valid response, or a status of 500 or more. */
  public boolean mayHaveBeenApplied() {
    return mayHaveBeenApplied;
  }

  void setMayHaveBeenApplied(boolean value) {
    mayHaveBeenApplied = value;
  }

  /** The delay that the response requests in its {@code Retry-After} header; empty if that has no number of seconds. */
  public Optional<Duration> retryAfter() {
    if (!(getCause() instanceof ApiException response) || response.getResponseHeaders() == null) {
      return Optional.empty();
    }
    return response.getResponseHeaders().firstValue("Retry-After").filter(seconds -> seconds.matches("\\d{1,18}"))
        .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)));
  }

  /** The fields at fault; empty where no field is. */
  public List<FieldError> fieldErrors() {
    return fieldErrors == null ? List.of() : fieldErrors;
  }

  /** What the server's log calls this request; null when no answer came. */
  public @Nullable String requestId() {
    return requestId;
  }
}

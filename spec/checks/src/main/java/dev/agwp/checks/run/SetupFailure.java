package dev.agwp.checks.run;

import java.util.Locale;
import java.util.stream.Stream;

/** Why a worker could not start a {@code run} check or transfer its artifacts. None of these says anything about the commit's quality. */
public enum SetupFailure {
  NOT_A_RUN_CHECK(true), CHECKOUT_FAILED(true), SANDBOX_FAILED(true), TRANSFER_FAILED(true),
  NETWORK_UNAVAILABLE(false), IMAGE_NOT_ALLOWED(false), SERVICE_FAILED(false),
  COMMIT_NOT_FOUND(false), SECRET_NOT_OFFERED(false), UNSUPPORTED_CHECK(false), INVALID_INPUTS(false);

  private final boolean retryable;

  SetupFailure(boolean retryable) {
    this.retryable = retryable;
  }

  /** Returns whether another attempt can succeed before a person has acted. */
  public boolean isRetryable() {
    return retryable;
  }

  /** Returns the {@code reason} of the job's error. */
  public String reason() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static boolean isReason(String reason) {
    return Stream.of(values()).anyMatch(failure -> failure.reason().equals(reason));
  }
}

package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.sdk.internal.DecodingRules;
import dev.agwp.sdk.internal.InvalidResultException;
import dev.agwp.sdk.model.Attestation;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.FailJobRequest;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * How an attempt ended: with a verdict ({@link #passed}, {@link #failed}), which completes the job, or without one
 * ({@link #retry}, {@link #giveUp}), which fails the attempt. {@link #postpone} requeues the job without using an attempt.
 */
@NullMarked
public final class Outcome {
  /** The longest summary or message the contract takes, in characters. */
  public static final int TEXT_CHARS_MAX = 4096;

  private static final Duration POSTPONEMENT_MAX = Duration.ofDays(30);

  private final @Nullable CompleteJobRequest completion;
  private final @Nullable FailJobRequest failure;
  private final @Nullable Duration postponement;

  private Outcome(@Nullable CompleteJobRequest completion, @Nullable FailJobRequest failure) {
    this.completion = completion;
    this.failure = failure;
    this.postponement = null;
  }

  private Outcome(Duration postponement) {
    this.completion = null;
    this.failure = null;
    this.postponement = postponement;
  }

  /** The validation ran to its end and found nothing wrong. @param summary for people, at most 4096 characters; may be null */
  public static Outcome passed(@Nullable String summary) {
    return new Outcome(new CompleteJobRequest().outcome(JobOutcome.PASSED).summary(summary), null);
  }

  /** The validation ran to its end and found something wrong. @param summary for people, at most 4096 characters; may be null */
  public static Outcome failed(@Nullable String summary) {
    return new Outcome(new CompleteJobRequest().outcome(JobOutcome.FAILED).summary(summary), null);
  }

  /**
   * There is no verdict; try again.
   *
   * @param reason a word for programs, 1 to 256 characters
   * @param message a sentence for people, at most 4096 characters; may be null
   * @param delay before the next attempt, whole seconds up to a year; null leaves it to the server's backoff
   */
  public static Outcome retry(String reason, @Nullable String message, @Nullable Duration delay) {
    Integer delaySeconds = delay == null ? null : (int) Math.max(Integer.MIN_VALUE, Math.min(delay.toSeconds(), Integer.MAX_VALUE));
    return new Outcome(null, new FailJobRequest().reason(reason).message(message).retryDelaySeconds(delaySeconds));
  }

  /** There is no verdict and there never will be one: the job ends dead. The parameters as for {@link #retry}. */
  public static Outcome giveUp(String reason, @Nullable String message) {
    return new Outcome(null, new FailJobRequest().reason(reason).message(message).terminal(true));
  }

  /**
   * Releases the claim and requeues the job after a delay. The attempt does not count against {@code max_attempts}, and the listener receives
   * {@link WorkerListener#released}.
   *
   * @param delay 0 to 30 days, rounded up to whole seconds
   * @throws IllegalArgumentException if the delay is out of range
   */
  public static Outcome postpone(Duration delay) {
    if (delay.isNegative() || delay.compareTo(POSTPONEMENT_MAX) > 0) {
      throw new IllegalArgumentException("delay must be 0 to 30 days, got " + delay);
    }
    return new Outcome(Duration.ofSeconds(delay.plusSeconds(1).minusNanos(1).toSeconds()));
  }

  /**
   * Adds the evidence.
   *
   * @param mediaType {@code application/vnd.in-toto+json} for an in-toto Statement, {@code application/vnd.dsse.envelope.v1+json} for one
   *     that {@link dev.agwp.attestation.DsseEnvelope} signed, or another, which the server stores unread
   * @param body 1 byte to 1 MiB; stored byte for byte
   * @throws IllegalStateException when there is no verdict to attest
   */
  public Outcome withAttestation(String mediaType, byte[] body) {
    verdict().attestation(new Attestation().mediaType(mediaType).body(body));
    return this;
  }

  /**
   * Adds a signed attestation, such as that of {@link JobStatement#sign}.
   *
   * @throws IllegalStateException unless the outcome is {@link #passed} or {@link #failed}
   */
  public Outcome withAttestation(DsseEnvelope envelope) {
    return withAttestation(DsseEnvelope.MEDIA_TYPE, envelope.toJson());
  }

  /**
   * Adds what was found, for programs: at most 256 KiB as JSON. It is not copied, and is written more than once, on any thread: give plain
   * data, no iterator, and leave it as it is once the handler has returned.
   *
   * @throws IllegalStateException when there is no verdict
   * @throws IllegalArgumentException when it cannot be written as JSON; if the handler lets this propagate, the job becomes dead
   */
  public Outcome withResult(Map<String, @Nullable Object> result) {
    try {
      // Now, as the handler's own failure: the worker would take it for a server that does not answer.
      Transport.JSON.writeValueAsBytes(result);
    } catch (JsonProcessingException unwritable) {
      throw new InvalidResultException(DecodingRules.describeUnwritable("the result", unwritable) + "; use maps, lists, strings and numbers");
    }
    verdict().result(result);
    return this;
  }

  /** Adds where the log is, an http or https URL. @throws IllegalStateException when there is no verdict */
  public Outcome withLogUrl(String logUrl) {
    verdict().logUrl(logUrl);
    return this;
  }

  /** {@code passed}, {@code failed}, or {@code none} without a verdict. */
  public String verdictWord() {
    return completion == null ? "none" : completion.getOutcome().getValue();
  }

  /** What is said of it, for people; null when nothing is. */
  public @Nullable String text() {
    if (failure != null) {
      return failure.getMessage();
    }
    return completion == null ? null : completion.getSummary();
  }

  /** The result that {@link #withResult} added, or null. */
  public @Nullable Map<String, @Nullable Object> result() {
    return completion == null ? null : completion.getResult();
  }

  /** The attestation that was added, or null. */
  public @Nullable Attestation attestation() {
    return completion == null ? null : completion.getAttestation();
  }

  /** The delay of {@link #postpone}; null for every other outcome. */
  public @Nullable Duration postponement() {
    return postponement;
  }

  /** The word for programs of {@link #retry} and {@link #giveUp}; null for every other outcome. */
  public @Nullable String reason() {
    return failure == null ? null : failure.getReason();
  }

  /** Whether it ends its job dead, as one of {@link #giveUp} does. */
  public boolean givesUp() {
    return failure != null && Boolean.TRUE.equals(failure.getTerminal());
  }

  /** Whether it reports the same. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Outcome that && Objects.equals(completion, that.completion) && Objects.equals(failure, that.failure)
        && Objects.equals(postponement, that.postponement);
  }

  @Override
  public int hashCode() {
    // Of nothing that can be added later.
    return Objects.hash(verdictWord(), reason(), text());
  }

  @Override
  public String toString() {
    if (postponement != null) {
      return "Outcome[postpone " + postponement.toSeconds() + " s]";
    }
    String kind = failure == null ? verdictWord() : (givesUp() ? "giveUp " : "retry ") + reason();
    return "Outcome[" + kind + (text() == null ? "" : ": " + text()) + "]";
  }

  boolean isRetry() {
    return failure != null && !givesUp();
  }

  /** Returns a passed outcome with the encoded result, if there is one. An IllegalArgumentException of the encoder makes the result invalid. */
  static Outcome passedWith(Supplier<@Nullable Map<String, @Nullable Object>> encoder) {
    Map<String, @Nullable Object> result;
    try {
      result = encoder.get();
    } catch (IllegalArgumentException invalid) {
      throw new InvalidResultException(String.valueOf(invalid.getMessage()));
    }
    return result == null ? passed(null) : passed(null).withResult(result);
  }

  /** Returns this outcome with the message of its failure masked. */
  Outcome masked(UnaryOperator<String> masking) {
    FailJobRequest copy = failure();
    if (copy == null || copy.getMessage() == null) {
      return this;
    }
    String masked = masking.apply(copy.getMessage());
    // The Kotlin SDK recognizes its own outcomes by identity.
    return masked.equals(copy.getMessage()) ? this : new Outcome(null, copy.message(masked));
  }

  /** Returns what is reported after the server has rejected this outcome. Only a retry stays one: a completion's work must not be repeated. */
  Outcome refused(AgwpException rejection) {
    String reason = "contract_violation".equals(rejection.reason()) ? InvalidResultException.REASON : "outcome_refused";
    String message = cut("the outcome was rejected: " + rejection.getMessage());
    return isRetry() ? retry(reason, message, null) : giveUp(reason, message);
  }

  /** The beginning of a text that is not longer than the contract takes. */
  static String cut(String text) {
    if (text.length() <= TEXT_CHARS_MAX) {
      return inCharacters(text);
    }
    boolean pair = Character.isHighSurrogate(text.charAt(TEXT_CHARS_MAX - 1));
    return inCharacters(text.substring(0, pair ? TEXT_CHARS_MAX - 1 : TEXT_CHARS_MAX));
  }

  /** The server refuses U+0000 and half a surrogate pair. */
  static String inCharacters(String text) {
    return text.replaceAll("[\\x00\\p{Cs}]", "\ufffd");
  }

  /** A request for one claim, since a handler may give one outcome for many jobs; null without a verdict. */
  @Nullable
  CompleteJobRequest completion() {
    return completion == null ? null : new CompleteJobRequest().outcome(completion.getOutcome()).summary(completion.getSummary())
        .result(completion.getResult()).logUrl(completion.getLogUrl()).attestation(completion.getAttestation());
  }

  /** Returns an outcome that later changes to the handler's result or attestation do not affect. */
  Outcome snapshot() {
    if (completion == null || completion.getResult() == null && completion.getAttestation() == null) {
      return this;
    }
    CompleteJobRequest copy = completion();
    if (copy.getResult() != null) {
      copy.result(Transport.JSON.convertValue(copy.getResult(), new TypeReference<Map<String, Object>>() {}));
    }
    if (copy.getAttestation() != null) {
      copy.attestation(new Attestation().mediaType(copy.getAttestation().getMediaType()).body(copy.getAttestation().getBody().clone()));
    }
    return new Outcome(copy, null);
  }

  /** As {@link #completion}; null with a verdict. */
  @Nullable
  FailJobRequest failure() {
    return failure == null ? null : new FailJobRequest().reason(failure.getReason()).message(failure.getMessage())
        .retryDelaySeconds(failure.getRetryDelaySeconds()).terminal(failure.getTerminal());
  }

  private CompleteJobRequest verdict() {
    if (completion == null) {
      throw new IllegalStateException("only passed and failed carry a result, a log URL or an attestation");
    }
    return completion;
  }
}

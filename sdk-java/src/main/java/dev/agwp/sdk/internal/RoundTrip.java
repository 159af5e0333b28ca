package dev.agwp.sdk.internal;

import dev.agwp.sdk.nullness.Nullable;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that the typed values of one job type arrive as they are sent. Public only for the Kotlin SDK. */
public final class RoundTrip {
  private static final Logger LOG = LoggerFactory.getLogger(RoundTrip.class);

  private final String field;
  private final String queue;
  private final boolean strict;
  private final AtomicBoolean warned = new AtomicBoolean();

  /** Creates the check for the values in one field of a queue's jobs, such as {@code payload}. */
  public RoundTrip(String field, String queue, boolean strict) {
    this.field = field;
    this.queue = queue;
    this.strict = strict;
  }

  public boolean isStrict() {
    return strict;
  }

  /**
   * Compares a value with the result of decoding its JSON, and logs a warning for the first difference of this job type.
   *
   * @throws IllegalArgumentException instead of the warning, if the job type is strict
   */
  public void check(@Nullable Object sent, Callable<?> decode) {
    if (warned.get()) {
      return;
    }
    difference(sent, decode).ifPresent(difference -> {
      String problem = "the " + field + " for queue " + queue + " would not arrive as sent: " + difference;
      if (strict) {
        throw new IllegalArgumentException(problem);
      }
      if (!warned.getAndSet(true)) {
        LOG.warn("{}; a strict job type would reject it", problem);
      }
    });
  }

  private Optional<String> difference(@Nullable Object sent, Callable<?> decode) {
    try {
      return new ValueComparison().difference(sent, decode.call()).map(difference -> field + difference);
    } catch (Exception | StackOverflowError undecodable) {
      return Optional.of("it does not decode (" + DecodingRules.describe(field, undecodable) + ")");
    }
  }
}

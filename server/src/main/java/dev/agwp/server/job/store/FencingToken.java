package dev.agwp.server.job.store;

/**
 * The number of a claim, or none; the only place that knows that 0 means none (ADR-0012). Whether a value is a number at all, and
 * not above 4294967295, the contract's own limits have checked before.
 *
 * @param attempts null when not given
 * @param required whether this server refuses calls without one, whatever their queue says (ADR-0013)
 */
public record FencingToken(Long attempts, boolean required) {
  public static FencingToken of(Long given, boolean required) {
    return new FencingToken(given == null || given == 0 ? null : given, required);
  }

  public boolean isGiven() {
    return attempts != null;
  }

  public boolean isOf(JobStatus job) {
    return attempts != null && attempts == job.attempts();
  }
}

package dev.agwp.bench.product;

/** How an SDK worker is configured. Only the Java worker has the adaptive mode. */
public enum WorkerOptions {
  DEFAULTS("defaults", 0, 0),
  PREFETCHING("prefetching", 200, 400),
  ADAPTIVE("adaptive", 0, 0),
  ADAPTIVE_ATTESTED("adaptive, with attestation", 0, 0);

  private final String label;
  final int prefetch;
  final int maxPendingReports;

  WorkerOptions(String label, int prefetch, int maxPendingReports) {
    this.label = label;
    this.prefetch = prefetch;
    this.maxPendingReports = maxPendingReports;
  }

  /** For example, {@code AGWP Go worker, defaults}. */
  public String describe(String worker) {
    return "AGWP " + worker + ", " + label;
  }
}

package dev.agwp.bench.product;

/** How the Java worker and its jobs differ from the defaults. */
public enum WorkerOptions {
  DEFAULTS("defaults"),
  ATTESTED("with attestation"),
  /** Such jobs are never claimed ahead, and their results keep their slots. */
  SINGLE_ATTEMPT("jobs with one attempt");

  private final String label;

  WorkerOptions(String label) {
    this.label = label;
  }

  /** For example, {@code AGWP Go worker, defaults}. */
  public String describe(String worker) {
    return "AGWP " + worker + ", " + label;
  }

  /** Returns the further members of each job's JSON object. */
  String jobFields() {
    return this == SINGLE_ATTEMPT ? ",\"max_attempts\":1" : "";
  }
}

package dev.agwp.compat.upgrade;

/** Makes the output of {@code audit verify} comparable across releases. */
final class AuditOutput {
  private AuditOutput() {}

  /** Releases before 1.10.0 word a verification without a checkpoint differently. */
  static String inCurrentWording(String output) {
    return output.replace(" events, against its head alone", " events, verified without a checkpoint");
  }
}

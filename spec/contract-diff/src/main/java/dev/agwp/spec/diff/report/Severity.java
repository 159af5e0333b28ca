package dev.agwp.spec.diff.report;

/** What a change means for who runs the gate. */
public enum Severity {
  /** The run fails. */
  error,
  /** Told as something to look at. */
  warning,
  /** Told. */
  info,
  /** Not told. */
  none
}

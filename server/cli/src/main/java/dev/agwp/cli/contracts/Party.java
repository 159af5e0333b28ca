package dev.agwp.cli.contracts;

import java.util.Locale;

/** The programs that a change can break, if they were built for the previous contract. */
enum Party {
  /** Enqueue payloads. */
  PRODUCERS,
  /** Read payloads and return results. */
  WORKERS,
  /** Read results. */
  READERS,
  /** The change could not be compared, so it may break any program. */
  UNKNOWN;

  /** The name in {@code --json} output. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

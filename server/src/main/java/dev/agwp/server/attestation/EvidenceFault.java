package dev.agwp.server.attestation;

import dev.agwp.attestation.MalformedAttestation;
import java.util.Locale;

/**
 * Why a queue that requires attestations would refuse evidence that another has taken (ADR-0025), in the contract's words. In the order in
 * which such a queue would say so.
 */
public enum EvidenceFault {
  MALFORMED,
  OVER_LIMIT,
  NOT_A_STATEMENT;

  static EvidenceFault of(MalformedAttestation malformed) {
    return switch (malformed.kind()) {
      case MALFORMED -> MALFORMED;
      case OVER_LIMIT -> OVER_LIMIT;
      case NOT_A_STATEMENT -> NOT_A_STATEMENT;
    };
  }

  /** The kind as the contract writes it, for example {@code over_limit}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

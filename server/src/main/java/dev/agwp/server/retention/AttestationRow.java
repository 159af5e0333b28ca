package dev.agwp.server.retention;

import dev.agwp.server.attestation.EncodedBody;

/** An attestation and whose it is. */
public record AttestationRow(String jobId, String mediaType, byte[] body) {
  /** Of a row: one that is damaged fails as its statement. */
  public AttestationRow(String jobId, String mediaType, byte[] bytes, String encoding) {
    this(jobId, mediaType, new EncodedBody(bytes, encoding).decoded());
  }
}

package dev.agwp.server.retention;

import dev.agwp.server.attestation.EncodedBody;

/** An attestation and whose it is. */
public record AttestationRow(String jobId, String mediaType, byte[] bytes, String encoding) {
  byte[] body() {
    return new EncodedBody(bytes, encoding).decoded();
  }
}

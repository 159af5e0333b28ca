package dev.agwp.server.retention;

import dev.agwp.server.attestation.EncodedBody;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An attestation and whose it is. */
public record AttestationRow(String jobId, String mediaType, byte[] body) {
  private static final Logger LOG = LoggerFactory.getLogger(AttestationRow.class);

  /** Of a row. */
  public AttestationRow(String jobId, String mediaType, byte[] bytes, String encoding) {
    this(jobId, mediaType, whatIsLeft(jobId, new EncodedBody(bytes, encoding)));
  }

  /** A damaged one holds up no other: in the archive it fails to verify, as one does that was never compressed. */
  private static byte[] whatIsLeft(String jobId, EncodedBody body) {
    try {
      return body.decoded();
    } catch (IllegalStateException damaged) {
      LOG.warn("the attestation of job {} is archived without decoding: {}", jobId, damaged.getMessage());
      return body.bytes();
    }
  }
}

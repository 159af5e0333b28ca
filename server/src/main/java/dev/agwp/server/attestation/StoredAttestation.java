package dev.agwp.server.attestation;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.PAYLOAD_TOO_LARGE;

import dev.agwp.attestation.Sha256;
import dev.agwp.server.message.Attestation;
import dev.agwp.server.problem.ApiException;

/**
 * The bytes of an attestation as they were received, and their digest.
 *
 * @param encoded the body as it is in the database
 * @param queue that of its job, once the job is no longer kept; null before
 */
public record StoredAttestation(String mediaType, String digest, byte[] body, EncodedBody encoded, String queue) {
  public static final int BYTES_MAX = 1024 * 1024;

  /** Of a row. */
  public StoredAttestation(String mediaType, String digest, byte[] bytes, String encoding, String queue) {
    this(mediaType, digest, new EncodedBody(bytes, encoding).decoded(), new EncodedBody(bytes, encoding), queue);
  }

  /** Null for null. Compressed here, by the thread of the call, so that no transaction waits for it. */
  public static StoredAttestation of(Attestation attestation, boolean compress) {
    if (attestation == null) {
      return null;
    }
    byte[] body = attestation.getBody();
    if (body.length == 0) {
      throw new ApiException(INVALID_ARGUMENT, "attestation.body must not be empty").at("attestation.body");
    }
    if (body.length > BYTES_MAX) {
      throw new ApiException(PAYLOAD_TOO_LARGE, "attestation.body must be at most " + BYTES_MAX + " bytes")
          .at("attestation.body");
    }
    return new StoredAttestation(attestation.getMediaType(), Sha256.of(body), body, EncodedBody.of(body, compress), null);
  }
}

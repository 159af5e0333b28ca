package dev.agwp.server.attestation;

import dev.agwp.server.archive.Zlib;

/**
 * The body of an attestation as its row holds it (ADR-0047).
 *
 * @param encoding null where the bytes are those that came
 */
public record EncodedBody(byte[] bytes, String encoding) {
  private static final String ZLIB = "zlib";

  /** @param compress whether it is compressed where that makes it smaller */
  static EncodedBody of(byte[] body, boolean compress) {
    byte[] smaller = compress ? Zlib.compress(body) : body;
    return smaller.length < body.length ? new EncodedBody(smaller, ZLIB) : new EncodedBody(body, null);
  }

  /** The bytes that came. @throws IllegalStateException when the row is damaged */
  public byte[] decoded() {
    return encoding == null ? bytes : Zlib.expand(bytes, StoredAttestation.BYTES_MAX);
  }
}

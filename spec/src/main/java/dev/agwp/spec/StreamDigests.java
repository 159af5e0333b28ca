package dev.agwp.spec;

import dev.agwp.attestation.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256 of content that may not fit in memory. */
public final class StreamDigests {
  private StreamDigests() {}

  public static MessageDigest newSha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Reads and closes the stream, and returns its digest as {@code sha256:HEX}. */
  public static String of(InputStream content) throws IOException {
    MessageDigest sha256 = newSha256();
    try (content) {
      content.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
    }
    return Sha256.written(sha256.digest());
  }
}

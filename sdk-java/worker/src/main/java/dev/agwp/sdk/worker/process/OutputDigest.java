package dev.agwp.sdk.worker.process;

import dev.agwp.attestation.Sha256;
import dev.agwp.sdk.nullness.NullMarked;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Hashes the output of a command. Thread-safe, because a process that escaped the cleanup can still write while the digest is read. */
@NullMarked
public final class OutputDigest extends OutputStream {
  private final MessageDigest sha256;

  public OutputDigest() {
    try {
      sha256 = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public synchronized void write(int octet) {
    sha256.update((byte) octet);
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) {
    sha256.update(bytes, from, length);
  }

  /** Returns the digest of all output so far as {@code sha256:HEX}. Call it only once. */
  public synchronized String finish() {
    return Sha256.written(sha256.digest());
  }
}

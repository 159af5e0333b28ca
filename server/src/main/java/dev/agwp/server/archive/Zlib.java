package dev.agwp.server.archive;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Compression of what is kept for long (RFC 1950). */
public final class Zlib {
  private Zlib() {}

  public static byte[] compress(byte[] bytes) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(compressed)) {
      out.write(bytes);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return compressed.toByteArray();
  }

  /** @throws IllegalStateException when the bytes are damaged, or stand for more than {@code bytesMax} */
  public static byte[] expand(byte[] compressed, int bytesMax) {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
      byte[] bytes = in.readNBytes(bytesMax);
      if (in.read() >= 0) {
        throw new IOException("more than " + bytesMax + " bytes");
      }
      return bytes;
    } catch (IOException damaged) {
      throw new IllegalStateException("compressed bytes in the database are damaged: " + damaged.getMessage(), damaged);
    }
  }
}

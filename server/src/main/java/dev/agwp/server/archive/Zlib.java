package dev.agwp.server.archive;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Compression of what is kept for long (RFC 1950). */
public final class Zlib {
  private static final int STEP_BYTES = 4_096;

  private final byte[] dictionary;

  /** @param dictionary words that are likely, or none; what was compressed is expanded with the very same only */
  public Zlib(String dictionary) {
    this.dictionary = dictionary.getBytes(StandardCharsets.US_ASCII);
  }

  public byte[] compress(byte[] bytes) {
    Deflater deflater = new Deflater();
    try {
      deflater.setDictionary(dictionary);
      deflater.setInput(bytes);
      deflater.finish();
      ByteArrayOutputStream compressed = new ByteArrayOutputStream();
      byte[] step = new byte[STEP_BYTES];
      while (!deflater.finished()) {
        compressed.write(step, 0, deflater.deflate(step));
      }
      return compressed.toByteArray();
    } finally {
      deflater.end();
    }
  }

  /** @throws IllegalStateException when the bytes are damaged, or stand for more than {@code bytesMax} */
  public byte[] expand(byte[] compressed, int bytesMax) {
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(compressed);
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      byte[] step = new byte[STEP_BYTES];
      while (!inflater.finished()) {
        int more = inflater.inflate(step);
        bytes.write(step, 0, more);
        if (inflater.needsDictionary()) {
          inflater.setDictionary(dictionary);
        } else if (more == 0 && !inflater.finished() || bytes.size() > bytesMax) {
          throw new DataFormatException("the data is truncated, or expands to more than " + bytesMax + " bytes");
        }
      }
      return bytes.toByteArray();
    } catch (DataFormatException | IllegalArgumentException damaged) {
      throw new IllegalStateException("compressed bytes in the database are damaged: " + damaged.getMessage(), damaged);
    } finally {
      inflater.end();
    }
  }
}

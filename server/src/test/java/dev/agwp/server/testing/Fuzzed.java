package dev.agwp.server.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** A reader of what strangers send, as a fuzzer calls it (compat-tests/fuzz/README.md). */
public interface Fuzzed {
  /** Inputs that it takes, of which others are made. */
  List<byte[]> seeds() throws IOException;

  /** True where it takes the input, false where it refuses it in the way that it promises. Whatever is thrown is a fault. */
  boolean takes(byte[] input) throws IOException;

  static List<byte[]> texts(String... seeds) {
    return Stream.of(seeds).map(seed -> seed.getBytes(StandardCharsets.UTF_8)).toList();
  }
}

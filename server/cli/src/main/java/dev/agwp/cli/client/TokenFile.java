package dev.agwp.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file whose token may be rotated while a command runs. */
final class TokenFile {
  private final Path file;
  private volatile String last;

  TokenFile(Path file) throws IOException {
    this.file = file;
    last = read();
  }

  /** Rereads the file. Returns the last token while the file is missing or empty, as it can be during a rotation. */
  String current() {
    try {
      // Opening a pipe again would wait for another writer.
      String token = Files.isRegularFile(file) ? read() : "";
      if (!token.isEmpty()) {
        last = token;
      }
    } catch (IOException beingReplaced) {
      // The next request reads the file again.
    }
    return last;
  }

  private String read() throws IOException {
    return Files.readString(file).replace("\uFEFF", "").strip();
  }
}

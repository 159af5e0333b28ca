package dev.agwp.sdk.worker;

import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** A file whose token may be rotated while a command runs. */
final class TokenFile implements Supplier<String> {
  private final Path file;
  private volatile String last;

  /** @throws IOException with a message for the user, if the file has no token */
  TokenFile(Path file) throws IOException {
    this.file = file;
    last = TextFiles.read(file).strip();
    if (last.isEmpty()) {
      throw new IOException("there is no token in " + file);
    }
  }

  /** Rereads the file. Returns the last token while the file is missing or empty, as it can be during a rotation. */
  @Override
  public String get() {
    try {
      // Opening a pipe again would wait for another writer.
      String token = Files.isRegularFile(file) ? TextFiles.read(file).strip() : "";
      if (!token.isEmpty()) {
        last = token;
      }
    } catch (IOException beingReplaced) {
      // The next request reads the file again.
    }
    return last;
  }
}

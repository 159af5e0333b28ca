package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.sdk.worker.process.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the secrets that a check has requested in its artifacts. A match fails the check, so fewer parts of a secret count than the log masks. */
final class SecretScanner {
  private static final int BLOCK_BYTES = 1 << 20;
  /** A shorter line of a secret, such as "apiVersion: v1", also occurs in harmless files. */
  private static final int MIN_LINE_LENGTH = 20;
  /** Libraries contain the delimiters of PEM, and the endpoints that a credentials file lists. */
  private static final Pattern PUBLIC_PART = Pattern.compile("-----(BEGIN|END) [A-Z0-9 ]+-----|https?://[^@?]*/(auth|token|certs)");

  /** The secret's name for each pattern. Patterns and files are decoded as ISO 8859-1, which maps each byte to one character. */
  private final Map<String, String> namesByPattern = new LinkedHashMap<>();

  /** Searches for the values of this map, whose keys are the names of the secrets. */
  SecretScanner(Map<String, String> secrets) {
    secrets.forEach((name, value) -> parts(value).flatMap(XmlSpellings::of).forEach(part -> namesByPattern.putIfAbsent(bytesOf(part), name)));
  }

  private static Stream<String> parts(String value) {
    Stream<String> longLines = value.lines().map(String::strip).filter(line -> line.length() >= MIN_LINE_LENGTH);
    Stream<String> inner = Stream.concat(longLines, Secrets.embeddedIn(value)).filter(part -> !PUBLIC_PART.matcher(part).matches());
    return value.isBlank() ? Stream.empty() : Stream.concat(Stream.of(value.strip()), inner);
  }

  /** Returns the name of a secret that the artifact's name or content contains. */
  Optional<String> find(String name, Path file) throws IOException {
    if (namesByPattern.isEmpty()) {
      return Optional.empty();
    }
    int overlap = namesByPattern.keySet().stream().mapToInt(String::length).max().orElseThrow();
    Optional<String> found = findIn(bytesOf(name));
    try (InputStream content = Files.newInputStream(file)) {
      String window = "";
      while (found.isEmpty()) {
        byte[] block = content.readNBytes(BLOCK_BYTES);
        if (block.length == 0) {
          break;
        }
        window = window.substring(Math.max(0, window.length() - overlap)) + new String(block, ISO_8859_1);
        found = findIn(window);
      }
    }
    return found;
  }

  /** Returns the name of a secret that a link's name or target contains. */
  Optional<String> findInLink(String name, String target) {
    return findIn(bytesOf(name)).or(() -> findIn(bytesOf(target)));
  }

  private Optional<String> findIn(String bytes) {
    return namesByPattern.entrySet().stream().filter(pattern -> bytes.contains(pattern.getKey())).map(Map.Entry::getValue).findFirst();
  }

  private static String bytesOf(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }
}

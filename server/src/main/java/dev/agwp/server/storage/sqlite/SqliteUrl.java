package dev.agwp.server.storage.sqlite;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** What {@code jdbc:sqlite:…} says. */
public final class SqliteUrl {
  private SqliteUrl() {}

  /** The file that SQLite opens for it. */
  public static Path file(String url) {
    String path = url.strip().substring("jdbc:sqlite:".length()).replaceFirst("\\?.*", "");
    if (!path.startsWith("file:")) {
      return Path.of(path);
    }
    // A URI, as SQLite reads it: with no host but this one, and a plus sign is one.
    return Path.of(URLDecoder.decode(path.replaceFirst("^file:(//(localhost)?)?", "").replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"),
        StandardCharsets.UTF_8));
  }
}

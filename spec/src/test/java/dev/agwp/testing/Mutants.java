package dev.agwp.testing;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Makes bad input of good input, by a few changes of its bytes; the same for the same seed. */
public final class Mutants {
  private static final int CHANGES_MAX = 3;
  private static final int PIECE_BYTES_MAX = 16;
  private static final int BYTE_VALUES = 256;
  private static final Pattern WORD = Pattern.compile("[\\w.-]+");
  private static final Pattern VALUE = Pattern.compile("(?<=[:=\\[]) ?(?:\"[^\"]*\"|[\\w.-]+)");
  /** What readers stumble over. */
  private static final List<String> WORDS = List.of("", "null", "true", "0", "-1", "1.5", "2147483648", "9223372036854775807", "9223372036854775808",
      "1e999999999", "1e9999999999", "[]", "[null]", "{}", "\"\"", "\\u0000", "\\ud800", "%00", "%ff", "%", "*", "..", "/", ";", "\r\n", "\0",
      "\377\377\377\377\377\377\377\377\377\1", "+10000-01-01T00:00:00Z", "0000-01-01T00:00:00Z", "x".repeat(300));

  private final Random random;

  public Mutants(long seed) {
    random = new Random(seed);
  }

  public byte[] of(byte[] good) {
    StringBuilder bytes = new StringBuilder(new String(good, StandardCharsets.ISO_8859_1));
    // Mostly one: with more, little gets past the first check.
    for (int changes = random.nextBoolean() ? 1 : 1 + random.nextInt(CHANGES_MAX); changes > 0; changes--) {
      change(bytes);
    }
    return bytes.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  private void change(StringBuilder bytes) {
    if (bytes.isEmpty()) {
      bytes.append(any(WORDS));
      return;
    }
    int at = random.nextInt(bytes.length());
    int end = Math.min(bytes.length(), at + 1 + random.nextInt(PIECE_BYTES_MAX));
    any(List.<Runnable>of(
        () -> bytes.setCharAt(at, (char) (bytes.charAt(at) ^ 1 << random.nextInt(Byte.SIZE))),
        () -> bytes.setCharAt(at, (char) random.nextInt(BYTE_VALUES)),
        () -> bytes.delete(at, end),
        () -> bytes.insert(random.nextInt(bytes.length()), bytes.substring(at, end)),
        () -> bytes.insert(at, any(WORDS)),
        () -> replace(bytes, WORD),
        () -> replace(bytes, VALUE))).run();
  }

  private void replace(StringBuilder bytes, Pattern kind) {
    List<MatchResult> found = kind.matcher(bytes.toString()).results().toList();
    if (!found.isEmpty()) {
      MatchResult one = any(found);
      bytes.replace(one.start(), one.end(), any(WORDS));
    }
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}

package dev.agwp.sdk.worker.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.spec.text.LocaleCharset;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces secrets and the passwords of URLs with {@code ***}, and copies the result to several streams. Bytes that could be the start of a secret
 * are held back until the next write or {@link #close}, so the result does not depend on how the output is split into writes. Not thread-safe.
 */
@NullMarked
public final class RedactingStream extends OutputStream {
  private static final byte[] MASK = "***".getBytes(UTF_8);
  /** The bounds limit how much output is held back. Quotes and angle brackets end a URL in JSON and XML. */
  private static final Pattern URL_PASSWORD = Pattern.compile("://[^:/\\s\"<>]{0,256}:([^/\\s\"<>]{" + Secrets.LENGTH_MIN + ",4096})@");
  private static final Pattern UNFINISHED_URL = Pattern.compile(":(/(/[^/\\s\"<>]{0,4353}+)?)?\\z");

  private final Supplier<Collection<String>> currentSecrets;
  private final List<OutputStream> sinks;
  private final Set<String> knownSecrets = new HashSet<>();
  /** The bytes of each secret. Like {@link #heldBack}, they are decoded as ISO 8859-1, which maps each byte to one character. */
  private final Set<String> patterns = new HashSet<>();
  private String heldBack = "";
  /** The positions in {@link #heldBack} that are already known to belong to a secret. */
  private BitSet secretBytes = new BitSet();
  private boolean endsWithMask;

  /** The secrets are read before every write. A secret stays masked after the supplier stops returning it. */
  public RedactingStream(Supplier<Collection<String>> currentSecrets, List<OutputStream> sinks) {
    this.currentSecrets = currentSecrets;
    this.sinks = sinks;
    addSecrets();
  }

  /** Returns the text with its secrets masked. */
  public static String mask(String text, Collection<String> secrets) {
    ByteArrayOutputStream masked = new ByteArrayOutputStream();
    try (OutputStream masking = new RedactingStream(() -> secrets, List.of(masked))) {
      masking.write(text.getBytes(UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return masked.toString(UTF_8);
  }

  @Override
  public void write(int octet) throws IOException {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    addSecrets();
    String text = heldBack + new String(bytes, from, length, ISO_8859_1);
    URL_PASSWORD.matcher(text).results().forEach(url -> secretBytes.set(url.start(1), url.end(1)));
    Matcher unfinishedUrl = UNFINISHED_URL.matcher(text);
    int end = unfinishedUrl.find() ? unfinishedUrl.start() : text.length();
    for (String pattern : patterns) {
      for (int at = text.indexOf(pattern); at >= 0; at = text.indexOf(pattern, at + 1)) {
        secretBytes.set(at, at + pattern.length());
      }
      end = Math.min(end, startOfPartialMatch(text, pattern));
    }
    emit(text, end);
  }

  /** Writes the bytes that were held back. The sinks stay open. */
  @Override
  public void close() throws IOException {
    emit(heldBack, heldBack.length());
  }

  private void addSecrets() {
    for (String value : currentSecrets.get()) {
      // Shells drop the line break at the end of a value.
      String secret = value.strip();
      if (!secret.isEmpty() && knownSecrets.add(secret)) {
        patterns.add(new String(secret.getBytes(UTF_8), ISO_8859_1));
        // The secret's own characters are its bytes in ISO 8859-1, which a test report can use.
        patterns.add(secret);
        if (!LocaleCharset.wouldDamage(secret)) {
          patterns.add(new String(secret.getBytes(LocaleCharset.OF_ENVIRONMENT), ISO_8859_1));
        }
      }
    }
  }

  /** Returns the start of the longest suffix of the text that is a proper prefix of the pattern, or the length of the text. */
  private static int startOfPartialMatch(String text, String pattern) {
    int start = Math.max(0, text.length() - pattern.length() + 1);
    while (!text.regionMatches(start, pattern, 0, text.length() - start)) {
      start++;
    }
    return start;
  }

  private void emit(String text, int end) throws IOException {
    byte[] bytes = text.getBytes(ISO_8859_1);
    for (int at = 0; at < end;) {
      boolean isSecret = secretBytes.get(at);
      int change = isSecret ? secretBytes.nextClearBit(at) : secretBytes.nextSetBit(at);
      int runEnd = change < 0 ? end : Math.min(change, end);
      if (!isSecret) {
        copy(bytes, at, runEnd - at);
      } else if (!endsWithMask) {
        copy(MASK, 0, MASK.length);
      }
      endsWithMask = isSecret;
      at = runEnd;
    }
    heldBack = text.substring(end);
    secretBytes = secretBytes.get(end, text.length());
  }

  private void copy(byte[] bytes, int from, int length) throws IOException {
    for (OutputStream sink : sinks) {
      sink.write(bytes, from, length);
    }
  }
}

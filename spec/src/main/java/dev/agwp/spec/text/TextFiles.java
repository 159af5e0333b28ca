package dev.agwp.spec.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads the small files that users supply: tokens, secrets, keys and lists. A file may be a pipe.
 *
 * <p>Every failure to read a file is a {@link FileSystemException} whose message is {@code FILE: REASON}. No message quotes the content.
 */
public final class TextFiles {
  /** Keeps a wrong file from exhausting the heap. */
  private static final int MAX_MEBIBYTES = 16;
  private static final int MAX_BYTES = MAX_MEBIBYTES << 20;
  static final String NOT_UTF_8 = "is not UTF-8 text; save it as UTF-8, not as UTF-16 or in a binary format";

  private TextFiles() {}

  /** Returns the text of a UTF-8 file, without a byte order mark. Line endings are unchanged. */
  public static String read(Path file) throws FileSystemException {
    try {
      return decode(bytes(file));
    } catch (CharacterCodingException malformed) {
      throw failure(file, NOT_UTF_8);
    }
  }

  /** As {@link #read}, for content from another source, such as git or standard input. */
  public static String decode(byte[] content) throws CharacterCodingException {
    return decode(content, true);
  }

  /** As {@link #decode(byte[])}, but also accepts UTF-16 with a byte order mark, as YAML does. */
  static String decodeYaml(byte[] content) throws CharacterCodingException {
    return decode(content, false);
  }

  /** Decodes a file that is only searched, so it may have any encoding. Malformed bytes become U+FFFD. */
  public static String decodeLeniently(byte[] content) {
    return new String(content, StandardCharsets.UTF_8).replaceFirst("\\A\uFEFF", "");
  }

  /** Returns the content of a file, for a parser that decodes it. */
  public static byte[] bytes(Path file) throws FileSystemException {
    return bytes(file, false);
  }

  /** As {@link #bytes(Path)}, but reads standard input if the file is {@code -}. */
  public static byte[] bytesOrStandardInput(Path file) throws FileSystemException {
    return bytes(file, file.toString().equals("-"));
  }

  private static byte[] bytes(Path file, boolean isStandardInput) throws FileSystemException {
    byte[] content;
    try (InputStream in = isStandardInput ? System.in : Files.newInputStream(file)) {
      content = in.readNBytes(MAX_BYTES + 1);
    } catch (NoSuchFileException missing) {
      throw failure(file, "does not exist");
    } catch (AccessDeniedException denied) {
      throw failure(file, "is not readable by the user " + System.getProperty("user.name"));
    } catch (IOException unreadable) {
      throw failure(file, "cannot be read: " + (unreadable instanceof FileSystemException named ? named.getReason() : unreadable.getMessage()));
    }
    if (content.length > MAX_BYTES) {
      throw failure(file, "is larger than " + MAX_MEBIBYTES + " MiB; is it the right file?");
    }
    return content;
  }

  private static String decode(byte[] content, boolean onlyUtf8) throws CharacterCodingException {
    StringWriter text = new StringWriter(content.length);
    // The JDK has no reader that skips a byte order mark.
    try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(content))) {
      reader.transferTo(text);
      String decoded = text.toString();
      // Unmarked UTF-16 is often valid UTF-8, with a NUL beside each character.
      if (decoded.indexOf(0) >= 0 || (onlyUtf8 && !Charset.forName(reader.getEncoding()).equals(StandardCharsets.UTF_8))) {
        throw new CharacterCodingException();
      }
      return decoded;
    } catch (IOException malformed) {
      throw new CharacterCodingException();
    }
  }

  private static FileSystemException failure(Path file, String reason) {
    return new FileSystemException(file.toString(), null, reason);
  }
}

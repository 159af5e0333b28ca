package dev.agwp.spec.text;

import java.io.File;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Detects text that Java damages silently under a locale such as {@code LC_ALL=C}. It reads a non-ASCII argument as U+FFFD, and writes {@code ?} into
 * the environment of a child process. No option of Java changes the charset of arguments.
 */
public final class LocaleCharset {
  private static final Charset OF_ARGUMENTS = Charset.forName(System.getProperty("sun.jnu.encoding"));
  /** The charset in which a child process receives its environment. */
  public static final Charset OF_ENVIRONMENT = Runtime.version().feature() == 17 ? Charset.defaultCharset() : OF_ARGUMENTS;

  private LocaleCharset() {}

  /** Returns whether an argument, a variable or a file name lost characters when Java read it. */
  public static boolean hasDamaged(String text) {
    return text.contains("\uFFFD") && !OF_ARGUMENTS.equals(StandardCharsets.UTF_8);
  }

  /** Returns whether a variable of a child process would lose characters. Windows has a Unicode environment. */
  public static boolean wouldDamage(String value) {
    return File.separatorChar == '/' && !OF_ENVIRONMENT.newEncoder().canEncode(value);
  }
}

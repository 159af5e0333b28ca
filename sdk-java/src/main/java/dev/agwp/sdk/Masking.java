package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.regex.Pattern;

/** Hides credentials in error messages and stack traces. */
@NullMarked
final class Masking {
  // A match attempt ends at the next slash, so the search takes linear time.
  private static final Pattern USER_PASSWORD = Pattern.compile("(://[^\\s/:]*+:)[^\\s/]+@");
  private static final Pattern PASSWORD_PARAMETER = Pattern.compile("(?i)([?&;](?:password|pwd)=)[^\\s&;]+");

  private Masking() {}

  /** Replaces the token, if there is one, and the passwords in URLs with {@code ***}. */
  static String mask(String text, @Nullable String token) {
    String withoutToken = token == null ? text : text.replace(token, "***");
    return PASSWORD_PARAMETER.matcher(USER_PASSWORD.matcher(withoutToken).replaceAll("$1***@")).replaceAll("$1***");
  }
}

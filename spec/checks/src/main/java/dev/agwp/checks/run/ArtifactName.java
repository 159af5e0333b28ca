package dev.agwp.checks.run;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for an artifact's name, which is a path below whatever directory the artifact is written to. */
public final class ArtifactName {
  public static final int MAX_LENGTH = 512;

  private static final Pattern FORBIDDEN_CHARACTER = Pattern.compile("[\\p{Cc}\\p{Cs}\\\\]");
  private static final Pattern DRIVE = Pattern.compile("[A-Za-z]:.*");
  /** Windows ignores dots and spaces at the end of a name. A file in .git could make git run a program. */
  private static final Pattern FORBIDDEN_SEGMENT = Pattern.compile("(?i)(\\.git)?[. ]*");

  private ArtifactName() {}

  /** Returns what is wrong with the name, as a phrase that follows it. */
  public static Optional<String> problem(String name) {
    if (name.length() > MAX_LENGTH) {
      return Optional.of("must have at most " + MAX_LENGTH + " characters");
    }
    if (FORBIDDEN_CHARACTER.matcher(name).find()) {
      return Optional.of("must not contain a backslash or a control character");
    }
    if (DRIVE.matcher(name).matches() || Stream.of(name.split("/", -1)).anyMatch(FORBIDDEN_SEGMENT.asMatchPredicate())) {
      return Optional.of("must be a relative path without empty parts, . or .. or .git");
    }
    return Optional.empty();
  }
}

package dev.agwp.app.configuration;

import dev.agwp.server.storage.sqlite.SqliteUrl;
import dev.agwp.spec.text.InvalidInputException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Expands references to other variables, in the variables that are the default value of their option. Picocli expands such a default value, and
 * installations rely on its exact syntax.
 */
final class VariableExpansion {
  private static final String SQLITE = "jdbc:sqlite:";
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{[^}]+}");
  /** A reference that is not escaped, has no default and is not itself a default. */
  private static final Pattern REQUIRED_REFERENCE = Pattern.compile("(?<!\\$|:-)\\$\\{([\\w.]+)}");

  private VariableExpansion() {}

  /**
   * Returns the value that a variable gives its option, or nothing if the whole value refers to an unset variable.
   *
   * @throws InvalidInputException if a database URL refers to an unset variable, or names an existing file before its expansion
   */
  static Optional<String> expand(OptionSpec option, String name, String value) {
    // The expansion also turns $$ into $, which would corrupt a password in a URL without references.
    boolean hasReferences = REFERENCE.matcher(value).find() || value.startsWith(SQLITE);
    if (!hasReferences || !option.defaultValueString(false).startsWith("${env:" + name)) {
      return Optional.of(value);
    }
    Optional<String> expanded = Optional.ofNullable(option.defaultValue());
    return Setting.key(option).equals("db") ? Optional.of(databaseUrl(name, value, expanded.orElse(""))) : expanded;
  }

  /** Rejects a URL that could start the server on an empty database beside the one with the data. */
  private static String databaseUrl(String name, String literal, String expanded) {
    if (isExistingFile(literal) && !isSameFile(literal, expanded)) {
      throw new InvalidInputException(name + " is expanded, but a database has the unexpanded name " + SqliteUrl.file(literal)
          + ". To use that database, write each $ in " + name + " as $$. Otherwise, move it and its -wal file away");
    }
    // Picocli would insert the word null.
    REQUIRED_REFERENCE.matcher(literal).results().filter(match -> System.getProperty(match.group(1), System.getenv(match.group(1))) == null)
        .findFirst().ifPresent(unset -> {
          throw new InvalidInputException(name + " refers to " + unset.group() + ", which is not set"
              + (isExistingFile(expanded) ? ". To use the existing database, set " + name + " to " + expanded : ""));
        });
    return expanded;
  }

  private static boolean isSameFile(String existingUrl, String otherUrl) {
    return isExistingFile(otherUrl) && SqliteUrl.file(existingUrl).equals(SqliteUrl.file(otherUrl));
  }

  private static boolean isExistingFile(String url) {
    try {
      return url.startsWith(SQLITE) && Files.isRegularFile(SqliteUrl.file(url));
    } catch (InvalidPathException noSuchFile) {
      return false;
    }
  }
}

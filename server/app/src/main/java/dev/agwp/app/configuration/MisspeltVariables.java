package dev.agwp.app.configuration;

import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.Suggestions;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;

/** Rejects variables that resemble a setting but set nothing. Other unknown variables are accepted, because clients and scripts share the prefix. */
final class MisspeltVariables {
  private static final String PREFIX = "AGWP_";
  /** The variables of ag-worker's commands and of the SDKs' tests that resemble a setting. */
  private static final Pattern OF_OTHER_PROGRAMS = Pattern.compile("AGWP_(JOB_(?!LOG).*|TEST_.*|TLS_CA|TLS_SERVER)");
  /** Kubernetes sets these for a Service named agwp or agwp-NAME. */
  private static final Pattern OF_KUBERNETES = Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT|PORT_\\d+_(TCP|UDP|SCTP))(_.+)?");
  private static final Pattern DATABASE_SYNONYM = Pattern.compile("^(DB|DATABASE|POSTGRESQL|POSTGRES|PG(?=_)|SQLITE|JDBC|DSN)_?");
  /** In a shorter name, two edits make another word, such as HOME for HOST. */
  private static final int MIN_LENGTH_FOR_TWO_EDITS = 6;

  private MisspeltVariables() {}

  /**
   * Checks every variable of the environment.
   *
   * @param settings supplies all options that have a variable; it is slow, so it is called only if there is a variable to check
   * @param isRelevant whether the command depends on the variable of an option
   * @throws InvalidInputException if a variable resembles that of a relevant option
   */
  static void reject(Map<String, String> environment, Supplier<List<OptionSpec>> settings, Predicate<OptionSpec> isRelevant) {
    List<String> names = environment.entrySet().stream()
        .filter(variable -> variable.getKey().toUpperCase(Locale.ROOT).startsWith(PREFIX) && !EnvironmentSettings.isServiceLink(variable.getValue()))
        .map(Map.Entry::getKey).filter(name -> !hasOtherUse(name, environment)).sorted().toList();
    List<OptionSpec> options = names.isEmpty() ? List.of() : settings.get();
    for (String name : names) {
      if (options.stream().noneMatch(option -> sets(name, option))) {
        intended(name, options).filter(isRelevant).ifPresent(option -> {
          throw new InvalidInputException(name + " is not a setting; did you mean " + EnvironmentSettings.name(option)
              + "? If the variable has another purpose, unset it or rename it without the prefix " + PREFIX);
        });
      }
    }
  }

  private static boolean hasOtherUse(String name, Map<String, String> environment) {
    Pattern reference = Pattern.compile("\\$\\{(env:)?" + Pattern.quote(name) + "[:}]");
    return OF_OTHER_PROGRAMS.matcher(name).matches() || OF_KUBERNETES.matcher(name).matches()
        || environment.entrySet().stream().anyMatch(other -> other.getKey().startsWith(PREFIX) && reference.matcher(other.getValue()).find());
  }

  private static boolean sets(String name, OptionSpec option) {
    return name.equals(EnvironmentSettings.name(option)) || (Setting.isSecret(option) && name.equals(EnvironmentSettings.name(option) + "_FILE"));
  }

  /** Returns the option whose variable differs by a typing error, or else the one with the most leading words in common. */
  private static Optional<OptionSpec> intended(String variable, List<OptionSpec> options) {
    String name = DATABASE_SYNONYM.matcher(variable.substring(PREFIX.length()).toUpperCase(Locale.ROOT)).replaceFirst("DB_");
    Comparator<OptionSpec> byDistance = Comparator.comparingInt(option -> Suggestions.editDistance(name, withoutPrefix(option)));
    Comparator<OptionSpec> byWords = Comparator.<OptionSpec>comparingInt(option -> -commonWords(name, withoutPrefix(option)))
        .thenComparing(option -> !name.startsWith(withoutPrefix(option)));
    // The NO of AGWP_NO_ARCHIVE names no topic.
    return options.stream().filter(option -> isTypo(name, withoutPrefix(option))).min(byDistance)
        .or(() -> options.stream().filter(option -> commonWords(name, withoutPrefix(option)) > (name.startsWith("NO_") ? 1 : 0))
            .min(byWords.thenComparing(byDistance)));
  }

  private static boolean isTypo(String name, String setting) {
    boolean hasSameLetters = Arrays.equals(name.chars().sorted().toArray(), setting.chars().sorted().toArray());
    return hasSameLetters || Suggestions.editDistance(name, setting) <= (setting.length() < MIN_LENGTH_FOR_TWO_EDITS ? 1 : 2);
  }

  private static int commonWords(String name, String setting) {
    String[] words = name.split("_", -1);
    int firstDifference = Arrays.mismatch(words, setting.split("_", -1));
    return firstDifference < 0 ? words.length : firstDifference;
  }

  private static String withoutPrefix(OptionSpec option) {
    return EnvironmentSettings.name(option).substring(PREFIX.length());
  }
}

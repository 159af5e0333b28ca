package dev.agwp.app.configuration;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The value of an option, from an environment variable or a configuration file.
 *
 * @param values one value, or the items of a list, as on the command line
 * @param source the variable's name, or {@code FILE:LINE}
 */
public record Setting(OptionSpec option, List<String> values, String source) {
  private static final Set<String> SECRETS = Set.of("db", "otlp-headers");
  private static final Set<String> NOT_SETTINGS = Set.of("help", "version", "config", "print-config");

  /** Returns the options that a variable or a file can set, in the order of their declaration. */
  static List<OptionSpec> options(CommandSpec command) {
    return command.options().stream().filter(option -> !NOT_SETTINGS.contains(key(option))).toList();
  }

  /** Returns the option's name without its leading dashes. */
  public static String key(OptionSpec option) {
    return option.longestName().substring(2);
  }

  /** Whether the value can contain a credential, so that it can be read from a file of its own. */
  static boolean isSecret(OptionSpec option) {
    return SECRETS.contains(key(option));
  }

  /** Whether the option belongs to a JWT issuer, the only repeatable group of options. */
  static boolean isOfIssuer(OptionSpec option) {
    return option.group() != null;
  }

  /** Also true for what remains of a template such as "$A,$B" if its values are unset. */
  static boolean isEmpty(String value) {
    return value.matches("[\\s,]*");
  }

  boolean isFromVariable() {
    return source.matches("AGWP_[A-Z_]+");
  }

  List<String> arguments() {
    return values.stream().map(value -> option.longestName() + "=" + canonical(value)).toList();
  }

  /** Converts the spellings that are usual in variables and YAML files to those of the command line. */
  private String canonical(String value) {
    Class<?> type = option.auxiliaryTypes()[0];
    String word = value.strip().toLowerCase(Locale.ROOT);
    if (type == boolean.class) {
      return switch (word) {
        case "1", "true", "yes", "on" -> "true";
        case "0", "false", "no", "off" -> "false";
        default -> value;
      };
    }
    // A retention of 6M may mean months, and must not delete jobs after six minutes.
    return type.isEnum() || (type == Duration.class && !value.contains("M")) ? word : value;
  }
}

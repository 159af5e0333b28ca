package dev.agwp.app.configuration;

import dev.agwp.spec.text.InvalidInputException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;

/** The {@code AGWP_*} variables that set options. {@link MisspeltVariables} checks the other ones. */
final class EnvironmentSettings {
  /** Kubernetes sets AGWP_PORT to such a value for a Service named agwp, and AGWP_HEALTH_PORT for one named agwp-health. */
  private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://.*");

  private final Map<String, String> environment;

  EnvironmentSettings(Map<String, String> environment) {
    this.environment = environment;
  }

  /** Returns the name of the variable that sets an option. */
  static String name(OptionSpec option) {
    return "AGWP_" + Setting.key(option).toUpperCase(Locale.ROOT).replace('-', '_');
  }

  static boolean isServiceLink(String value) {
    return SERVICE_LINK.matcher(value).matches();
  }

  /** @throws InvalidInputException if the variable is empty, or refers to a secret file or another variable that cannot be used */
  Optional<Setting> find(OptionSpec option) {
    String name = name(option);
    String ofFile = name + "_FILE";
    return value(name).flatMap(text -> VariableExpansion.expand(option, name, text))
        .map(text -> new Setting(option, option.isMultiValue() ? lines(text) : List.of(text), name))
        .or(() -> Setting.isSecret(option) ? value(ofFile).map(path -> SecretFile.read(option, path, ofFile)) : Optional.empty());
  }

  private Optional<String> value(String name) {
    String value = environment.get(name);
    if (value != null && Setting.isEmpty(value)) {
      throw new InvalidInputException(name + " is empty; set a value, or unset the variable to use the default");
    }
    return Optional.ofNullable(value).filter(text -> !isServiceLink(text));
  }

  private static List<String> lines(String value) {
    return value.lines().filter(line -> !line.isBlank()).toList();
  }
}

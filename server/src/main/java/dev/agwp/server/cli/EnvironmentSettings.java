package dev.agwp.server.cli;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;

/** The {@code AGWP_*} variables that set options. Other variables are ignored, because clients and scripts share the prefix. */
final class EnvironmentSettings {
  /** Kubernetes sets AGWP_PORT to such a value for a Service named agwp, and AGWP_HEALTH_PORT for one named agwp-health. */
  private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://.*");

  private final Map<String, String> environment;
  private final Consumer<String> warnings;

  EnvironmentSettings(Map<String, String> environment, Consumer<String> warnings) {
    this.environment = environment;
    this.warnings = warnings;
  }

  /**
   * @throws InvalidInputException if a variable that restricts access is empty, or a variable refers to a secret file or another variable that
   *     cannot be used
   */
  Optional<Setting> find(OptionSpec option) {
    String name = "AGWP_" + Setting.key(option).toUpperCase(Locale.ROOT).replace('-', '_');
    String value = environment.get(name);
    if (value != null && Setting.restrictsAccess(option) && Setting.isEmpty(value)) {
      throw new InvalidInputException(name + " is empty. It restricts access, so it must have a value; unset the variable to use the default");
    }
    String ofFile = name + "_FILE";
    return value(name).flatMap(text -> VariableExpansion.expand(option, name, text))
        .map(text -> new Setting(option, option.isMultiValue() ? lines(text) : List.of(text), name))
        .or(() -> Setting.isSecret(option) ? value(ofFile).map(path -> SecretFile.read(option, path, ofFile)) : Optional.empty());
  }

  private Optional<String> value(String name) {
    String value = environment.get(name);
    if (value != null && value.isBlank()) {
      warnings.accept(name + " is empty and is ignored");
      return Optional.empty();
    }
    return Optional.ofNullable(value).filter(text -> !SERVICE_LINK.matcher(text).matches());
  }

  private static List<String> lines(String value) {
    return value.lines().filter(line -> !line.isBlank()).toList();
  }
}

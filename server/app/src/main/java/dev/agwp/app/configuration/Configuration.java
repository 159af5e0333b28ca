package dev.agwp.app.configuration;

import dev.agwp.app.serve.ServeCommand;
import dev.agwp.spec.text.InvalidInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Adds an argument for each option that the command line omits and that a variable or the configuration file sets, so that picocli converts and
 * validates all three alike. A default value provider would not do: it cannot fill repeatable groups, and it expands variables in a password.
 */
public final class Configuration implements IParameterPreprocessor {
  private static final String CONFIG = "--config";
  private static final String DB = "--db";
  /** Silently dropping one of these would admit more tokens than the operator intends. */
  private static final Set<String> RESTRICTIONS = Set.of("--jwt-principals", "--jwt-require-claim", "--jwt-queues-claim");

  private final Supplier<CommandSpec> serve;
  private List<Setting> applied = List.of();
  private boolean isFileFromVariable;

  private Configuration(Supplier<CommandSpec> serve) {
    this.serve = serve;
  }

  /**
   * Adds {@code --config} to this command and its subcommands, where they have {@code --db}. Commands other than serve use only that setting.
   *
   * @param serve supplies the options of serve, which are the valid keys of a file
   */
  public static void addTo(CommandLine command, Supplier<CommandSpec> serve) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.findOption(DB) != null) {
      spec.addOption(OptionSpec.builder(CONFIG).paramLabel("FILE").type(Path.class)
          .description((isServe(spec) ? "Read options from this YAML file, whose keys are the option names without the leading dashes."
              : "Use the database of this configuration file of serve, unless --db or AGWP_DB is set.")
              + " Default: the environment variable AGWP_CONFIG, or else none.")
          .build());
      spec.preprocessor(new Configuration(serve));
    }
    command.getSubcommands().values().forEach(below -> addTo(below, serve));
  }

  /** Returns the error with a line for each option in its message that a variable or the file has set, and with the other possible causes. */
  public static ParameterException withSources(ParameterException error) {
    String message = String.valueOf(error.getMessage());
    CommandSpec command = error.getCommandLine().getCommandSpec();
    Stream<String> sources = applied(command).stream()
        .filter(setting -> Pattern.compile(setting.option().longestName() + "(?![\\w-])").matcher(message).find())
        .map(setting -> setting.source() + " sets " + setting.option().longestName());
    Stream<String> others = isServe(command) ? variablesInEffect(command).stream() : Stream.empty();
    String lines = Stream.concat(sources, others).map(line -> System.lineSeparator() + line + ".").collect(Collectors.joining());
    return new ParameterException(error.getCommandLine(), message + lines, error);
  }

  /** Names the variables that configure the command, if any. A failure can result from a combination of options that its message does not name. */
  public static Optional<String> variablesInEffect(CommandSpec command) {
    boolean hasFile = command.preprocessor() instanceof Configuration configuration && configuration.isFileFromVariable;
    List<String> names = Stream.concat(hasFile ? Stream.of("AGWP_CONFIG") : Stream.empty(),
        applied(command).stream().filter(Setting::isFromVariable).map(Setting::source)).sorted().toList();
    return names.isEmpty() ? Optional.empty() : Optional.of("Variables in effect: " + String.join(", ", names));
  }

  /** Returns the settings that the command received from variables and the file. */
  public static List<Setting> applied(CommandSpec command) {
    return command.preprocessor() instanceof Configuration configuration ? configuration.applied : List.of();
  }

  @Override
  public boolean preprocess(Stack<String> remaining, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
    List<String> arguments = new ArrayList<>(remaining);
    Collections.reverse(arguments);
    if (command.options().stream().anyMatch(option -> (option.usageHelp() || option.versionHelp()) && isSpecified(option, arguments))) {
      return false;
    }
    try {
      applied = settings(command, arguments);
      rejectMisspeltVariables(command, arguments);
    } catch (InvalidInputException invalid) {
      throw new ParameterException(command.commandLine(), invalid.getMessage(), invalid);
    }
    List<String> added = new ArrayList<>(applied.stream().flatMap(setting -> setting.arguments().stream()).toList());
    // The top of the stack is its last element.
    Collections.reverse(added);
    remaining.addAll(added);
    return false;
  }

  private List<Setting> settings(CommandSpec command, List<String> arguments) {
    EnvironmentSettings variables = new EnvironmentSettings(System.getenv());
    Optional<String> path = path(arguments).or(() -> variables.find(command.findOption(CONFIG)).map(setting -> setting.values().get(0)));
    isFileFromVariable = path.isPresent() && path(arguments).isEmpty();
    Optional<ConfigurationFile> file = path.map(present -> read(command, present));
    List<OptionSpec> options = isServe(command) ? Setting.options(command) : List.of(command.findOption(DB));
    List<Setting> settings = new ArrayList<>();
    options.stream().filter(option -> !Setting.isOfIssuer(option) && !isSpecified(option, arguments))
        .forEach(option -> variables.find(option).or(() -> file.flatMap(present -> present.find(option))).ifPresent(settings::add));
    if (isServe(command)) {
      settings.addAll(issuers(options.stream().filter(Setting::isOfIssuer).toList(), arguments, variables, file));
    }
    return settings;
  }

  private void rejectMisspeltVariables(CommandSpec command, List<String> arguments) {
    // Next to a URL on the command line or in a variable, AGWP_DB_PASSWORD and the like are the parts from which a script built the URL.
    boolean hasUrl = isSpecified(command.findOption(DB), arguments)
        || applied.stream().anyMatch(setting -> setting.option().longestName().equals(DB) && setting.isFromVariable());
    List<OptionSpec> read = isServe(command) ? command.options() : List.of(command.findOption(DB), command.findOption(CONFIG));
    MisspeltVariables.reject(System.getenv(),
        () -> Stream.concat(Setting.options(serveSpec(command)).stream(), Stream.of(command.findOption(CONFIG))).toList(),
        option -> !(hasUrl && option.longestName().equals(DB)) && read.stream().anyMatch(own -> own.longestName().equals(option.longestName())));
  }

  private CommandSpec serveSpec(CommandSpec command) {
    return isServe(command) ? command : serve.get();
  }

  private ConfigurationFile read(CommandSpec command, String path) {
    try {
      return new ConfigurationFile(Path.of(path), Setting.options(serveSpec(command)));
    } catch (InvalidInputException invalid) {
      throw isFileFromVariable ? new InvalidInputException(invalid.getMessage() + " (--config is set by AGWP_CONFIG)") : invalid;
    }
  }

  /** All issuers come from one source, because merging could grant one issuer the scopes of another. */
  private static List<Setting> issuers(List<OptionSpec> options, List<String> arguments, EnvironmentSettings variables,
      Optional<ConfigurationFile> file) {
    List<OptionSpec> specified = options.stream().filter(option -> isSpecified(option, arguments)).toList();
    List<Setting> fromVariables =
        options.stream().filter(option -> !specified.contains(option)).flatMap(option -> variables.find(option).stream()).toList();
    List<Setting> fromFile = file.map(ConfigurationFile::issuers).orElse(List.of());
    List<Setting> used = !specified.isEmpty() ? List.of() : fromVariables.isEmpty() ? fromFile : fromVariables;
    Stream.concat(fromVariables.stream(), fromFile.stream()).filter(setting -> RESTRICTIONS.contains(setting.option().longestName()))
        .filter(setting -> !specified.contains(setting.option()) && used.stream().noneMatch(each -> each.option().equals(setting.option())))
        .findFirst().ifPresent(lost -> {
          throw new InvalidInputException(lost.source() + " sets " + lost.option().longestName() + ", which would not apply, because "
              + (specified.isEmpty() ? "variables define" : "the command line defines") + " the issuers. Set all jwt options in one place.");
        });
    return used;
  }

  private static Optional<String> path(List<String> arguments) {
    int index = arguments.indexOf(CONFIG);
    return index >= 0 ? arguments.stream().skip(index + 1L).findFirst()
        : arguments.stream().filter(each -> each.startsWith(CONFIG + "=")).findFirst().map(each -> each.substring(CONFIG.length() + 1));
  }

  /** Picocli accepts no option name as the value of another option, so a matching argument is the option. */
  private static boolean isSpecified(OptionSpec option, List<String> arguments) {
    return arguments.stream().anyMatch(each -> List.of(option.names()).contains(each.split("=", 2)[0]));
  }

  private static boolean isServe(CommandSpec command) {
    return command.userObject() instanceof ServeCommand;
  }
}

package dev.agwp.app.configuration;

import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.server.caller.Scope;
import jakarta.annotation.Nullable;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult.GroupMatch;

/** Prints the effective options of serve as a configuration file, with secrets masked and each value's source in a comment. */
public final class ConfigurationPrinter {
  private static final String MASK = "***";
  private static final String HOST = "(?:[\\w.-]*|\\[[\\w:.]+])(?::\\d+)?";
  private static final Pattern URL = Pattern.compile(
      "(?<scheme>[a-z:]+://)(?:(?<user>[^:@/?]*)(?<password>:[^/?]*)?@)?(?<place>" + HOST + "(?:," + HOST + ")*(?:/[^?@=]*)?)(?:\\?(?<query>.*))?");
  /** The values of all other URL parameters are masked. So is a value that contains "=", because a mistyped separator can put a password there. */
  private static final Set<String> PUBLIC_PARAMETERS = Set.of("user", "currentSchema", "ssl", "sslmode", "sslrootcert", "targetServerType");

  private final CommandSpec serve;
  private final PrintWriter out;
  private final Yaml yaml;

  public ConfigurationPrinter(CommandSpec serve) {
    this.serve = serve;
    out = serve.commandLine().getOut();
    DumperOptions oneLine = new DumperOptions();
    oneLine.setDefaultFlowStyle(DumperOptions.FlowStyle.FLOW);
    oneLine.setSplitLines(false);
    yaml = new Yaml(oneLine);
  }

  public void print() {
    for (OptionSpec option : Setting.options(serve)) {
      if (!Setting.isOfIssuer(option)) {
        line(option, option.getValue()).ifPresent(line -> out.println(line + "  # " + source(option)));
      }
    }
    List<GroupMatch> issuers = serve.argGroups().stream().flatMap(group -> serve.commandLine().getParseResult().findMatches(group).stream())
        .flatMap(container -> container.matches().stream()).toList();
    if (!issuers.isEmpty()) {
      out.println(ConfigurationFile.ISSUERS + ":  # " + source(serve.findOption("--jwt-issuer")));
      issuers.forEach(this::printIssuer);
    }
  }

  private void printIssuer(GroupMatch issuer) {
    out.println(Setting.options(serve).stream().filter(Setting::isOfIssuer).flatMap(option -> {
      List<Object> values = issuer.matchedValues(option);
      return line(option, values.isEmpty() ? option.initialValue() : option.isMultiValue() ? values : values.get(0)).stream();
    }).collect(Collectors.joining(System.lineSeparator() + "    ", "  - ", "")));
  }

  private String source(OptionSpec option) {
    return Configuration.applied(serve).stream().filter(setting -> setting.option().equals(option)).map(Setting::source).findFirst()
        .orElse(serve.commandLine().getParseResult().hasMatchedOption(option) ? "command line" : "default");
  }

  /** Returns nothing for an option without a value. */
  private Optional<String> line(OptionSpec option, @Nullable Object value) {
    List<Object> items = flatten(value).filter(item -> !"".equals(item)).map(item -> scalar(option, item)).toList();
    return items.isEmpty() ? Optional.empty()
        : Optional.of(Setting.key(option) + ": " + yaml.dump(option.isMultiValue() ? items : items.get(0)).strip());
  }

  private static Stream<?> flatten(@Nullable Object value) {
    return value instanceof Collection<?> items ? items.stream().flatMap(ConfigurationPrinter::flatten) : Stream.ofNullable(value);
  }

  private static Object scalar(OptionSpec option, Object value) {
    if (value instanceof Number || value instanceof Boolean) {
      return value;
    }
    if (value instanceof Duration duration) {
      return DurationOption.format(duration);
    }
    return value instanceof Scope scope ? scope.word() : masked(option, value.toString());
  }

  private static String masked(OptionSpec option, String value) {
    Matcher url = URL.matcher(value);
    if (!url.matches()) {
      return Setting.isSecret(option) && !value.matches("jdbc:sqlite:[^?]*") ? MASK : value;
    }
    String user = url.group("user") == null ? "" : url.group("user") + (url.group("password") == null ? "" : ":" + MASK) + "@";
    String query = url.group("query") == null ? ""
        : Stream.of(url.group("query").split("&", -1)).map(ConfigurationPrinter::maskedParameter).collect(Collectors.joining("&", "?", ""));
    return url.group("scheme") + user + url.group("place") + query;
  }

  private static String maskedParameter(String parameter) {
    String[] nameAndValue = parameter.split("=", 2);
    if (nameAndValue.length == 1) {
      return MASK;
    }
    return PUBLIC_PARAMETERS.contains(nameAndValue[0]) && !nameAndValue[1].contains("=") ? parameter : nameAndValue[0] + "=" + MASK;
  }
}

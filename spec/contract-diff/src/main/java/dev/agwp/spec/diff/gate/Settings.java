package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Trees;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The file contract-diff.yaml (or .yml) of the folder in which the command runs. It says what the command line would, which goes before it. */
final class Settings implements IDefaultValueProvider {
  static final String FILE = "contract-diff.yaml";
  private static final String ALTERNATIVE_FILE = "contract-diff.yml";
  private static final String LINT = "lint";
  private static final Set<String> NO_SETTINGS = Set.of("help", "version", "accept-all", "justification", "expires");

  private final JsonNode settings;

  private Settings(JsonNode settings) {
    this.settings = settings;
  }

  /** @throws IllegalArgumentException when there is a file that cannot be read, or says what no option of the command does */
  static Settings of(Path folder, CommandSpec command) {
    String file = !exists(folder, FILE) && exists(folder, ALTERNATIVE_FILE) ? ALTERNATIVE_FILE : FILE;
    ObjectNode all = read(folder, file);
    ObjectNode settings = command.userObject() instanceof LintCommand ? options(all.path(LINT), file) : all.without(LINT);
    List<String> known = Stream.concat(command.positionalParameters().stream(), command.options().stream())
        .map(Settings::name).filter(name -> !NO_SETTINGS.contains(name)).toList();
    if (command.userObject() instanceof ChangelogCommand) {
      // It shares what the file says of the scope; the rest is for the comparison, which checks it.
      settings.retain(known);
    }
    settings.fieldNames().forEachRemaining(name -> {
      if (!known.contains(name)) {
        throw new IllegalArgumentException(file + ": " + name + " is not one of " + String.join(", ", known));
      }
    });
    return new Settings(settings);
  }

  private static ObjectNode read(Path folder, String file) {
    if (Files.notExists(folder.toAbsolutePath())) {
      throw new IllegalArgumentException("Java cannot find the working directory; if its name has non-ASCII characters, set LC_ALL=C.UTF-8");
    }
    if (!exists(folder, file)) {
      return JsonNodeFactory.instance.objectNode();
    }
    return options(new Origin(folder, file).parse(InputStream.nullInputStream(), Trees::parseYaml), file);
  }

  /** A link that leads nowhere is not to switch the settings off. */
  private static boolean exists(Path folder, String file) {
    return Files.exists(folder.resolve(file), LinkOption.NOFOLLOW_LINKS);
  }

  private static ObjectNode options(JsonNode written, String file) {
    if (!written.isObject() && !isUnset(written)) {
      throw new IllegalArgumentException(file + ": expected a mapping of option names to values, such as breaks: [old-clients]");
    }
    return written instanceof ObjectNode options ? options : JsonNodeFactory.instance.objectNode();
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName().substring("--".length()) : argument.paramLabel().toLowerCase(Locale.ROOT);
  }

  @Override
  public String defaultValue(ArgSpec argument) {
    JsonNode value = settings.path(name(argument));
    if (value.isObject() && value.isEmpty()) {
      return null;
    }
    if (value.isObject()) {
      return value.properties().stream().map(member -> member.getKey() + "=" + member.getValue().asText()).collect(Collectors.joining(","));
    }
    if (value.isArray()) {
      return StreamSupport.stream(value.spliterator(), false).map(JsonNode::asText).collect(Collectors.joining(","));
    }
    return isUnset(value) ? null : value.asText();
  }

  /** A key without a value is read as an empty text. */
  private static boolean isUnset(JsonNode value) {
    return !value.isContainerNode() && value.asText("").isEmpty();
  }
}

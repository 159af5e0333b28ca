package dev.agwp.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders picocli's model as Markdown, and compares it with the generated regions of the manual. */
public final class CommandReference {
  private static final String UPDATE = "mvn -q -pl server/app -am test -Dtest='*CommandReferenceTest' -DupdateDocs";
  private static final Pattern CODE = Pattern.compile("(?<![\\w-])--[a-z][a-z-]*|(https?://|jdbc:)\\S*\\w|\\{.*}|\"[^\"]*\"|\\w*\\*(\\.\\w+)*"
      + "|\\w+_[\\w<>]+");

  private CommandReference() {}

  /** Fails unless the region of a page in server/docs has this content. With {@code -DupdateDocs}, writes the content first. */
  public static void assertUpToDate(String page, String region, String markdown) throws IOException {
    Path file = Checkout.path("server/docs", page);
    String begin = "<!-- begin generated: " + region + " -->\n\n";
    String end = "<!-- end generated: " + region + " -->";
    String text = Files.readString(file);
    assertThat(text).containsSubsequence(begin, end);
    String expected = text.substring(0, text.indexOf(begin)) + begin + markdown + text.substring(text.indexOf(end));
    if (Boolean.getBoolean("updateDocs")) {
      Files.writeString(file, expected);
    }
    assertThat(file).as("server/docs/%s is out of date. Update it with: %s", page, UPDATE).hasContent(expected);
  }

  /** The section of one command. Options that are among {@code common} are only named. */
  public static String section(CommandSpec command, List<OptionSpec> common) {
    List<String> commonRows = common.stream().map(CommandReference::row).toList();
    List<OptionSpec> shared = options(command).filter(option -> commonRows.contains(row(option))).toList();
    List<ArgSpec> own = Stream.<ArgSpec>concat(command.positionalParameters().stream(), options(command).filter(option -> !shared.contains(option)))
        .toList();
    String sharedNames = shared.stream().map(option -> "`" + option.longestName() + "`").collect(Collectors.joining(", "));
    return (command.parent() == null ? "## " : "### ") + command.qualifiedName() + "\n\n"
        + paragraphs(command.usageMessage().description())
        + (own.isEmpty() ? "" : table(own))
        + (shared.isEmpty() ? "" : "[Common options](#common-options): " + sharedNames + ".\n\n")
        + paragraphs(command.usageMessage().footer());
  }

  /** All options except {@code --help} and {@code --version}. */
  public static Stream<OptionSpec> options(CommandSpec command) {
    return command.options().stream().filter(option -> !option.usageHelp() && !option.versionHelp());
  }

  public static String table(List<? extends ArgSpec> arguments) {
    return arguments.stream().map(CommandReference::row).collect(Collectors.joining("", "| Argument | Description |\n| --- | --- |\n", "\n"));
  }

  public static String row(ArgSpec argument) {
    String value = argument.paramLabel() + (argument.splitRegex().isEmpty() ? "" : ",...") + (argument.arity().max() > 1 ? "..." : "");
    String syntax = argument instanceof OptionSpec option ? String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + value : "") : value;
    String required = argument.required() && argument.group() == null ? "Required. " : "";
    return Stream.of("`" + syntax + "`", required + prose(String.join(" ", argument.description()))).map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  /** Lines that are indented or aligned with spaces become code blocks. */
  public static String paragraphs(String[] lines) {
    return Stream.of(lines).filter(line -> !line.isEmpty()).map(line -> (line.contains("  ") ? "    " + line.strip() : prose(line)) + "\n\n")
        .collect(Collectors.joining());
  }

  private static String prose(String text) {
    return CODE.matcher(text).replaceAll("`$0`");
  }
}

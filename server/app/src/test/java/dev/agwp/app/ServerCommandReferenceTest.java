package dev.agwp.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.serve.ServeHelp;
import dev.agwp.cli.Agwp;
import dev.agwp.testing.CommandReference;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

final class ServerCommandReferenceTest {
  private static final int MIN_USES_OF_COMMON_OPTION = 4;

  private final CommandLine server = Main.commandLine();
  private final CommandSpec serve = server.getSubcommands().get("serve").getCommandSpec();

  @Test
  void serve_help_lists_each_option_once_under_a_heading() {
    String help = AgwpCommand.here("serve", "--help").out();

    assertThat(help).containsSubsequence("\nNetwork:", "--port=", "\nJWT issuers:", "--jwt-jwks=", "\nShutdown:", "--drain=", "\nHelp:");
    assertThat(serve.options()).allSatisfy(
        option -> assertThat(help.lines()).filteredOn(line -> line.matches("( {6}|  -., )" + option.longestName() + "([= ].*)?")).hasSize(1));
    assertThat(ServeHelp.optionsByHeading(serve).get(ServeHelp.UNGROUPED)).as("add new options to a group in ServeHelp")
        .extracting(OptionSpec::longestName).containsExactlyInAnyOrder("--help", "--version");
  }

  @Test
  void configuration_page_is_up_to_date() throws IOException {
    Map<String, List<OptionSpec>> groups = ServeHelp.optionsByHeading(serve);
    groups.remove(ServeHelp.UNGROUPED);
    StringBuilder page = new StringBuilder(CommandReference.paragraphs(serve.usageMessage().footer()));
    groups.forEach((heading, options) -> page.append("## ").append(heading).append("\n\n").append(CommandReference.table(options)));

    CommandReference.assertUpToDate("configuration.md", "serve", page.toString());
  }

  @Test
  void command_reference_is_up_to_date() throws IOException {
    List<CommandSpec> client = withSubcommands(new CommandLine(Agwp.class)).toList();
    Stream<CommandSpec> serverOnly = withSubcommands(server).filter(command -> !command.equals(serve))
        .filter(command -> client.stream().noneMatch(other -> other.userObject().getClass().equals(command.userObject().getClass())));
    List<CommandSpec> commands = Stream.concat(client.stream(), serverOnly).toList();
    List<OptionSpec> common = commands.stream().flatMap(CommandReference::options)
        .collect(Collectors.groupingBy(CommandReference::row, LinkedHashMap::new, Collectors.toList())).values().stream()
        .filter(uses -> uses.size() >= MIN_USES_OF_COMMON_OPTION).map(uses -> uses.get(0)).toList();
    OptionSpec direct = server.getSubcommands().get("queues").getCommandSpec().findOption("--db");

    CommandReference.assertUpToDate("command-reference.md", "direct access", CommandReference.table(List.of(direct)));
    CommandReference.assertUpToDate("command-reference.md", "agwp and agwp-server",
        CommandReference.table(common) + commands.stream().map(command -> CommandReference.section(command, common)).collect(Collectors.joining()));
  }

  private static Stream<CommandSpec> withSubcommands(CommandLine command) {
    return Stream.concat(Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().flatMap(ServerCommandReferenceTest::withSubcommands));
  }
}

package dev.agwp.cli.gate;

import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.Queries.ListGatesQuery;
import dev.agwp.sdk.model.Gate;
import dev.agwp.spec.text.DisplayText;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code agwp gates}. */
@Command(name = "gates", mixinStandardHelpOptions = true, description = "Lists and shows the gates that agwp gate has run.",
    subcommands = {GatesCommand.ListGates.class, GatesShow.class})
public final class GatesCommand {
  @Command(name = "list", description = "Lists gates, newest first.")
  static final class ListGates extends Listing<Gate> {
    private static final int MAX_PAGE_SIZE = 100;
    private static final int DEFAULT_LIMIT = 20;

    @Option(names = "--commit", paramLabel = "HEX", description = "Only this commit. Its first 4 digits are enough.")
    private Optional<String> commit = Optional.empty();

    @Option(names = "--repository", paramLabel = "NAME", description = "Only this repository, as the list shows it.")
    private Optional<String> repository = Optional.empty();

    @Option(names = "--branch", paramLabel = "NAME", description = "Only this branch.")
    private Optional<String> branch = Optional.empty();

    @Option(names = "--author", paramLabel = "NAME", description = "Only commits of this author.")
    private Optional<String> author = Optional.empty();

    @Option(names = "--text", paramLabel = "TEXT", description = "Only commits whose subject line contains this, in any letter case.")
    private Optional<String> text = Optional.empty();

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of results (default: " + DEFAULT_LIMIT + ", or all with --json).")
    private Optional<Integer> specifiedLimit = Optional.empty();

    @Override
    protected List<Gate> items(Server server) {
      int limit = specifiedLimit.orElse(DEFAULT_LIMIT);
      if (limit < 1) {
        throw wrong("--limit must be at least 1, got " + limit);
      }
      return gates(server, Math.min(limit, MAX_PAGE_SIZE)).limit(limit).toList();
    }

    @Override
    protected Optional<Stream<Gate>> unlimitedItems(Server server) {
      return specifiedLimit.isPresent() ? Optional.empty() : Optional.of(gates(server, MAX_PAGE_SIZE));
    }

    private Stream<Gate> gates(Server server, int pageSize) {
      return server.api().listGatesAll(new ListGatesQuery().pageSize(pageSize).commit(commit.map(hex -> hex.toLowerCase(Locale.ROOT)).orElse(null))
          .repository(repository.orElse(null)).branch(branch.orElse(null)).author(author.orElse(null)).text(text.orElse(null))).stream();
    }

    @Override
    protected String pluralNoun() {
      return "gates";
    }

    @Override
    protected Table table(List<Gate> gates, Server server) {
      Table table = new Table("GATE", "COMMIT", "DECISION", "PASSED", "AGE", "REPOSITORY", "BRANCH", "SUBJECT").truncate("SUBJECT", 50)
          .hide("GATE").truncate("SUBJECT", 30).hide("REPOSITORY").truncate("SUBJECT", 20).hide("BRANCH").hide("PASSED")
          .truncate("SUBJECT", 10);
      gates.forEach(gate -> table.row(gate.getGateId(), String.format("%.12s", gate.getCommit()), gate.getDecision(),
          gate.getPassedCount() + "/" + gate.getCheckCount(), DisplayText.age(gate.getCreatedAt().toInstant(), server.now()),
          Objects.toString(gate.getRepository(), ""), Objects.toString(gate.getBranch(), ""), Objects.toString(gate.getSubjectLine(), "")));
      return table;
    }
  }
}

package dev.agwp.cli.gate;

import dev.agwp.checks.run.TestSummary;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.model.Gate;
import dev.agwp.sdk.model.GateCheck;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp gates show}. */
@Command(name = "show", description = "Shows a gate's decision, checks and failed tests. The exit status does not depend on the decision.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class GatesShow extends RemoteCommand {
  @Parameters(paramLabel = "GATE|COMMIT",
      description = "A gate's ID, or a commit to show its newest gate: at least 4 hex digits, or a revision such as HEAD.")
  private String name;

  @Option(names = "--json", description = "Print one JSON object, with all fields.")
  private boolean json;

  @Override
  protected int run(Server server) {
    String id = name.matches("\\p{XDigit}{32}") ? name.toLowerCase(Locale.ROOT) : newestOfCommit(server);
    Gate gate = server.api().getGate(id);
    if (json) {
      out().println(Json.line(gate));
    } else {
      print(gate);
    }
    return DONE;
  }

  private String newestOfCommit(Server server) {
    String prefix = commitPrefix();
    List<Gate> gates = ShortIds.gatesOfCommit(server, prefix);
    if (gates.isEmpty()) {
      throw new CallFailed(404, "No gate was found for commit " + prefix + ".");
    }
    gates.stream().skip(1).forEach(older -> err().println(
        DisplayText.printable("The commit also has the older gate " + older.getGateId() + ": " + older.getDecision() + ".")));
    return gates.get(0).getGateId();
  }

  private String commitPrefix() {
    try {
      return ShortIds.commitPrefix(name);
    } catch (InvalidInputException unknown) {
      throw wrong(name + " is not a gate's ID, the first 4 or more digits of a commit, or a revision of this repository");
    }
  }

  private void print(Gate gate) {
    printField("gate", gate.getGateId());
    printField("commit", gate.getCommit());
    printField("repository", gate.getRepository());
    printField("branch", gate.getBranch());
    printField("author", gate.getAuthor());
    printField("subject", gate.getSubjectLine());
    printField("decision", gate.getDecision());
    List<GateCheck> checks = Objects.requireNonNullElse(gate.getChecks(), List.of());
    Table table = new Table("CHECK", "STATUS", "TIME", "JOB", "DETAILS").shortenIds("JOB").wrapLastColumn().hide("TIME");
    checks.forEach(check -> table.row(check.getName(), check.getStatus(),
        Optional.ofNullable(check.getDurationMilliseconds()).map(Duration::ofMillis).map(DisplayText::length).orElse(""),
        Objects.toString(check.getJobId(), ""), details(check)));
    out().printf("%n%s%n", table.text(command().commandLine().getColorScheme().ansi()));
    for (GateCheck check : checks) {
      TestSummary.inResult(Json.tree(check)).filter(tests -> tests.failed() > 0).ifPresent(tests -> {
        out().printf("%nFailed tests of %s:%n", DisplayText.printable(check.getName()));
        tests.failureLines().forEach(line -> out().println("  " + DisplayText.printable(line)));
      });
    }
    out().printf("%n%s%n", DisplayText.printable(gate.getSummary()));
  }

  private void printField(String label, @Nullable String value) {
    if (value != null) {
      out().printf("%-12s%s%n", label, DisplayText.printable(value));
    }
  }

  private static String details(GateCheck check) {
    return Stream.of(check.getOptional() ? "optional" : "", check.getFlaky() ? "flaky" : "", Objects.toString(check.getDetails(), ""))
        .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }
}

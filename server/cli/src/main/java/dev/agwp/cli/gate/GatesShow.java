package dev.agwp.cli.gate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.run.TestSummary;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.output.Table;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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
    JsonNode gate = server.get("/v1/gates/" + Server.encoded(id));
    if (json) {
      out().println(Server.text(gate));
    } else {
      print(gate);
    }
    return DONE;
  }

  private String newestOfCommit(Server server) {
    String prefix = commitPrefix();
    var gates = ShortIds.gatesOfCommit(server, prefix);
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

  private void print(JsonNode gate) {
    for (String field : List.of("gate_id", "commit", "repository", "branch", "author", "subject_line", "decision")) {
      if (gate.has(field)) {
        out().printf("%-12s%s%n", field.replaceFirst("_.*", ""), DisplayText.printable(gate.get(field).asText()));
      }
    }
    Table table = new Table("CHECK", "STATUS", "TIME", "JOB", "DETAILS").shortenIds("JOB").wrapLastColumn().hide("TIME");
    gate.path("checks").forEach(check -> table.row(check.path("name").asText(), check.path("status").asText(),
        check.has("duration_milliseconds") ? DisplayText.length(Duration.ofMillis(check.get("duration_milliseconds").asLong())) : "",
        check.path("job_id").asText(), details(check)));
    out().printf("%n%s%n", table.text(command().commandLine().getColorScheme().ansi()));
    for (JsonNode check : gate.path("checks")) {
      TestSummary.inResult(check).filter(tests -> tests.failed() > 0).ifPresent(tests -> {
        out().printf("%nFailed tests of %s:%n", DisplayText.printable(check.path("name").asText()));
        tests.failureLines().forEach(line -> out().println("  " + DisplayText.printable(line)));
      });
    }
    out().printf("%n%s%n", DisplayText.printable(gate.path("summary").asText()));
  }

  private static String details(JsonNode check) {
    return Stream.concat(Stream.of("optional", "flaky").filter(flag -> check.path(flag).asBoolean()), Stream.of(check.path("details").asText()))
        .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }
}

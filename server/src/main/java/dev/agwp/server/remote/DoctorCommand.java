package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.cli.Table;
import dev.agwp.server.remote.call.Listing;
import dev.agwp.server.remote.call.Server;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code agwp doctor}. */
@Command(
    name = "doctor",
    description = {DoctorCommand.LOOKS, "It changes nothing. agwp-server doctor --db URL looks at the database too."},
    footer = {"", "Exit status: 0 no fault, though there may be warnings, 1 a fault, 2 wrong usage."})
public class DoctorCommand extends Listing {
  public static final String LOOKS = "Looks for what is wrong with a server, and says what to do: queues that nobody works on, workers that send "
      + "no fencing token or doubtful evidence, clock, certificate, audit log, and what is kept for ever or for too long.";

  @Override
  protected List<JsonNode> items(Server server) {
    return new ServerChecks(server).run();
  }

  @Override
  protected Table table(List<JsonNode> findings, Server server) {
    Table table = new Table("LEVEL", "CHECK", "FOUND");
    findings.forEach(finding -> table.row(finding.path("level").asText(), finding.path("check").asText(), finding.path("found").asText()));
    return table;
  }

  @Override
  protected int status(List<JsonNode> findings) {
    return findings.stream().anyMatch(finding -> finding.path("level").asText().equals("fault")) ? NOT_DONE : DONE;
  }
}

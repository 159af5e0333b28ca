package dev.agwp.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.client.JsonListing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code agwp doctor}. */
@Command(
    name = "doctor",
    description = {DoctorCommand.LOOKS, "Changes nothing. To check the database too, run agwp-server doctor --db URL."},
    footer = {"", "Exit status: 0 no faults (warnings are possible), 1 at least one fault, 2 usage error."})
public class DoctorCommand extends JsonListing {
  public static final String LOOKS = "Diagnoses a server and suggests fixes. Checks for backlogs, paused queues, queues without workers, "
      + "missing fencing tokens and invalid attestations, and checks the clock, certificate, audit log and retention.";

  @Override
  protected List<JsonNode> items(Server server) {
    return new ServerChecks(server).run();
  }

  @Override
  protected Table table(List<JsonNode> findings, Server server) {
    Table table = new Table("LEVEL", "CHECK", "FINDING").wrapLastColumn();
    findings.forEach(finding -> table.row(finding.path("level").asText(), finding.path("check").asText(), finding.path("found").asText()));
    return table;
  }

  @Override
  protected int status(List<JsonNode> findings) {
    return findings.stream().anyMatch(finding -> finding.path("level").asText().equals("fault")) ? NOT_DONE : DONE;
  }
}

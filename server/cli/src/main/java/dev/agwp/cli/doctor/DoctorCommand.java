package dev.agwp.cli.doctor;

import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code agwp doctor}. */
@Command(
    name = "doctor",
    description = {DoctorCommand.LOOKS, "Changes nothing. To check the database too, run agwp-server doctor --db URL."},
    footer = {"", "Exit status: 0 no faults (warnings are possible), 1 at least one fault, 2 usage error."})
public class DoctorCommand extends Listing<Finding> {
  public static final String LOOKS = "Diagnoses a server and suggests fixes. Checks for backlogs, paused queues, queues without workers, "
      + "missing fencing tokens and invalid attestations, and checks the clock, certificate, audit log and retention.";

  @Override
  protected List<Finding> items(Server server) {
    return new ServerChecks(server).run();
  }

  @Override
  protected Table table(List<Finding> findings, Server server) {
    Table table = new Table("LEVEL", "CHECK", "FINDING").wrapLastColumn();
    findings.forEach(finding -> table.row(finding.level(), finding.check(), finding.found()));
    return table;
  }

  @Override
  protected int status(List<Finding> findings) {
    return findings.stream().anyMatch(finding -> finding.level().equals("fault")) ? NOT_DONE : DONE;
  }
}

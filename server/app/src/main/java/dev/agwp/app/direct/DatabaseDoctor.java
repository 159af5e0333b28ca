package dev.agwp.app.direct;

import dev.agwp.cli.client.Server;
import dev.agwp.cli.doctor.DoctorCommand;
import dev.agwp.cli.doctor.Finding;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code agwp-server doctor}. */
@Command(name = "doctor", description = {DoctorCommand.LOOKS, "With --db or AGWP_DB, also checks the database. Changes nothing."})
public final class DatabaseDoctor extends DoctorCommand {
  @Mixin
  private DatabaseOption database;

  @Override
  protected List<Finding> items(Server server) {
    List<Finding> findings = new ArrayList<>(super.items(server));
    if (System.getenv("AGWP_DB") != null || command().commandLine().getParseResult().hasMatchedOption("--db")) {
      findings.addAll(DatabaseChecks.run(database));
    }
    return findings;
  }
}

package dev.agwp.cli.leases;

import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.model.Lease;
import dev.agwp.spec.text.DisplayText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agwp leases}. */
@Command(name = "leases", description = "Lists the active file leases of a repo, newest first.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class LeasesCommand extends Listing<Lease> {
  @Parameters(paramLabel = "REPO", description = "Repo name, as used by the lease holders.")
  private String repo;

  @Override
  protected List<Lease> items(Server server) {
    return server.api().listLeasesAll(new ListLeasesQuery().repo(repo).pageSize(1000)).stream().filter(lease -> lease.getState().equals("held"))
        .toList();
  }

  @Override
  protected String pluralNoun() {
    return "active leases";
  }

  @Override
  protected Table table(List<Lease> leases, Server server) {
    Table table = new Table("LEASE", "HOLDER", "AGE", "EXPIRES IN", "PATHS").wrapLastColumn().hide("LEASE").hide("AGE");
    leases.forEach(lease -> table.row(lease.getLeaseId(), lease.getHolder(), DisplayText.age(lease.getAcquiredAt().toInstant(), server.now()),
        DisplayText.age(lease.getExpiresAt().toInstant(), server.now()), String.join(" ", lease.getPaths())));
    return table;
  }
}

package dev.agwp.cli.leases;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.client.JsonListing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.spec.text.DisplayText;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agwp leases}. */
@Command(name = "leases", description = "Lists the active file leases of a repo, newest first.")
public final class LeasesCommand extends JsonListing {
  @Parameters(paramLabel = "REPO", description = "Repo name, as used by the lease holders.")
  private String repo;

  @Override
  protected List<JsonNode> items(Server server) {
    return server.list("/v1/leases?page_size=1000&repo=" + Server.encoded(repo), "leases")
        .filter(lease -> lease.path("state").asText().equals("held"))
        .toList();
  }

  @Override
  protected String pluralNoun() {
    return "active leases";
  }

  @Override
  protected Table table(List<JsonNode> leases, Server server) {
    Table table = new Table("LEASE", "HOLDER", "AGE", "EXPIRES IN", "PATHS").wrapLastColumn().hide("LEASE").hide("AGE");
    leases.forEach(lease -> table.row(lease.path("lease_id").asText(), lease.path("holder").asText(),
        DisplayText.age(Instant.parse(lease.path("acquired_at").asText()), server.now()),
        DisplayText.age(Instant.parse(lease.path("expires_at").asText()), server.now()),
        Server.items(lease, "paths").map(JsonNode::asText).collect(Collectors.joining(" "))));
    return table;
  }
}

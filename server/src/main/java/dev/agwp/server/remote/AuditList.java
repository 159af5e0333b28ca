package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.cli.Table;
import dev.agwp.server.remote.call.Listing;
import dev.agwp.server.remote.call.Server;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp audit list}. */
@Command(name = "list", description = {
    "Shows the latest events of the audit log, the newest last.",
    "It looks at the last " + AuditLog.LOOKED_AT_MAX + "; the credential must be for all queues."})
public final class AuditList extends Listing {
  @Parameters(arity = "0..1", paramLabel = "TEXT", defaultValue = "",
      description = "Only events with this in their line: a job, a queue, a worker, or what happened (default: all).")
  private String text;

  @Option(names = "--limit", paramLabel = "N", defaultValue = "20", description = "How many at most (default: ${DEFAULT-VALUE}).")
  private int limit;

  @Override
  protected List<JsonNode> items(Server server) {
    return new AuditLog(server).latest(limit, event -> String.join(" ", AuditLog.cells(event)).contains(text));
  }

  @Override
  protected Table table(List<JsonNode> events, Server server) {
    Table table = new Table("AT", "WHAT", "WHO", "WHERE", "MORE");
    events.forEach(event -> table.row(AuditLog.cells(event)));
    return table;
  }
}

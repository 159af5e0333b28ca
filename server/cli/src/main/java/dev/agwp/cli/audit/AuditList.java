package dev.agwp.cli.audit;

import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.model.AuditEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp audit list}. */
@Command(name = "list", description = {
    "Lists recent audit events, newest last.",
    "Searches the last " + AuditLog.MAX_SEARCHED + " events, or the whole log with --json and no --limit. Requires a credential for all queues."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class AuditList extends Listing<AuditEvent> {
  private static final int DEFAULT_LIMIT = 20;

  @Parameters(arity = "0..1", paramLabel = "TEXT", defaultValue = "",
      description = "Only events whose line contains this text, such as a job ID, queue, worker or event kind (default: all).")
  private String text;

  @Option(names = "--limit", paramLabel = "N", description = "Maximum number of results (default: " + DEFAULT_LIMIT + ", or all with --json).")
  private Optional<Integer> specifiedLimit = Optional.empty();

  @Override
  protected List<AuditEvent> items(Server server) {
    return AuditLog.latest(server.api(), specifiedLimit.orElse(DEFAULT_LIMIT), this::matches);
  }

  @Override
  protected Optional<Stream<AuditEvent>> unlimitedItems(Server server) {
    return specifiedLimit.isPresent() ? Optional.empty() : Optional.of(AuditLog.all(server.api()).filter(this::matches));
  }

  private boolean matches(AuditEvent event) {
    return String.join(" ", AuditLog.cells(event)).contains(text);
  }

  @Override
  protected String pluralNoun() {
    return "recent audit events";
  }

  @Override
  protected Table table(List<AuditEvent> events, Server server) {
    Set<String> jobIds = events.stream().map(AuditEvent::getJobId).collect(Collectors.toSet());
    Table table = new Table("TIME", "EVENT", "CALLER", "TARGET", "DETAILS").shortenIds("TARGET", jobIds::contains).truncate("DETAILS", 20)
        .hide("CALLER").truncate("DETAILS", 10).hide("DETAILS");
    events.forEach(event -> table.row((Object[]) AuditLog.cells(event)));
    return table;
  }
}

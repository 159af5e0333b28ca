package dev.agwp.cli.jobs;

import dev.agwp.cli.audit.AuditLog;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Retries;
import dev.agwp.cli.client.Server;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.WatchEventsQuery;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.model.WatchEventsResponse;
import dev.agwp.spec.text.DisplayText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs tail}. */
@Command(name = "tail", description = {
    "Prints new job events, one per line, until Ctrl-C.",
    "The output lags by a second or two, and covers the queues that the credential may access."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsTail extends RemoteCommand {
  @Parameters(arity = "0..1", paramLabel = "TEXT", defaultValue = "",
      description = "Only events whose line contains this text, such as a job ID, queue, worker or event kind (default: all).")
  private String text;

  @Option(names = "--json", description = "Print one JSON object per line, with all fields.")
  private boolean json;

  @Mixin
  private Retries retries;

  @Override
  protected int run(Server server) {
    AgwpClient api = retries.api(server);
    WatchEventsResponse page = api.watchEvents();
    do {
      page = api.watchEvents(new WatchEventsQuery().after(page.getLastSeq()).waitSeconds(20));
      for (AuditEvent event : page.getEvents()) {
        String line = DisplayText.printable(String.join("  ", AuditLog.cells(event)));
        if (event.getJobId() != null && line.contains(text)) {
          out().println(json ? Json.line(event) : line);
        }
      }
    } while (isOutputTaken());
    return DONE;
  }
}

package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.audit.AuditLog;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Retries;
import dev.agwp.cli.client.Server;
import dev.agwp.spec.text.DisplayText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs tail}. */
@Command(name = "tail", description = {
    "Prints new job events, one per line, until Ctrl-C.",
    "The output lags by a second or two, and covers the queues that the credential may access."})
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
    JsonNode page = retries.get(server, "/v1/events");
    do {
      page = retries.get(server, "/v1/events?wait_seconds=20&after=" + page.path("last_seq"));
      for (JsonNode event : page.path("events")) {
        String line = DisplayText.printable(String.join("  ", AuditLog.cells(event)));
        if (event.has("job_id") && line.contains(text)) {
          out().println(json ? Server.text(event) : line);
        }
      }
    } while (isOutputTaken());
    return DONE;
  }
}

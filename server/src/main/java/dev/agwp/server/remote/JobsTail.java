package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.cli.Table;
import dev.agwp.server.remote.call.RemoteCommand;
import dev.agwp.server.remote.call.Retries;
import dev.agwp.server.remote.call.Server;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs tail}. */
@Command(name = "tail", description = {
    "Follows what happens to jobs from now on, a line for each change, until Ctrl-C.",
    "It is a second or two behind, and tells of the queues of the credential."})
final class JobsTail extends RemoteCommand {
  @Parameters(arity = "0..1", paramLabel = "TEXT", defaultValue = "",
      description = "Only changes with this in their line: a job, a queue, a worker, or what happened (default: all).")
  private String text;

  @Option(names = "--json", description = "Print a JSON object a line for each, with all that the server says of it.")
  private boolean json;

  @Mixin
  private Retries retries;

  @Override
  protected int run(Server server) {
    JsonNode page = retries.get(server, "/v1/events");
    do {
      page = retries.get(server, "/v1/events?wait_seconds=20&after=" + page.path("last_seq"));
      for (JsonNode event : page.path("events")) {
        String line = Table.printable(String.join("  ", AuditLog.cells(event)));
        if (event.has("job_id") && line.contains(text)) {
          out().println(json ? Server.text(event) : line);
        }
      }
    } while (isOutputTaken());
    return DONE;
  }
}

package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.input.JsonFile;
import dev.agwp.sdk.model.Signal;
import dev.agwp.sdk.model.SignalJobRequest;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.spec.text.InvalidInputException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs signal}. */
@Command(name = "signal",
    customSynopsis = {"${COMMAND-FULL-NAME} [OPTIONS] JOB NAME [VALUE]",
        "   or: ${COMMAND-FULL-NAME} [OPTIONS] --queue=QUEUE --unique-key=KEY NAME [VALUE]"},
    description = {"Sends a signal to an unfinished job.",
        "A signal that arrives before the job waits is kept. Sending the same name and value again changes nothing."})
final class JobsSignal extends RemoteCommand {
  private static final String EXAMPLE = "{\"approved\": true}";

  @Parameters(arity = "1..3", paramLabel = "ARGUMENT", hideParamSyntax = true,
      description = {"JOB NAME [VALUE], without JOB if --unique-key is specified.", "JOB: " + ShortIds.JOB_HELP, "NAME: The name of the signal.",
          "VALUE: A JSON object, such as " + EXAMPLE + " (default: an empty object)."})
  private List<String> arguments = List.of();

  @Option(names = "--queue", paramLabel = "QUEUE", description = "The queue of the job that --unique-key selects.")
  private @Nullable String queue;

  @Option(names = "--unique-key", paramLabel = "KEY", description = "Select the unfinished job with this unique key, instead of JOB.")
  private @Nullable String uniqueKey;

  @Option(names = "--json", description = "Print the stored signal as one JSON object.")
  private boolean json;

  /** Returns the command line that sends a signal. Picocli would read a name that starts with - as an option, and with @ as a file. */
  static String commandLine(Server server, String jobId, String name) {
    return server.program() + " jobs signal " + jobId + " " + name.replaceFirst("^-", "-- -").replaceFirst("^@", "@@");
  }

  @Override
  protected int run(Server server) {
    if ((queue == null) != (uniqueKey == null)) {
      throw wrong("Specify both --queue and --unique-key, or JOB");
    }
    boolean byId = queue == null;
    List<String> nameAndValue = arguments.subList(byId ? 1 : 0, arguments.size());
    if (nameAndValue.isEmpty()) {
      throw wrong("Specify JOB and NAME");
    }
    if (nameAndValue.size() > 2) {
      throw wrong("Specify either JOB, or --queue and --unique-key");
    }
    ObjectNode fields = Json.MAPPER.createObjectNode().set("value", parse(nameAndValue.size() == 2 ? nameAndValue.get(1) : "{}"));
    SignalJobRequest request = request("VALUE", fields, SignalJobRequest.class);
    request.name(nameAndValue.get(0)).queue(queue).uniqueKey(uniqueKey).jobId(byId ? ShortIds.job(server, arguments.get(0)) : null);
    Signal signal = server.api().signalJob(request);
    out().println(json ? Json.line(signal) : "Sent the signal " + signal.getName() + " to job " + signal.getJobId() + ".");
    return DONE;
  }

  private JsonNode parse(String argument) {
    try {
      JsonNode value = JsonFile.parse("VALUE", argument.getBytes(StandardCharsets.UTF_8));
      if (!value.isObject()) {
        throw wrong("VALUE must be a JSON object such as " + EXAMPLE);
      }
      return value;
    } catch (InvalidInputException invalid) {
      throw wrong(String.valueOf(invalid.getMessage()));
    }
  }
}

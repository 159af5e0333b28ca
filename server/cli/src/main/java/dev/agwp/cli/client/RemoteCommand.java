package dev.agwp.cli.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.input.JsonFile;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.spec.Contract;
import dev.agwp.spec.text.InvalidInputException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that calls a server (ADR-0043). */
@Command(
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpAutoWidth = true,
    footer = {"", "Exit status: 0 success, 1 rejected or incomplete, 2 usage error, 69 no response, 74 output could not be written."})
public abstract class RemoteCommand implements Callable<Integer> {
  protected static final int DONE = 0;
  protected static final int NOT_DONE = 1;
  /** That of ag-worker, and of sysexits.h. */
  protected static final int NO_ANSWER = 69;

  @Mixin
  private ServerOption option;

  @Spec
  private CommandSpec command;

  private Supplier<OwnServer> ownServers = () -> null;
  /** Null for none, and once the command is over. */
  private volatile OwnServer own;

  /** @return the exit status */
  protected abstract int run(Server server);

  @Override
  public final Integer call() {
    // Else "queues --server URL pause q" would pause the queue of another server.
    for (CommandSpec outer = command.parent(); outer != null; outer = outer.parent()) {
      outer.commandLine().getParseResult().matchedOptions().stream().findFirst().ifPresent(early -> {
        throw wrong("Specify " + early.longestName() + " after " + command.name());
      });
    }
    // As of a variable that is not set. In a path it would name the list of all, which "jobs wait" would wait for without end.
    for (PositionalParamSpec each : command.positionalParameters()) {
      if (each.originalStringValues().contains("") && !"".equals(each.defaultValue())) {
        throw wrong(each.paramLabel() + " is empty");
      }
    }
    try (OwnServer started = ownServers.get()) {
      own = started;
      return run();
    } catch (CallFailed failed) {
      err().println(failed.getMessage());
      return failed.isWithoutAnswer() ? NO_ANSWER : NOT_DONE;
    } finally {
      own = null;
    }
  }

  /** Connects and runs. A command that does not always call the server of its options overrides this. */
  protected int run() {
    Server server = connect();
    try {
      return run(server);
    } catch (AgwpException failure) {
      throw server.explain(failure);
    } catch (IllegalArgumentException invalid) {
      // The SDK rejects these names, because their URL would select another resource.
      if (command.args().stream().flatMap(each -> each.originalStringValues().stream()).anyMatch(List.of(".", "..")::contains)) {
        throw wrong(String.valueOf(invalid.getMessage()));
      }
      throw invalid;
    }
  }

  /** Returns a new client for the server of the options. */
  protected final Server connect() {
    return own == null ? option.connect() : connectToOwn();
  }

  private Server connectToOwn() {
    return connect(own.uri(), own.token());
  }

  /** Returns a client for a server that this command has started. */
  protected final Server connect(URI uri, String token) {
    return new Server(uri, AgwpClient.builder(uri).token(token), AgwpClient.Builder::build, command);
  }

  /** Whether {@code agwp-server} gives this command the option {@code --db}. */
  public boolean acceptsDatabase() {
    return true;
  }

  /** @param starts is asked as the command runs; it answers null where that of {@code --server} is to be called */
  public final void mayHaveOwnServer(Supplier<OwnServer> starts) {
    ownServers = starts;
  }

  protected final boolean hasOwnServer() {
    return own != null;
  }

  /** Sees to it that a change of many jobs is made: any other server does that unasked. */
  protected final void carryOut(String jobChangeId) {
    if (own != null) {
      own.carryOut(jobChangeId);
    }
  }

  /** Has Ctrl-C end a change of its own server: else the next server would go on with it, perhaps days later and after it was taken back. */
  protected final void stopOnCtrlC(String jobChangeId) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      try {
        if (own != null) {
          connectToOwn().api().stopJobChange(jobChangeId);
        }
      } catch (AgwpException failed) {
        err().println("The next server to run will continue the operation; to stop "
            + "it: " + command.root().name() + " jobs stop " + jobChangeId + " --db URL");
      }
    }, "agwp-stop"));
  }

  protected final CommandSpec command() {
    return command;
  }

  protected final PrintWriter out() {
    return command.commandLine().getOut();
  }

  /** False once its reader has gone, or its disk is full. System.out keeps its errors from a writer above it. */
  protected final boolean isOutputTaken() {
    return !out().checkError() && !System.out.checkError();
  }

  protected final PrintWriter err() {
    return command.commandLine().getErr();
  }

  /** An argument that is a message of the contract. A server would ignore a field with a typing error; this does not. */
  public final ObjectNode object(String label, String argument, String message) {
    JsonNode schema = Contract.load().schema(message);
    JsonNode example = schema.path("example");
    try {
      if (Json.MAPPER.readTree(argument) instanceof ObjectNode fields) {
        List<String> known = schema.path("properties").propertyStream().map(Map.Entry::getKey).toList();
        fields.propertyStream().map(Map.Entry::getKey).filter(field -> !known.contains(field)).findFirst().ifPresent(field -> {
          throw wrong(label + " has no field " + field + "; valid fields: " + String.join(", ", known));
        });
        rejectDuplicateKeys(label, argument);
        return fields;
      }
      throw wrong(label + " must be a JSON object such as " + example);
    } catch (JsonProcessingException notJson) {
      throw wrong(label + " must be a JSON object such as " + example + ": " + notJson.getOriginalMessage());
    } catch (NumberFormatException tooGreat) {
      throw wrong(label + " contains a number whose exponent is out of range");
    }
  }

  /** Parses an argument as a request of the SDK, and reports an unknown field or a value of the wrong type as a usage error. */
  public final <T> T request(String label, String argument, Class<T> type) {
    return request(label, object(label, argument, type.getSimpleName()), type);
  }

  /** Converts fields to a request of the SDK, and reports a value of the wrong type as a usage error. */
  public final <T> T request(String label, ObjectNode fields, Class<T> type) {
    try {
      return Requests.from(fields, type);
    } catch (IllegalArgumentException invalid) {
      throw wrong(label + ": " + invalid.getMessage());
    }
  }

  public final void rejectDuplicateKeys(String label, String json) {
    try {
      JsonFile.parse(label, json.getBytes(StandardCharsets.UTF_8));
    } catch (InvalidInputException invalid) {
      throw wrong(String.valueOf(invalid.getMessage()));
    }
  }

  public final ParameterException wrong(String what) {
    return new ParameterException(command.commandLine(), what);
  }
}

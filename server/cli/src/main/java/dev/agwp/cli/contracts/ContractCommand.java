package dev.agwp.cli.contracts;

import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.QueueContract;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp queues contract}. */
@Command(
    name = "contract",
    mixinStandardHelpOptions = true,
    description = "Manages a queue's contract, the OpenAPI document that describes its payloads and results.",
    subcommands = {ContractSet.class, ContractCommand.Get.class, ContractCommand.Remove.class})
public final class ContractCommand {
  private static final int NOT_FOUND = 404;

  /** Returns the result of the call, or nothing if the queue has no contract. */
  static Optional<QueueContract> ifPresent(Supplier<QueueContract> call) {
    try {
      return Optional.of(call.get());
    } catch (AgwpException failure) {
      // A server without contracts returns 404 too.
      if (failure.isFromServer() && failure.status() == NOT_FOUND && !String.valueOf(failure.getMessage()).startsWith("no operation has")) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /** A command whose one call returns the queue's contract. */
  @SuppressWarnings("NullAway.Init") // picocli sets the fields.
  private abstract static class OneCall extends RemoteCommand {
    @Parameters(paramLabel = "QUEUE", description = "Queue name.")
    private String queue;

    @Option(names = "--json", description = "Print the contract as one line of JSON, with its revision, principal and time.")
    private boolean json;

    abstract QueueContract send(Server server, String queue);

    abstract String text(QueueContract contract);

    @Override
    protected final int run(Server server) {
      QueueContract contract = ifPresent(() -> send(server, queue)).orElseThrow(() -> new CallFailed(NOT_FOUND, queue + " has no contract."));
      out().println(json ? Json.line(contract) : text(contract));
      return DONE;
    }
  }

  @Command(name = "get", description = "Prints a queue's contract as YAML.")
  static final class Get extends OneCall {
    @Override
    QueueContract send(Server server, String queue) {
      return server.api().getQueueContract(queue);
    }

    @Override
    String text(QueueContract contract) {
      return YamlWriter.write(Json.tree(contract.getDocument()));
    }
  }

  @Command(name = "remove", description = "Removes a queue's contract, so that the queue accepts any payload and result.")
  static final class Remove extends OneCall {
    @Override
    QueueContract send(Server server, String queue) {
      return server.api().removeQueueContract(queue);
    }

    @Override
    String text(QueueContract contract) {
      return "Removed revision " + contract.getRevision() + " of the contract of " + contract.getQueue()
          + ". Payloads and results are no longer validated.";
    }
  }
}

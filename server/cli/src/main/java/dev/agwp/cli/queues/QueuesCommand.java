package dev.agwp.cli.queues;

import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.contracts.ContractCommand;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListQueuesQuery;
import dev.agwp.sdk.model.Queue;
import dev.agwp.sdk.model.QueueDepth;
import dev.agwp.sdk.model.UpdateQueueRequest;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code agwp queues}. */
@Command(
    name = "queues",
    description = QueueListing.DESCRIPTION,
    subcommands = {QueuesCommand.ListQueues.class, QueuesCommand.One.class, QueuesCommand.SetOne.class, QueuesCommand.Pause.class,
        QueuesCommand.Resume.class, ContractCommand.class})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class QueuesCommand extends QueueListing {
  /** The list omits each queue's unfenced calls and attestation faults, which only {@code getQueue} returns. */
  public static List<Queue> all(AgwpClient api) {
    return api.listQueuesAll(new ListQueuesQuery().pageSize(1000)).stream().toList();
  }

  @Command(name = "list", description = QueueListing.DESCRIPTION)
  static final class ListQueues extends QueueListing {}

  @Command(name = "show", description = "Shows all fields of a queue, including its limits, timeout, retry policy, retention and contract revision.")
  static final class One extends Listing<Queue> {
    @Parameters(paramLabel = "QUEUE", description = "Queue name.")
    private String name;

    @Override
    protected List<Queue> items(Server server) {
      return List.of(server.api().getQueue(name));
    }

    @Override
    protected Table table(List<Queue> queue, Server server) {
      return fields(queue.get(0));
    }
  }

  @Command(name = "set", description = "Updates the limits, timeout, retry policy or retention of a queue, and shows the result.")
  static final class SetOne extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "QUEUE", description = "Queue name. The queue does not have to exist yet.")
    private String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "REQUEST",
        description = "Fields of UpdateQueueRequest as JSON, such as {\"concurrency_limit\": 10}. The options below override them.")
    private Optional<String> json = Optional.empty();

    @Mixin
    private FairnessOptions fairness;

    @Override
    protected int run(Server server) {
      UpdateQueueRequest settings = request("REQUEST", json.orElse("{}"), UpdateQueueRequest.class);
      fairness.applyTo(settings, command());
      if (json.isEmpty() && settings.equals(new UpdateQueueRequest())) {
        throw wrong("Specify REQUEST, or an option such as --fair");
      }
      out().println(fields(server.api().updateQueue(name, settings)).text(command().commandLine().getColorScheme().ansi()));
      return DONE;
    }
  }

  /** Pause and resume. */
  private abstract static class Switch extends RemoteCommand {
    @Parameters(paramLabel = "QUEUE", description = "Queue name.")
    private String name;

    private final boolean paused;

    Switch(boolean paused) {
      this.paused = paused;
    }

    @Override
    protected final int run(Server server) {
      // An update would create a queue with a misspelled name, and leave the intended queue as it is.
      server.api().getQueue(name);
      QueueDepth depth = server.api().updateQueue(name, new UpdateQueueRequest().paused(paused)).getDepth();
      out().println(name + (paused ? " is paused: " : " is active: ") + depth.getQueued() + " queued, " + depth.getClaimed() + " claimed."
          + (paused && depth.getClaimed() > 0 ? " Claimed jobs keep running." : ""));
      return DONE;
    }
  }

  @Command(name = "pause", description = "Pauses claims from a queue. The queue still accepts jobs, and claimed jobs keep running.")
  static final class Pause extends Switch {
    Pause() {
      super(true);
    }
  }

  @Command(name = "resume", description = "Resumes claims from a paused queue.")
  static final class Resume extends Switch {
    Resume() {
      super(false);
    }
  }
}

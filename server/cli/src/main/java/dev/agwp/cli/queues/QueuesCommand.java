package dev.agwp.cli.queues;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.JsonListing;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code agwp queues}. */
@Command(
    name = "queues",
    description = QueueListing.DESCRIPTION,
    subcommands = {QueuesCommand.ListQueues.class, QueuesCommand.One.class, QueuesCommand.SetOne.class, QueuesCommand.Pause.class,
        QueuesCommand.Resume.class})
public final class QueuesCommand extends QueueListing {
  public static Stream<JsonNode> all(Server server) {
    return server.list("/v1/queues?page_size=1000", "queues");
  }

  /** With what a list leaves out: who sends no fencing token, and whose evidence is doubtful. */
  public static JsonNode one(Server server, String name) {
    return server.get("/v1/queues/" + Server.encoded(name));
  }

  @Command(name = "list", description = QueueListing.DESCRIPTION)
  static final class ListQueues extends QueueListing {}

  @Command(name = "show", description = "Shows all fields of a queue, including its limits, timeout, retry policy and retention.")
  static final class One extends JsonListing {
    @Parameters(paramLabel = "QUEUE", description = "Queue name.")
    private String name;

    @Override
    protected List<JsonNode> items(Server server) {
      return List.of(one(server, name));
    }

    @Override
    protected Table table(List<JsonNode> queue, Server server) {
      return fields(queue.get(0));
    }
  }

  @Command(name = "set", description = "Updates the limits, timeout, retry policy or retention of a queue, and shows the result.")
  static final class SetOne extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "QUEUE", description = "Queue name. The queue does not have to exist yet.")
    private String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "REQUEST",
        description = "Fields of UpdateQueueRequest as JSON, such as {\"concurrency_limit\": 10}. The options below override them.")
    private Optional<String> request = Optional.empty();

    @Mixin
    private FairnessOptions fairness;

    @Override
    protected int run(Server server) {
      ObjectNode settings = object("REQUEST", request.orElse("{}"), "UpdateQueueRequest").setAll(fairness.fields(command()));
      if (request.isEmpty() && settings.isEmpty()) {
        throw wrong("Specify REQUEST, or an option such as --fair");
      }
      JsonNode queue = server.patch("/v1/queues/" + Server.encoded(name), settings);
      out().println(fields(queue).text(command().commandLine().getColorScheme().ansi()));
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
      // Else a name with a typing error would become a queue, and the one that is meant go on.
      one(server, name);
      JsonNode depth = server.patch("/v1/queues/" + Server.encoded(name), Server.JSON.createObjectNode().put("paused", paused)).path("depth");
      out().println(name + (paused ? " is paused: " : " is active: ") + depth.path("queued").asText() + " queued, " + depth.path("claimed").asText()
          + " claimed." + (paused && depth.path("claimed").asLong() > 0 ? " Claimed jobs keep running." : ""));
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

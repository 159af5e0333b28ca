package dev.agwp.cli.webhooks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.JsonListing;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp webhooks}. */
@Command(
    name = "webhooks",
    description = "Lists webhooks with their delivery position and last error.",
    subcommands = {WebhooksCommand.SetOne.class, WebhooksCommand.Pause.class, WebhooksCommand.Resume.class, WebhooksCommand.Remove.class})
public final class WebhooksCommand extends JsonListing {
  private static Stream<JsonNode> all(Server server) {
    return server.list("/v1/webhooks?page_size=1000", "webhooks");
  }

  @Override
  protected List<JsonNode> items(Server server) {
    return all(server).toList();
  }

  @Override
  protected String pluralNoun() {
    return "webhooks";
  }

  @Override
  protected Table table(List<JsonNode> webhooks, Server server) {
    Table table = new Table("WEBHOOK", "STATE", "QUEUE", "URL", "LAST EVENT", "LAST ERROR").truncate("URL", 30).wrapLastColumn()
        .hide("LAST EVENT").hide("QUEUE").hide("URL");
    webhooks.forEach(
        each -> table.row(each.path("webhook").asText(), each.path("paused").asBoolean() ? "paused" : each.has("last_error") ? "failing" : "ok",
            each.path("queue").asText(), each.path("url").asText(), each.path("after").asText(), each.path("last_error").asText()));
    return table;
  }

  /** What is done to one webhook. */
  private abstract static class Change extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "WEBHOOK", description = "Webhook name.")
    String name;

    final String path() {
      return "/v1/webhooks/" + Server.encoded(name);
    }

    final int patch(Server server, ObjectNode change) {
      JsonNode webhook = server.patch(path(), change);
      err().println(name + (webhook.path("paused").asBoolean() ? " is paused. Delivery will resume" : " is active. Delivery continues")
          + " after event " + webhook.path("after") + ".");
      return DONE;
    }
  }

  @Command(name = "set", description = "Creates or updates a webhook. The secret of a new webhook is printed only once.")
  static final class SetOne extends Change {
    private static final int SECRET_BYTES = 32;

    @Parameters(index = "1", paramLabel = "URL", description = "Destination URL. The server must allow its host with --webhook-host.")
    private String url;

    @Option(names = "--queue", paramLabel = "NAME", description = "Send only events of this queue; empty means all queues (default for a new "
        + "webhook: all).")
    private String queue;

    @Option(names = "--kinds", paramLabel = "KINDS",
        description = "Send only these event kinds, such as job_completed,job_failed; empty means all except heartbeats (the default for a new "
            + "webhook).")
    private String kinds;

    @Option(names = "--new-secret", description = "Rotate the secret and print the new one. Deliveries are also signed with the old secret for 24 "
        + "hours.")
    private boolean newSecret;

    @Override
    protected int run(Server server) {
      if ("".equals(queue)) {
        err().println("--queue is empty, which means the events of all queues.");
      }
      ObjectNode change = Server.JSON.createObjectNode().put("url", url).put("queue", queue).put("kinds", kinds);
      if (!newSecret && all(server).anyMatch(each -> each.path("webhook").asText().equals(name))) {
        return patch(server, change);
      }
      byte[] random = new byte[SECRET_BYTES];
      new SecureRandom().nextBytes(random);
      try {
        patch(server, change.put("secret", "whsec_" + Base64.getEncoder().encodeToString(random)));
      } catch (CallFailed failed) {
        if (failed.mayPass()) {
          err().println("The server may have stored a secret that was not printed: run the command again with --new-secret.");
        }
        throw failed;
      }
      out().println(change.path("secret").asText());
      return DONE;
    }
  }

  @Command(name = "pause", description = "Pauses delivery. Events wait until the webhook is resumed.")
  static final class Pause extends Change {
    @Override
    protected int run(Server server) {
      server.get(path());
      return patch(server, Server.JSON.createObjectNode().put("paused", true));
    }
  }

  @Command(name = "resume", description = "Resumes delivery immediately for a paused or failing webhook.")
  static final class Resume extends Change {
    @Option(names = "--after", paramLabel = "SEQ", description = "Continue after this event, to replay or skip events (default: the current "
        + "position).")
    private Long after;

    @Override
    protected int run(Server server) {
      server.get(path());
      return patch(server, Server.JSON.createObjectNode().put("paused", false).put("after", after));
    }
  }

  @Command(name = "remove", description = "Removes a webhook.")
  static final class Remove extends Change {
    @Override
    protected int run(Server server) {
      out().println("Removed: " + Server.text(server.post(path() + "/remove", null)));
      return DONE;
    }
  }
}

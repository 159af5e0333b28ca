package dev.agwp.cli.webhooks;

import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListWebhooksQuery;
import dev.agwp.sdk.model.UpdateWebhookRequest;
import dev.agwp.sdk.model.Webhook;
import dev.agwp.sdk.nullness.Nullable;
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
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class WebhooksCommand extends Listing<Webhook> {
  private static Stream<Webhook> all(Server server) {
    return server.api().listWebhooksAll(new ListWebhooksQuery().pageSize(1000)).stream();
  }

  @Override
  protected List<Webhook> items(Server server) {
    return all(server).toList();
  }

  @Override
  protected String pluralNoun() {
    return "webhooks";
  }

  @Override
  protected Table table(List<Webhook> webhooks, Server server) {
    Table table = new Table("WEBHOOK", "STATE", "QUEUE", "URL", "LAST EVENT", "LAST ERROR").truncate("URL", 30).wrapLastColumn()
        .hide("LAST EVENT").hide("QUEUE").hide("URL");
    webhooks.forEach(each -> table.row(each.getWebhook(), each.getPaused() ? "paused" : each.getLastError() != null ? "failing" : "ok",
        each.getQueue(), each.getUrl(), each.getAfter(), each.getLastError()));
    return table;
  }

  /** A command that changes one webhook. */
  private abstract static class Change extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "WEBHOOK", description = "Webhook name.")
    String name;

    final int update(Server server, UpdateWebhookRequest change) {
      Webhook webhook = server.api().updateWebhook(name, change);
      err().println(name + (webhook.getPaused() ? " is paused. Delivery will resume" : " is active. Delivery continues") + " after event "
          + webhook.getAfter() + ".");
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
    private @Nullable String queue;

    @Option(names = "--kinds", paramLabel = "KINDS",
        description = "Send only these event kinds, such as job_completed,job_failed; empty means all except heartbeats (the default for a new "
            + "webhook).")
    private @Nullable String kinds;

    @Option(names = "--new-secret", description = "Rotate the secret and print the new one. Deliveries are also signed with the old secret for 24 "
        + "hours.")
    private boolean newSecret;

    @Override
    protected int run(Server server) {
      if ("".equals(queue)) {
        err().println("--queue is empty, which means the events of all queues.");
      }
      UpdateWebhookRequest change = new UpdateWebhookRequest().url(url).queue(queue).kinds(kinds);
      if (!newSecret && all(server).anyMatch(each -> each.getWebhook().equals(name))) {
        return update(server, change);
      }
      byte[] random = new byte[SECRET_BYTES];
      new SecureRandom().nextBytes(random);
      try {
        update(server, change.secret("whsec_" + Base64.getEncoder().encodeToString(random)));
      } catch (AgwpException failed) {
        if (server.explain(failed).mayPass()) {
          err().println("The server may have stored a secret that was not printed: run the command again with --new-secret.");
        }
        throw failed;
      }
      out().println(change.getSecret());
      return DONE;
    }
  }

  @Command(name = "pause", description = "Pauses delivery. Events wait until the webhook is resumed.")
  static final class Pause extends Change {
    @Override
    protected int run(Server server) {
      server.api().getWebhook(name);
      return update(server, new UpdateWebhookRequest().paused(true));
    }
  }

  @Command(name = "resume", description = "Resumes delivery immediately for a paused or failing webhook.")
  static final class Resume extends Change {
    @Option(names = "--after", paramLabel = "SEQ", description = "Continue after this event, to replay or skip events (default: the current "
        + "position).")
    private @Nullable Long after;

    @Override
    protected int run(Server server) {
      server.api().getWebhook(name);
      return update(server, new UpdateWebhookRequest().paused(false).after(after));
    }
  }

  @Command(name = "remove", description = "Removes a webhook.")
  static final class Remove extends Change {
    @Override
    protected int run(Server server) {
      out().println("Removed: " + Json.line(server.api().removeWebhook(name)));
      return DONE;
    }
  }
}

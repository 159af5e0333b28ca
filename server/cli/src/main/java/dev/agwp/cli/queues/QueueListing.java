package dev.agwp.cli.queues;

import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.model.Queue;
import dev.agwp.sdk.model.QueueDepth;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.List;

/** The listing that both {@code agwp queues} and {@code agwp queues list} print. */
abstract class QueueListing extends Listing<Queue> {
  static final String DESCRIPTION =
      "Lists queues with their job counts by state and outcome, the wait of the oldest claimable job, their demand and halted sequences.";

  @Override
  protected List<Queue> items(Server server) {
    return QueuesCommand.all(server.api());
  }

  @Override
  protected String pluralNoun() {
    return "queues";
  }

  @Override
  protected Table table(List<Queue> queues, Server server) {
    Table table = new Table("QUEUE", "STATE", "QUEUED", "OLDEST", "CLAIMED", "PASSED", "FAILED", "DEAD", "CANCELLED", "DEMAND", "HALTED")
        .omitIfEmpty("HALTED").hide("CANCELLED").hide("DEMAND").hide("PASSED").hide("OLDEST");
    for (Queue queue : queues) {
      QueueDepth depth = queue.getDepth();
      Long age = queue.getOldestClaimableAgeSeconds();
      table.row(queue.getQueue(), queue.getPaused() ? "paused" : "active", depth.getQueued(),
          age == null ? null : DisplayText.length(Duration.ofSeconds(age)), depth.getClaimed(), depth.getPassed(), depth.getFailed(), depth.getDead(),
          depth.getCancelled(), queue.getDemand(), queue.getHaltedSequences());
    }
    return table;
  }
}

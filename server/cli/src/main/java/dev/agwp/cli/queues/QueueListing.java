package dev.agwp.cli.queues;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.cli.client.JsonListing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.List;

/** The listing that both {@code agwp queues} and {@code agwp queues list} print. */
abstract class QueueListing extends JsonListing {
  static final String DESCRIPTION =
      "Lists queues with their job counts by state and outcome, the wait of the oldest claimable job, and their demand.";

  @Override
  protected List<JsonNode> items(Server server) {
    return QueuesCommand.all(server).toList();
  }

  @Override
  protected String pluralNoun() {
    return "queues";
  }

  @Override
  protected Table table(List<JsonNode> queues, Server server) {
    Table table = new Table("QUEUE", "STATE", "QUEUED", "OLDEST", "CLAIMED", "PASSED", "FAILED", "DEAD", "CANCELLED", "DEMAND")
        .hide("CANCELLED").hide("DEMAND").hide("PASSED").hide("OLDEST");
    for (JsonNode queue : queues) {
      JsonNode depth = queue.path("depth");
      JsonNode age = queue.path("oldest_claimable_age_seconds");
      table.row(queue.path("queue").asText(), queue.path("paused").asBoolean() ? "paused" : "active", depth.path("queued").asText(),
          age.isNumber() ? DisplayText.length(Duration.ofSeconds(age.asLong())) : null, depth.path("claimed").asText(), depth.path("passed").asText(),
          depth.path("failed").asText(), depth.path("dead").asText(), depth.path("cancelled").asText(), queue.path("demand").asText());
    }
    return table;
  }
}

package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.cli.Table;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The listing that both {@code agwp queues} and {@code agwp queues list} print. */
abstract class QueueListing extends Listing {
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
    // A server before 1.9.0 does not count outcomes.
    boolean hasOutcomes = queues.stream().allMatch(queue -> queue.path("depth").has("passed"));
    List<String> counts =
        hasOutcomes ? List.of("claimed", "passed", "failed", "dead", "cancelled") : List.of("claimed", "succeeded", "dead", "cancelled");
    // A server before 1.10.0 does not report demand.
    List<String> extras = queues.stream().allMatch(queue -> queue.has("demand")) ? List.of("demand") : List.of();
    Stream<String> headings = Stream.concat(counts.stream(), extras.stream()).map(name -> name.toUpperCase(Locale.ROOT));
    Table table = new Table(Stream.concat(Stream.of("QUEUE", "STATE", "QUEUED", "OLDEST"), headings).toArray(String[]::new));
    table.hide("CANCELLED");
    extras.forEach(name -> table.hide(name.toUpperCase(Locale.ROOT)));
    table.hide(hasOutcomes ? "PASSED" : "SUCCEEDED").hide("OLDEST");
    for (JsonNode queue : queues) {
      JsonNode depth = queue.path("depth");
      JsonNode age = queue.path("oldest_claimable_age_seconds");
      Stream<String> cells = Stream.of(queue.path("queue").asText(), queue.path("paused").asBoolean() ? "paused" : "active",
          depth.path("queued").asText(), age.isNumber() ? Table.length(Duration.ofSeconds(age.asLong())) : null);
      Stream<JsonNode> numbers = Stream.concat(counts.stream().map(depth::path), extras.stream().map(queue::path));
      table.row(Stream.concat(cells, numbers.map(JsonNode::asText)).toArray(String[]::new));
    }
    return table;
  }
}

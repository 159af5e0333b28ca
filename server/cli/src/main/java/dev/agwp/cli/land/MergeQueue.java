package dev.agwp.cli.land;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.spec.text.DisplayText;
import java.text.Normalizer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A place in the line of those who land on one branch. A wait for a lease ends after a minute and loses its place, so each lander renews a ticket,
 * which is a lease on a path of its own. The live ticket with the lowest fencing token may then lease the turn. The leases only save wasted gates;
 * the push's compare-and-swap is what keeps the branch correct.
 */
final class MergeQueue implements AutoCloseable {
  private static final String TURN = "turn";
  private static final int MAX_NAME_LENGTH = 180;
  private static final int MAX_DESCRIPTION_LENGTH = 120;

  private final Server server;
  private final String repo;
  private final String holder = "land-" + UUID.randomUUID();
  private final Duration ttl;
  private final List<JsonNode> leases = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService renewer = Executors.newSingleThreadScheduledExecutor();
  private Optional<JsonNode> ticket = Optional.empty();
  private Optional<JsonNode> turn = Optional.empty();

  /** @param background a second client, because a client serves one thread */
  MergeQueue(Server server, Server background, String repository, String branch, Duration ttl) {
    String name = repository + "/" + branch;
    this.server = server;
    this.repo = "agwp-land/" + name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH)).replaceAll("[^A-Za-z0-9._:/@-]", "-");
    this.ttl = ttl;
    long period = ttl.toMillis() / 4;
    var unused = renewer.scheduleWithFixedDelay(() -> leases.forEach(lease -> renew(background, lease)), period, period, TimeUnit.MILLISECONDS);
  }

  /**
   * Takes a ticket if this lander has none, and tries to take the turn. A lander that has lost its turn keeps its ticket.
   *
   * @param description what others see of this lander
   * @return who is ahead, oldest first; empty if this lander has the turn
   */
  List<String> poll(String description) {
    if (turn.isPresent() && hasTurn()) {
      return List.of();
    }
    turn.ifPresent(leases::remove);
    turn = Optional.empty();
    if (ticket.isEmpty()) {
      String text = Normalizer.normalize(DisplayText.printable(description), Normalizer.Form.NFC).replaceAll("[/\\\\]", " ");
      ticket = Optional.of(acquire("tickets/" + holder + "/" + text.replaceFirst("(.{" + MAX_DESCRIPTION_LENGTH + "}).+", "$1"), "ticket"));
    }
    List<String> ahead = ahead(ticket.get().path("fencing_token").asLong());
    try {
      turn = ahead.isEmpty() ? Optional.of(acquire(TURN, TURN)) : Optional.empty();
      return ahead;
    } catch (CallFailed failed) {
      if (!failed.isConflict()) {
        throw failed;
      }
      return List.of("the change that is landing now");
    }
  }

  /** Returns false only if the server says that another lander has taken the turn. */
  boolean hasTurn() {
    return turn.isPresent() && renew(server, turn.get());
  }

  /** Leases are listed newest first, with all past ones. No ticket was live before that of the latest turn, so the search ends there. */
  private List<String> ahead(long token) {
    Deque<String> ahead = new ArrayDeque<>();
    Optional<String> latestTurn = Optional.empty();
    Iterator<JsonNode> all = server.list("/v1/leases?page_size=100&repo=" + Server.encoded(repo), "leases").iterator();
    while (all.hasNext()) {
      JsonNode lease = all.next();
      String path = lease.at("/paths/0").asText();
      if (path.equals(TURN)) {
        latestTurn = latestTurn.or(() -> Optional.of(lease.path("holder").asText()));
        continue;
      }
      if (lease.path("state").asText().equals("held") && lease.path("fencing_token").asLong() < token) {
        ahead.push(path.substring(path.lastIndexOf('/') + 1));
      }
      if (latestTurn.equals(Optional.of(lease.path("holder").asText()))) {
        break;
      }
    }
    return List.copyOf(ahead);
  }

  private JsonNode acquire(String path, String requestId) {
    ObjectNode request =
        Server.JSON.createObjectNode().put("repo", repo).put("holder", holder).put("ttl_seconds", ttl.toSeconds()).put("request_id", requestId);
    request.putArray("paths").add(path);
    JsonNode lease = server.ask("/v1/leases", request);
    leases.add(lease);
    return lease;
  }

  private boolean renew(Server client, JsonNode lease) {
    try {
      call(client, lease, "renew", Server.JSON.createObjectNode().put("ttl_seconds", ttl.toSeconds()));
      return true;
    } catch (CallFailed failed) {
      return !failed.isConflict() && !failed.isNotFound();
    }
  }

  private void call(Server client, JsonNode lease, String operation, ObjectNode request) {
    client.ask("/v1/leases/" + lease.path("lease_id").asText() + "/" + operation,
        request.put("holder", holder).set("fencing_token", lease.get("fencing_token")));
  }

  /** Releases the turn before the ticket, so that the next lander finds the turn free. */
  @Override
  public void close() {
    renewer.shutdownNow();
    for (JsonNode lease : Stream.concat(turn.stream(), ticket.stream()).toList()) {
      try {
        call(server, lease, "release", Server.JSON.createObjectNode());
      } catch (CallFailed failed) {
        // The lease is lost already, or expires by itself.
      }
    }
  }
}

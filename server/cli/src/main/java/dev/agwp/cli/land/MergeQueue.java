package dev.agwp.cli.land;

import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.model.AcquireLeaseRequest;
import dev.agwp.sdk.model.Lease;
import dev.agwp.sdk.model.ReleaseLeaseRequest;
import dev.agwp.sdk.model.RenewLeaseRequest;
import dev.agwp.spec.text.DisplayText;
import java.text.Normalizer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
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
  private final int ttlSeconds;
  private final List<Lease> leases = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService renewer = Executors.newSingleThreadScheduledExecutor();
  private Optional<Lease> ticket = Optional.empty();
  private Optional<Lease> turn = Optional.empty();

  MergeQueue(Server server, String repository, String branch, Duration ttl) {
    String name = repository + "/" + branch;
    this.server = server;
    this.repo = "agwp-land/" + name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH)).replaceAll("[^A-Za-z0-9._:/@-]", "-");
    this.ttlSeconds = (int) Math.min(ttl.toSeconds(), Integer.MAX_VALUE);
    long period = ttl.toMillis() / 4;
    var unused = renewer.scheduleWithFixedDelay(() -> leases.forEach(this::renew), period, period, TimeUnit.MILLISECONDS);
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
    List<String> ahead = ahead(ticket.get().getFencingToken());
    try {
      turn = ahead.isEmpty() ? Optional.of(acquire(TURN, TURN)) : Optional.empty();
      return ahead;
    } catch (AgwpException failed) {
      if (!server.explain(failed).isConflict()) {
        throw failed;
      }
      return List.of("the change that is landing now");
    }
  }

  /** Returns false only if the server says that another lander has taken the turn. */
  boolean hasTurn() {
    return turn.isPresent() && renew(turn.get());
  }

  /** Leases are listed newest first, with all past ones. No ticket was live before that of the latest turn, so the search ends there. */
  private List<String> ahead(long token) {
    Deque<String> ahead = new ArrayDeque<>();
    Optional<String> latestTurn = Optional.empty();
    for (Lease lease : server.api().listLeasesAll(new ListLeasesQuery().repo(repo).pageSize(100))) {
      String path = lease.getPaths().get(0);
      if (path.equals(TURN)) {
        latestTurn = latestTurn.or(() -> Optional.of(lease.getHolder()));
        continue;
      }
      if (lease.getState().equals("held") && lease.getFencingToken() < token) {
        ahead.push(path.substring(path.lastIndexOf('/') + 1));
      }
      if (latestTurn.equals(Optional.of(lease.getHolder()))) {
        break;
      }
    }
    return List.copyOf(ahead);
  }

  private Lease acquire(String path, String requestId) {
    Lease lease = server.api()
        .acquireLease(new AcquireLeaseRequest().repo(repo).holder(holder).paths(List.of(path)).ttlSeconds(ttlSeconds).requestId(requestId));
    leases.add(lease);
    return lease;
  }

  private boolean renew(Lease lease) {
    try {
      server.api().renewLease(lease.getLeaseId(),
          new RenewLeaseRequest().holder(holder).fencingToken(lease.getFencingToken()).ttlSeconds(ttlSeconds));
      return true;
    } catch (AgwpException | CallFailed cause) {
      CallFailed failed = server.explain(cause);
      return !failed.isConflict() && !failed.isNotFound();
    }
  }

  /** Releases the turn before the ticket, so that the next lander finds the turn free. */
  @Override
  public void close() {
    renewer.shutdownNow();
    for (Lease lease : Stream.concat(turn.stream(), ticket.stream()).toList()) {
      try {
        server.api().releaseLease(lease.getLeaseId(), new ReleaseLeaseRequest().holder(holder).fencingToken(lease.getFencingToken()));
      } catch (AgwpException | CallFailed failed) {
        // The lease is lost already, or expires by itself.
      }
    }
  }
}

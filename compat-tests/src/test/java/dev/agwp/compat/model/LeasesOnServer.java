package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListIntegrationsQuery;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.model.AcquireLeaseRequest;
import dev.agwp.sdk.model.IntegrateRequest;
import dev.agwp.sdk.model.Integration;
import dev.agwp.sdk.model.Lease;
import dev.agwp.sdk.model.ReleaseLeaseRequest;
import dev.agwp.sdk.model.RenewLeaseRequest;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** A repo on a real server, to whose leases happens what happened to those of the model. */
public final class LeasesOnServer implements OnServer.Movable {
  public static final String DIGEST = "sha256:" + "ab".repeat(32);
  public static final int LONG_SECONDS = 3600;

  private final String repo = UUID.randomUUID().toString();
  private final Map<Long, String> idOfToken = new HashMap<>();
  private final Set<String> integrated = new HashSet<>();
  private AgwpClient client;
  private Connection database;
  private int changes;

  LeasesOnServer(AgwpClient client, Connection database) {
    this.client = client;
    this.database = database;
  }

  @Override
  public void moveTo(AgwpClient client, Connection database) {
    this.client = client;
    this.database = database;
  }

  @Override
  public String take(Step step) {
    String leaseId = idOfToken.get(step.of());
    try {
      return switch (step.call()) {
        case "acquire" -> acquire(step);
        case "renew" -> applied(client.renewLease(leaseId,
            new RenewLeaseRequest().holder(step.by()).fencingToken(step.of()).ttlSeconds(LONG_SECONDS)));
        case "release" -> applied(client.releaseLease(leaseId, new ReleaseLeaseRequest().holder(step.by()).fencingToken(step.of())));
        case "integrate" -> integrate(step, step.of(), changes + 1);
        case "integrate again" -> integrate(step, Long.parseLong(token(step, step.rows("changes").get((int) step.of() - 1))), step.of());
        case "lease runs out" -> runOut(leaseId);
        default -> throw new AssertionError("nobody knows how to " + step.call());
      };
    } catch (AgwpException refused) {
      return refused.reason();
    }
  }

  @Override
  public void isAsAfter(Step step, String steps) {
    assertThat(client.listLeasesAll(new ListLeasesQuery().repo(repo))).as(steps)
        .map(lease -> List.of(lease.getFencingToken().toString(), lease.getHolder(), lease.getPaths().get(0), lease.getState().toString()))
        .containsExactlyInAnyOrderElementsOf(step.rows("leases").stream().filter(lease -> !lease.get("state").equals("lost"))
            .map(LeasesOnServer::asSeen).toList());
    assertThat(client.listIntegrationsAll(new ListIntegrationsQuery().repo(repo))).as(steps)
        .map(change -> List.of(change.getFencingTokens().get(0).toString(), change.getPaths().get(0)))
        .containsExactlyInAnyOrderElementsOf(step.rows("changes").stream().map(change -> List.of(token(step, change), change.get("path"))).toList());
    changes = step.rows("changes").size();
  }

  /** After a restore it is no longer the number of the lease. */
  private static String token(Step step, Map<String, String> change) {
    return step.rows("leases").get(Integer.parseInt(change.get("lease")) - 1).get("token");
  }

  /** Whether one that ran out has been ended a caller learns only by renewing it. */
  private static List<String> asSeen(Map<String, String> lease) {
    return List.of(lease.get("token"), "local|" + lease.get("holder"), lease.get("path"), lease.get("state").replaceAll("ran out|ended", "expired"));
  }

  private static String applied(Lease lease) {
    return "applied";
  }

  private String acquire(Step step) {
    Lease lease = client.acquireLease(
        new AcquireLeaseRequest().repo(repo).holder(step.by()).paths(List.of(step.on())).requestId("r" + step.of()).ttlSeconds(LONG_SECONDS));
    return idOfToken.put(lease.getFencingToken(), lease.getLeaseId()) == null ? "given" : "given before";
  }

  private String integrate(Step step, long token, long request) {
    Integration change = client.integrate(new IntegrateRequest().repo(repo).holder(step.by()).paths(List.of(step.on())).changeDigest(DIGEST)
        .fencingTokens(List.of(token)).requestId("r" + request));
    return integrated.add(change.getIntegrationId()) ? "applied" : "applied before";
  }

  private String runOut(String leaseId) {
    try (PreparedStatement update = database.prepareStatement("update lease set expires_at = 1 where lease_id = ?")) {
      update.setString(1, leaseId);
      return update.executeUpdate() == 1 ? "applied" : "no such lease";
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }
}

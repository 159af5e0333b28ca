package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListIntegrationsQuery;
import dev.agwp.sdk.model.AcquireLeaseRequest;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.IntegrateRequest;
import dev.agwp.sdk.model.Integration;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.model.Validation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** A repo on a real server, to whose changes happens what happened to those of the model. Each is validated on a queue of its own. */
final class IntegrationsOnServer implements OnServer {
  private static final String AUTHOR = "author";
  private static final int SOON_SECONDS = 10;

  private final AgwpClient client;
  private final String repo = UUID.randomUUID().toString();
  private final List<Integration> changes = new ArrayList<>();
  private final long token;

  IntegrationsOnServer(AgwpClient client) {
    this.client = client;
    token = client.acquireLease(new AcquireLeaseRequest().repo(repo).holder(AUTHOR).paths(List.of("d/")).ttlSeconds(LeasesOnServer.LONG_SECONDS))
        .getFencingToken();
  }

  @Override
  public String take(Step step) {
    Integration of = step.of() == 0 ? null : changes.get((int) step.of() - 1);
    try {
      switch (step.call()) {
        case "integrate" -> integrate(step.on(), of);
        case "complete" -> complete(of);
        case "cancel" -> client.cancelJob(of.getJobId());
        case "retry" -> client.retryJob(of.getJobId());
        default -> throw new AssertionError("nobody knows how to " + step.call());
      }
      return "applied";
    } catch (AgwpException refused) {
      return refused.reason();
    }
  }

  @Override
  public void isAsAfter(Step step, String steps) {
    assertThat(client.listIntegrationsAll(new ListIntegrationsQuery().repo(repo)).stream().sorted(Comparator.comparing(Integration::getSequence)))
        .as(steps).map(change -> List.of(change.getPaths().get(0), change.getState().toString()))
        .isEqualTo(step.rows("changes").stream().map(change -> List.of(change.get("path"), change.get("state"))).toList());
  }

  /** @param base null for none */
  private void integrate(String path, Integration base) {
    changes.add(client.integrate(new IntegrateRequest().repo(repo).holder(AUTHOR).paths(List.of(path)).changeDigest(LeasesOnServer.DIGEST)
        .fencingTokens(List.of(token)).base(base == null ? null : base.getIntegrationId())
        .validation(new Validation().queue(repo + "." + (changes.size() + 1)))));
  }

  private void complete(Integration change) {
    client.claimJob(new ClaimJobRequest().queues(List.of(repo + "." + change.getSequence())).worker("w").waitSeconds(SOON_SECONDS));
    client.completeJob(change.getJobId(), new CompleteJobRequest().worker("w").outcome(JobOutcome.PASSED));
  }
}

package dev.agwp.compat.faults.callers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** What several holders do to one path in each of some repos, and soon in others, so that each history is short. */
public final class LeaseCalls {
  private static final int ACQUIRES_A_REPO = 15;
  /** So many at a time that leases run out before all is over. */
  private static final int REPOS = 16;
  /** What no lease of a repo is given in so few calls. */
  private static final long NO_TOKEN = 1_000;
  private static final String PATH = "src/main.c";

  private final String repos;
  private final AtomicInteger acquires = new AtomicInteger();
  private final Recent<Lease> leases = new Recent<>(2 * REPOS);

  /** @param run no other run on the same cluster has the number */
  public LeaseCalls(long run) {
    repos = "run-" + run + "/";
  }

  private record Lease(String repo, String leaseId, String holder, long token) {}

  public void step(Session caller) {
    Lease lease = leases.any(caller.random);
    int dice = caller.random.nextInt(10);
    if (lease == null || dice < 4) {
      acquire(caller, repos + (acquires.incrementAndGet() / (REPOS * ACQUIRES_A_REPO) * REPOS + caller.random.nextInt(REPOS)));
    } else if (dice < 6) {
      ofHolder(caller, lease, Action.RENEW, "renew");
    } else if (dice < 8) {
      ofHolder(caller, lease, Action.GIVE_BACK, "release");
    } else {
      ObjectNode body = Session.body().put("repo", lease.repo()).put("holder", lease.holder()).put("change_digest", "sha256:" + "ab".repeat(32));
      body.putArray("paths").add(PATH);
      body.putArray("fencing_tokens").add(lease.token());
      caller.keep(caller.post("/v1/integrations", body, lease.repo(), Action.INTEGRATE, lease.holder(), lease.token(), null));
    }
  }

  private void acquire(Session caller, String repo) {
    String holder = "h" + caller.random.nextInt(2);
    ObjectNode body = Session.body().put("repo", repo).put("holder", holder).put("ttl_seconds", JobCalls.LEASE_SECONDS)
        .put("request_id", UUID.randomUUID().toString());
    // The folder or the file: either is in the way of the other.
    body.putArray("paths").add(caller.random.nextBoolean() ? PATH : "src/");
    for (int tries = 0; tries < 2; tries++) {
      Call call = caller.post("/v1/leases", body, repo, Action.ACQUIRE, holder, null, null);
      Long token = call.isOk() ? call.toldNumber("fencing_token") : null;
      caller.keep(call.of(repo, Action.ACQUIRE, token, call.told()));
      if (call.isOk()) {
        leases.add(new Lease(repo, call.told("lease_id"), holder, token));
      }
      if (call.isOk() || call.isRefused()) {
        return;
      }
    }
  }

  private static void ofHolder(Session caller, Lease lease, Action action, String word) {
    long token = caller.random.nextInt(10) == 0 ? NO_TOKEN : lease.token();
    ObjectNode body = Session.body().put("holder", lease.holder()).put("fencing_token", token);
    if (action == Action.RENEW) {
      body.put("ttl_seconds", JobCalls.LEASE_SECONDS);
    }
    caller.keep(caller.post("/v1/leases/" + lease.leaseId() + "/" + word, body, lease.repo(), action, lease.holder(), token, null));
  }
}

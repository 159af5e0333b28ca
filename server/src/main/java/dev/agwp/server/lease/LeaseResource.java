package dev.agwp.server.lease;

import dev.agwp.server.api.LeasesApi;
import dev.agwp.server.http.message.Answer;
import dev.agwp.server.message.AcquireLeaseRequest;
import dev.agwp.server.message.Lease;
import dev.agwp.server.message.ListLeasesResponse;
import dev.agwp.server.message.ReleaseLeaseRequest;
import dev.agwp.server.message.RenewLeaseRequest;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The operations on leases over HTTP. */
public final class LeaseResource implements LeasesApi {
  private static final int CREATED = 201;

  private final AcquireLease acquire;
  private final RenewLease renew;
  private final ReleaseLease release;
  private final ReadLeases read;

  /** @param freed told the repo in which paths have become free */
  public LeaseResource(Database database, LeaseWaiters waiters, Consumer<String> freed) {
    acquire = new AcquireLease(database, waiters);
    renew = new RenewLease(database);
    release = new ReleaseLease(database, freed);
    read = new ReadLeases(database);
  }

  @Override
  public CompletionStage<Lease> acquireLease(RequestContext context, AcquireLeaseRequest message) {
    return acquire.run(context, message).thenApply(granted -> {
      if (granted.isNew()) {
        Answer.status(context, CREATED);
      }
      return granted.lease().toMessage();
    });
  }

  @Override
  public ListLeasesResponse listLeases(RequestContext context, String repo, Integer pageSize, String pageToken) {
    return read.page(context, repo, pageSize, pageToken);
  }

  @Override
  public Lease renewLease(RequestContext context, String leaseId, RenewLeaseRequest message) {
    return renew.run(context, leaseId, message);
  }

  @Override
  public Lease releaseLease(RequestContext context, String leaseId, ReleaseLeaseRequest message) {
    return release.run(context, leaseId, message);
  }
}

package dev.agwp.server.lease.integration;

import dev.agwp.server.api.IntegrationsApi;
import dev.agwp.server.http.message.Answer;
import dev.agwp.server.job.EnqueueJob;
import dev.agwp.server.message.IntegrateRequest;
import dev.agwp.server.message.Integration;
import dev.agwp.server.message.ListIntegrationsResponse;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;

/** The operations on integrations over HTTP. */
public final class IntegrationResource implements IntegrationsApi {
  private static final int CREATED = 201;

  private final Integrate integrate;
  private final ReadIntegrations read;

  /** @param enqueue puts the jobs that validate changes on their queues */
  public IntegrationResource(Database database, EnqueueJob enqueue) {
    integrate = new Integrate(database, enqueue);
    read = new ReadIntegrations(database);
  }

  @Override
  public Integration integrate(RequestContext context, IntegrateRequest message) {
    Integrate.Integrated integrated = integrate.run(context, message);
    if (integrated.stored()) {
      Answer.status(context, CREATED);
    }
    return integrated.integration();
  }

  @Override
  public ListIntegrationsResponse listIntegrations(RequestContext context, String repo, Integer pageSize, String pageToken) {
    return read.page(context, repo, pageSize, pageToken);
  }

  @Override
  public Integration getIntegration(RequestContext context, String integrationId) {
    return read.one(context, integrationId);
  }
}

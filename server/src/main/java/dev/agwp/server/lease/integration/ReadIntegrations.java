package dev.agwp.server.lease.integration;

import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;

import dev.agwp.server.archive.Removed;
import dev.agwp.server.http.message.Page;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.message.Integration;
import dev.agwp.server.message.ListIntegrationsResponse;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import java.nio.charset.StandardCharsets;

/** getIntegration and listIntegrations. */
final class ReadIntegrations {
  private static final int PAGE_SIZE_DEFAULT = 100;
  private static final String LIST = "integrations:";

  private final Database database;

  ReadIntegrations(Database database) {
    this.database = database;
  }

  Integration one(RequestContext context, String integrationId) {
    return database.read(context.deadline(), tx -> {
      IntegrationRow integration = IntegrationMapper.of(tx).find(integrationId);
      if (integration != null) {
        context.memory().requireRecord(integration.paths().getBytes(StandardCharsets.UTF_8).length);
        return integration.toMessage();
      }
      throw Removed.INTEGRATION.isAsOld(tx, integrationId)
          ? new ApiException(NOT_FOUND,
              "integration " + integrationId + " is no longer kept: retention deletes finished integrations of this age")
              .because(Reason.REMOVED)
          : new ApiException(NOT_FOUND, "no integration has the id " + integrationId).because(Reason.UNKNOWN_INTEGRATION);
    });
  }

  ListIntegrationsResponse page(RequestContext context, String repo, Integer pageSize, String pageToken) {
    int integrationsMax = pageSize == null ? PAGE_SIZE_DEFAULT : pageSize;
    long beforeSequence = pageToken == null ? Long.MAX_VALUE : PageToken.readNumber(pageToken, LIST);
    return database.browse(context.deadline(), tx -> {
      Page page = Page.of(context.memory(), LIST, IntegrationMapper.of(tx).sizes(repo, beforeSequence, integrationsMax + 1), integrationsMax);
      return new ListIntegrationsResponse()
          .integrations(IntegrationMapper.of(tx).list(repo, page.newest(), page.oldest()).stream().map(IntegrationRow::toMessage).toList())
          .nextPageToken(page.nextToken());
    });
  }
}

package dev.agwp.server.lease;

import dev.agwp.server.http.message.Page;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.message.ListLeasesResponse;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;

/** listLeases. */
final class ReadLeases {
  private static final int PAGE_SIZE_DEFAULT = 100;
  private static final String LIST = "leases:";

  private final Database database;

  ReadLeases(Database database) {
    this.database = database;
  }

  ListLeasesResponse page(RequestContext context, String repo, Integer pageSize, String pageToken) {
    int leasesMax = pageSize == null ? PAGE_SIZE_DEFAULT : pageSize;
    long beforeToken = pageToken == null ? Long.MAX_VALUE : PageToken.readNumber(pageToken, LIST);
    return database.browse(context.deadline(), tx -> {
      Page page = Page.of(context.memory(), LIST, LeaseMapper.of(tx).sizes(repo, beforeToken, leasesMax + 1), leasesMax);
      return new ListLeasesResponse()
          .leases(LeaseMapper.of(tx).list(repo, page.newest(), page.oldest()).stream().map(LeaseRow::toMessage).toList())
          .nextPageToken(page.nextToken());
    });
  }
}

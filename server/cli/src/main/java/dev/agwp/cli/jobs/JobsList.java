package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.model.Job;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code agwp jobs list}. */
@Command(name = "list", description = "Lists jobs, newest first.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsList extends Listing<Job> {
  private static final int DEFAULT_LIMIT = 100;
  private static final int MAX_PAGE_SIZE = 1000;

  @Mixin
  private JobFilter filter;

  @Mixin
  private IdentifierFilter identifiers;

  @Option(names = "--limit", paramLabel = "N", description = "Maximum number of results (default: " + DEFAULT_LIMIT + ", or all with --json).")
  private Optional<Integer> specifiedLimit = Optional.empty();

  @Override
  protected List<Job> items(Server server) {
    int limit = specifiedLimit.orElse(DEFAULT_LIMIT);
    if (limit < 1) {
      throw wrong("--limit must be 1 or more, got " + limit);
    }
    List<Job> jobs = jobs(server, Math.min(limit, MAX_PAGE_SIZE - 1) + 1).limit(limit + 1L).toList();
    if (jobs.size() <= limit) {
      return jobs;
    }
    err().println("Showing only the newest " + limit + ". To see other jobs, raise --limit or add a filter.");
    return jobs.subList(0, limit);
  }

  @Override
  protected Optional<Stream<Job>> unlimitedItems(Server server) {
    return specifiedLimit.isPresent() ? Optional.empty() : Optional.of(jobs(server, MAX_PAGE_SIZE));
  }

  private Stream<Job> jobs(Server server, int pageSize) {
    return server.api().listJobsAll(identifiers.addTo(filter.query(server), server).pageSize(pageSize)).stream();
  }

  @Override
  protected String pluralNoun() {
    return "jobs";
  }

  @Override
  protected Table table(List<Job> jobs, Server server) {
    return JobTable.of(jobs, server.now());
  }
}

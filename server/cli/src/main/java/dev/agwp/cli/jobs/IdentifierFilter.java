package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.nullness.Nullable;
import picocli.CommandLine.Option;

/** The filters of listings by name, key, ID and halt. Bulk operations do not have them. */
final class IdentifierFilter {
  @Option(names = "--name", paramLabel = "NAME", description = "Only jobs with this name, such as a check's.")
  private @Nullable String name;

  @Option(names = "--name-contains", paramLabel = "TEXT", description = "Only jobs whose name contains this text, in any letter case.")
  private @Nullable String namePart;

  @Option(names = "--unique-key", paramLabel = "KEY", description = "Only jobs with this unique key.")
  private @Nullable String uniqueKey;

  @Option(names = "--concurrency-key", paramLabel = "KEY", description = "Only jobs with this concurrency key.")
  private @Nullable String concurrencyKey;

  @Option(names = "--sequence-key", paramLabel = "KEY", description = "Only jobs with this sequence key.")
  private @Nullable String sequenceKey;

  @Option(names = "--halting", description = "Only dead or failed jobs that halt their sequence.")
  private boolean halting;

  @Option(names = "--id", paramLabel = "END", description = "Only jobs whose ID ends with this string, as the dashboard shows it.")
  private @Nullable String idSuffix;

  @Option(names = "--parent", paramLabel = "JOB", description = "Only the children of this job. " + ShortIds.JOB_HELP)
  private @Nullable String parentId;

  ListJobsQuery addTo(ListJobsQuery query, Server server) {
    return query.name(name).nameContains(namePart).uniqueKey(uniqueKey).concurrencyKey(concurrencyKey).sequenceKey(sequenceKey).idSuffix(idSuffix)
        .haltsSequence(halting ? true : null).parentId(parentId == null ? null : ShortIds.job(server, parentId));
  }
}

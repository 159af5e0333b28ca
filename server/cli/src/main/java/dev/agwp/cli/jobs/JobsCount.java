package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.CountJobsQuery;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.JobGroup;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code agwp jobs count}. */
@Command(name = "count", description = "Counts jobs by group, largest group first.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsCount extends Listing<JobGroup> {
  @Option(names = "--by", paramLabel = "FIELD", defaultValue = "state",
      description = "Group by state, queue, type, outcome, error_reason, worker or label (default: ${DEFAULT-VALUE}).")
  private String by;

  @Mixin
  private JobFilter filter;

  @Mixin
  private IdentifierFilter identifiers;

  @Override
  protected List<JobGroup> items(Server server) {
    ListJobsQuery jobs = identifiers.addTo(filter.query(server), server);
    Map<String, Long> counts = count(server, jobs, by);
    if (by.equals("state") && !isJson() && counts.containsKey(JobState.SUCCEEDED)) {
      Map<String, Long> outcomes = count(server, jobs, "outcome");
      outcomes.remove("");
      counts.remove(JobState.SUCCEEDED);
      counts.putAll(outcomes);
    }
    return counts.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .map(count -> new JobGroup().value(count.getKey()).jobs(count.getValue())).toList();
  }

  private static Map<String, Long> count(Server server, ListJobsQuery jobs, String groupBy) {
    CountJobsQuery query = new CountJobsQuery().groupBy(groupBy).queue(jobs.getQueue()).type(jobs.getType()).state(jobs.getState())
        .labels(jobs.getLabels()).worker(jobs.getWorker()).outcome(jobs.getOutcome()).errorReason(jobs.getErrorReason()).text(jobs.getText())
        .createdAfter(jobs.getCreatedAfter()).createdBefore(jobs.getCreatedBefore()).name(jobs.getName()).nameContains(jobs.getNameContains())
        .uniqueKey(jobs.getUniqueKey()).concurrencyKey(jobs.getConcurrencyKey()).sequenceKey(jobs.getSequenceKey()).idSuffix(jobs.getIdSuffix())
        .parentId(jobs.getParentId()).haltsSequence(jobs.getHaltsSequence());
    Map<String, Long> counts = new TreeMap<>();
    server.api().countJobsAll(query).forEach(group -> counts.merge(Objects.toString(group.getValue(), ""), group.getJobs(), Long::sum));
    return counts;
  }

  @Override
  protected String pluralNoun() {
    return "jobs";
  }

  @Override
  protected Table table(List<JobGroup> groups, Server server) {
    Table table = new Table("JOBS", by.toUpperCase(Locale.ROOT)).wrapLastColumn();
    groups.forEach(group -> table.row(group.getJobs(), group.getValue()));
    return table;
  }
}

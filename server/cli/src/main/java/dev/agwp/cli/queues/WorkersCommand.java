package dev.agwp.cli.queues;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.agwp.cli.audit.AuditLog;
import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.Queries.ListWorkersQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.WorkerInfo;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.spec.text.DisplayText;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code agwp workers}. */
@Command(name = "workers",
    description = "Lists workers that were seen in the last 10 minutes, hold jobs, or called without a fencing token in the last 30 days.")
public final class WorkersCommand extends Listing<WorkersCommand.Row> {
  @Option(names = "--busy", description = "List only workers that hold jobs. With --json, the output is empty if no job is claimed.")
  private boolean busy;

  /** A line of {@code --json}. Scripts test whether a field is present, so a count of 0 is omitted. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Row(String worker, @Nullable Long claims, @JsonProperty("heard_at") @Nullable OffsetDateTime heardAt,
      @JsonProperty("unfenced_calls") @Nullable Long unfencedCalls, @JsonProperty("last_unfenced_at") @Nullable OffsetDateTime lastUnfencedAt,
      @Nullable String principal, @Nullable String label, @JsonProperty("last_seen_at") @Nullable OffsetDateTime lastSeenAt,
      @Nullable List<String> queues) {}

  private record Tally(long count, OffsetDateTime latest) {
    Tally plus(Tally other) {
      return new Tally(count + other.count, latest.isAfter(other.latest) ? latest : other.latest);
    }
  }

  @Override
  protected List<Row> items(Server server) {
    AgwpClient api = server.api();
    Map<String, Tally> claims = api.listJobsAll(new ListJobsQuery().state("claimed").pageSize(1000)).stream()
        .collect(Collectors.toMap(Job::getClaimedBy, job -> new Tally(1, job.getUpdatedAt()), Tally::plus));
    Map<String, Tally> unfenced = QueuesCommand.all(api).stream()
        .flatMap(queue -> Stream.ofNullable(api.getQueue(queue.getQueue()).getUnfencedCalls())).flatMap(List::stream)
        .collect(Collectors.toMap(calls -> AuditLog.caller(calls.getPrincipal(), calls.getWorker()),
            calls -> new Tally(calls.getCalls(), calls.getLastAt()), Tally::plus));
    Map<String, WorkerInfo> seen = api.listWorkersAll(new ListWorkersQuery().pageSize(1000)).stream()
        .collect(Collectors.toMap(info -> AuditLog.caller(info.getPrincipal(), info.getWorker()), info -> info, (earlier, later) -> later));
    return Stream.of(claims.keySet(), unfenced.keySet(), seen.keySet()).flatMap(Set::stream).distinct().sorted()
        .filter(name -> !busy || claims.containsKey(name))
        .map(name -> new Row(name, get(claims, name, Tally::count), get(claims, name, Tally::latest), get(unfenced, name, Tally::count),
            get(unfenced, name, Tally::latest), get(seen, name, WorkerInfo::getPrincipal), get(seen, name, WorkerInfo::getWorker),
            get(seen, name, WorkerInfo::getLastSeenAt), get(seen, name, WorkerInfo::getQueues)))
        .toList();
  }

  private static <V, T> @Nullable T get(Map<String, V> byWorker, String name, Function<V, T> field) {
    return Optional.ofNullable(byWorker.get(name)).map(field).orElse(null);
  }

  @Override
  protected String pluralNoun() {
    return "workers";
  }

  @Override
  protected Table table(List<Row> workers, Server server) {
    Table table = new Table("WORKER", "CLAIMS", "LAST SEEN", "UNFENCED CALLS", "LAST UNFENCED", "QUEUES").wrapLastColumn()
        .hide("LAST UNFENCED").hide("UNFENCED CALLS");
    workers.forEach(row -> table.row(row.worker, Objects.requireNonNullElse(row.claims, 0), ageOfLatest(server, row.lastSeenAt, row.heardAt),
        row.unfencedCalls, ageOfLatest(server, row.lastUnfencedAt), row.queues == null ? "" : String.join(",", row.queues)));
    return table;
  }

  private static String ageOfLatest(Server server, @Nullable OffsetDateTime... times) {
    return Stream.of(times).filter(Objects::nonNull).max(Comparator.naturalOrder()).map(time -> DisplayText.age(time.toInstant(), server.now()))
        .orElse("");
  }
}

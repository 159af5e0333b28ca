package dev.agwp.server.job.graph;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.job.graph.DependencyMapper.Edge;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.storage.Transaction;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The jobs of one call, of which some come after others (ADR-0050). */
public final class JobGraph {
  /** So that one call keeps neither the one writer of SQLite nor the graphs of others waiting for long. */
  private static final int EDGES_MAX = 10_000;

  private final List<NewJob> jobs;
  private final IntFunction<String> within;
  private final Map<String, Integer> placeByName = new HashMap<>();
  /** For each place, the previous place with the same sequence. */
  private final Map<Integer, Integer> previousInSequence = new HashMap<>();
  /** Places in the call, each behind all that it comes after. */
  private final Set<Integer> order = new LinkedHashSet<>();

  /**
   * @param within what the request has before the names of the fields of the job at a place
   * @throws ApiException {@code invalid_argument} for a name that two have, a cycle, or too many dependencies
   */
  public JobGraph(List<NewJob> jobs, IntFunction<String> within) {
    this.jobs = jobs;
    this.within = within;
    if (jobs.stream().mapToInt(job -> job.after().size()).sum() > EDGES_MAX) {
      throw new ApiException(INVALID_ARGUMENT, "jobs must have at most " + EDGES_MAX + " entries in after in total; send the remaining jobs, "
          + "with dependencies by id, in another call").at("jobs");
    }
    Map<List<String>, Integer> lastInSequence = new HashMap<>();
    for (int place = 0; place < jobs.size(); place++) {
      if (jobs.get(place).sequence() != null) {
        previousInSequence.put(place, lastInSequence.put(List.of(jobs.get(place).queue(), jobs.get(place).sequence().key()), place));
      }
      String name = jobs.get(place).name();
      if (name != null && placeByName.put(name, place) != null) {
        throw refusal(place, "name", "must be unique within the batch, got " + Quoted.text(name));
      }
    }
    for (int place = 0; place < jobs.size(); place++) {
      putInOrder(place, new LinkedHashSet<>());
    }
  }

  /** Whether any of them has a name, or comes after another job. */
  public static boolean isAmong(List<NewJob> jobs) {
    return jobs.stream().anyMatch(job -> job.name() != null || !job.after().isEmpty());
  }

  private void putInOrder(int place, Set<Integer> path) {
    if (order.contains(place)) {
      return;
    }
    if (!path.add(place)) {
      String cycle = path.stream().dropWhile(each -> each != place).map(each -> label(each) + " after ").collect(Collectors.joining());
      throw refusal(place, "after", "must not form a cycle, got " + cycle + label(place));
    }
    if (previousInSequence.get(place) != null) {
      putInOrder(previousInSequence.get(place), path);
    }
    for (String before : jobs.get(place).after()) {
      if (placeByName.containsKey(before)) {
        putInOrder(placeByName.get(before), path);
      }
    }
    path.remove(place);
    order.add(place);
  }

  private String label(int place) {
    return jobs.get(place).name() == null ? "jobs[" + place + "]" : jobs.get(place).name();
  }

  /** Returns the jobs, each after its dependencies and its predecessor in a sequence. */
  public List<NewJob> inOrder() {
    return order.stream().map(jobs::get).toList();
  }

  /** Returns the jobs of the call that others name in {@code after}. */
  public List<NewJob> namedDependencies() {
    return jobs.stream().flatMap(job -> job.after().stream()).map(placeByName::get).filter(Objects::nonNull).distinct().map(jobs::get).toList();
  }

  /**
   * Locks the stored jobs that the call depends on, in one statement and before any unique key, so that two calls do not wait for each other.
   *
   * @param namedIds the stored jobs that stand for named dependencies
   * @return the IDs of the jobs that exist and that the caller may see
   */
  public Set<String> lockDependencies(Transaction tx, Collection<String> namedIds) {
    Set<String> linked = new HashSet<>();
    link(tx, Stream.concat(namedIds.stream(), jobs.stream().flatMap(job -> job.after().stream()).filter(each -> !placeByName.containsKey(each)))
        .toList(), linked);
    return linked;
  }

  /** Returns the job with IDs in place of names. {@code idOf} gives the ID of a job of the call, or of the stored job that stands for it. */
  public NewJob withIds(NewJob job, Function<NewJob, String> idOf) {
    return job.comingAfter(
        job.after().stream().map(each -> placeByName.containsKey(each) ? idOf.apply(jobs.get(placeByName.get(each))) : each).distinct().toList());
  }

  /**
   * Adds the edges of the jobs that were stored.
   *
   * @param stored results of {@link #withIds}
   * @param linked the result of {@link #lockDependencies}
   * @throws ApiException {@code invalid_argument} if a dependency does not exist, or the caller may not see it
   */
  public void addEdges(Transaction tx, List<NewJob> stored, Set<String> linked) {
    List<Edge> edges = stored.stream().flatMap(job -> job.after().stream().map(id -> new Edge(job.jobId(), id))).toList();
    link(tx, edges.stream().map(Edge::afterId).toList(), linked);
    for (Edge edge : edges) {
      if (!linked.contains(edge.afterId())) {
        throw refusal(jobs.stream().map(NewJob::jobId).toList().indexOf(edge.jobId()), "after",
            "must contain names of jobs in this batch or ids of stored jobs, got " + Quoted.text(edge.afterId()));
      }
    }
    if (!edges.isEmpty()) {
      DependencyMapper.of(tx).add(edges);
    }
  }

  /** Adds those to {@code linked} that there are, and that the caller may see. */
  private void link(Transaction tx, List<String> jobIds, Set<String> linked) {
    String[] others = jobIds.stream().filter(id -> !linked.contains(id)).distinct().toArray(String[]::new);
    if (others.length > 0) {
      NamePatterns visible = jobs.get(0).caller().queues();
      DependencyMapper.of(tx).link(others).stream().filter(job -> visible.allow(job.queue())).forEach(job -> linked.add(job.jobId()));
    }
  }

  private ApiException refusal(int place, String field, String why) {
    return new ApiException(INVALID_ARGUMENT, within.apply(place) + field + " " + why).at(within.apply(place) + field);
  }
}

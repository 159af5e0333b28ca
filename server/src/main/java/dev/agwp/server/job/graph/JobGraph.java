package dev.agwp.server.job.graph;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.job.graph.DependencyMapper.Edge;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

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

  /**
   * Stores them in their order: a name stands for the job that is alive under its unique key, where there is one.
   *
   * @param storeOrFind answers for each job that one, or the one it has stored
   * @return in the order of the call
   * @throws ApiException {@code invalid_argument} when one comes after a job that there is not, or that its caller may not see
   */
  public List<JobRow> store(Transaction tx, Function<List<NewJob>, List<JobRow>> storeOrFind) {
    Set<String> linked = new HashSet<>();
    // At once, in the order of the database: two calls that name the same ones each in its own would wait for each other.
    link(tx, jobs.stream().flatMap(job -> job.after().stream()).filter(each -> !placeByName.containsKey(each)).toList(), linked);
    JobRow[] rows = storeInOrder(tx, storeOrFind, linked);
    // One that is found stays as it is, though retention may have removed some that it comes after.
    List<Integer> stored = order.stream().filter(place -> jobs.get(place).isStoredAs(rows[place])).toList();
    List<Edge> edges = stored.stream().flatMap(place -> afterIds(place, rows).stream().map(id -> new Edge(rows[place].jobId(), id))).toList();
    link(tx, edges.stream().map(Edge::afterId).toList(), linked);
    stored.forEach(place -> checkKept(place, afterIds(place, rows), linked));
    if (!edges.isEmpty()) {
      DependencyMapper.of(tx).add(edges);
    }
    return List.of(rows);
  }

  /** As many at once as there can be: the ID is unknown in advance only for a job that may exist already. */
  private JobRow[] storeInOrder(Transaction tx, Function<List<NewJob>, List<JobRow>> storeOrFind, Set<String> linked) {
    JobRow[] rows = new JobRow[jobs.size()];
    Deque<Integer> left = new ArrayDeque<>(order);
    while (!left.isEmpty()) {
      List<Integer> places = new ArrayList<>();
      while (!left.isEmpty() && !afterIds(left.peek(), rows).contains(null)) {
        places.add(left.remove());
      }
      // Those that others can see are locked before the unique keys of the jobs after them, as by a call that names their ids.
      link(tx, places.stream().flatMap(place -> jobs.get(place).after().stream()).map(placeByName::get)
          .filter(before -> before != null && rows[before] != null && !jobs.get(before).isStoredAs(rows[before]))
          .map(before -> rows[before].jobId()).toList(), linked);
      Iterator<JobRow> found =
          storeOrFind.apply(places.stream().map(place -> jobs.get(place).comingAfter(afterIds(place, rows))).toList()).iterator();
      places.forEach(place -> rows[place] = found.next());
    }
    return rows;
  }

  /** Of the jobs that the one at a place comes after; null for one that is not known yet. */
  private List<String> afterIds(int place, JobRow[] rows) {
    return jobs.get(place).after().stream().map(each -> placeByName.containsKey(each) ? id(placeByName.get(each), rows) : each).distinct().toList();
  }

  private String id(int place, JobRow[] rows) {
    if (rows[place] != null) {
      return rows[place].jobId();
    }
    return jobs.get(place).mayExist() ? null : jobs.get(place).jobId();
  }

  /** Adds those to {@code linked} that there are, and that the caller may see. */
  private void link(Transaction tx, List<String> jobIds, Set<String> linked) {
    String[] others = jobIds.stream().filter(id -> !linked.contains(id)).distinct().toArray(String[]::new);
    if (others.length > 0) {
      NamePatterns visible = jobs.get(0).caller().queues();
      DependencyMapper.of(tx).link(others).stream().filter(job -> visible.allow(job.queue())).forEach(job -> linked.add(job.jobId()));
    }
  }

  private void checkKept(int place, List<String> afterIds, Set<String> linked) {
    for (String id : afterIds) {
      if (!linked.contains(id)) {
        throw refusal(place, "after", "must contain names of jobs in this batch or ids of stored jobs, got " + Quoted.text(id));
      }
    }
  }

  private ApiException refusal(int place, String field, String why) {
    return new ApiException(INVALID_ARGUMENT, within.apply(place) + field + " " + why).at(within.apply(place) + field);
  }
}

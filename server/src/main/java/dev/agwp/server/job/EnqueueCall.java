package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;
import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.job.deadline.StartDeadlines;
import dev.agwp.server.job.graph.JobGraph;
import dev.agwp.server.job.idempotency.RequestIds;
import dev.agwp.server.job.sequence.Sequences;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobMapper.UniqueKey;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.request.RequestMemory;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Stores the jobs of one call in one transaction. Locks request IDs first, then sequences, then jobs. */
final class EnqueueCall {
  /** A unique key can be freed between the rejected insert and the lookup. Each such race costs one more try. */
  private static final int MAX_UNIQUE_KEY_TRIES = 5;
  /** Existing jobs are in memory before their size is known, so few are read at a time. */
  private static final int LOOKUP_BATCH_SIZE = 16;

  private final JobWrites writes;
  private final RequestMemory memory;
  private final List<NewJob> jobs;
  private final RequestIds requests;
  private final IntFunction<String> prefix;
  private final Map<String, Integer> placeById = new HashMap<>();
  @Nullable
  private final JobGraph graph;

  /** @param prefix the path of the job at a place in the call, such as {@code jobs[3].} */
  EnqueueCall(JobWrites writes, RequestMemory memory, List<NewJob> jobs, RequestIds requests, IntFunction<String> prefix) {
    this.writes = writes;
    this.memory = memory;
    this.jobs = jobs;
    this.requests = requests;
    this.prefix = prefix;
    this.graph = JobGraph.isAmong(jobs) ? new JobGraph(jobs, prefix) : null;
    jobs.forEach(job -> placeById.put(job.jobId(), placeById.size()));
  }

  /** Returns one row for each job, in order: the new job, the job of its request ID, or the unfinished job with its unique key. */
  List<JobRow> store(Transaction tx) {
    Map<String, JobRow> resent = requests.reserve(tx, memory);
    Sequences sequences = Sequences.lock(tx, writes, jobs.stream().filter(job -> !resent.containsKey(job.jobId())).toList());
    List<JobRow> rows = graph == null ? store(tx, jobs, resent, sequences) : graph.store(tx, some -> store(tx, some, resent, sequences));
    sequences.finish();
    if (jobs.stream().anyMatch(job -> !job.after().isEmpty())) {
      // A dependency may have finished already.
      writes.dependenciesChanged(tx);
    }
    return reread(tx, rows);
  }

  private List<JobRow> store(Transaction tx, List<NewJob> some, Map<String, JobRow> resent, Sequences sequences) {
    List<NewJob> fresh = some.stream().filter(job -> !resent.containsKey(job.jobId())).toList();
    Map<NewJob, JobRow> rows = fresh.isEmpty() ? new IdentityHashMap<>() : writes.enqueue(tx, fresh);
    rows.putAll(findByUniqueKeys(tx, fresh.stream().filter(job -> !rows.containsKey(job)).toList()));
    for (NewJob job : fresh) {
      if (!rows.containsKey(job)) {
        rows.put(job, insertOrFind(tx, job));
      }
    }
    // A job that insertOrFind inserted comes later in the job table than in the call.
    fresh.stream().sorted(comparingLong(job -> requireNonNull(rows.get(job)).seq()))
        .forEach(job -> applyOptions(tx, job, requireNonNull(rows.get(job)), sequences));
    return some.stream().map(job -> resent.getOrDefault(job.jobId(), rows.get(job))).toList();
  }

  private void applyOptions(Transaction tx, NewJob job, JobRow row, Sequences sequences) {
    if (!job.isStoredAs(row)) {
      checkSameType(job, row);
      requests.deduplicated(tx, job, row);
      return;
    }
    Long startBy = job.submission().startBy();
    // A job that can never run must not supersede others.
    if (job.sequence() != null && (startBy == null || !StartDeadlines.isLate(row, startBy))) {
      sequences.append(job, row, prefix.apply(requireNonNull(placeById.get(job.jobId()))));
    }
    if (startBy != null) {
      StartDeadlines.add(tx, writes, row, startBy);
    }
  }

  /** A job of another type does other work, so it cannot stand in for the requested job. */
  private void checkSameType(NewJob job, JobRow existing) {
    if (job.type() != null && existing.type() != null && !job.type().equals(existing.type())) {
      String field = prefix.apply(requireNonNull(placeById.get(job.jobId()))) + "unique_key";
      throw new ApiException(ALREADY_EXISTS, field + " " + Quoted.text(job.uniqueKey()) + " is in use by a job of the type " + existing.type()
          + "; the types of a queue share its keys, so include the type in the key").at(field);
    }
  }

  /** Sequences and deadlines change jobs after their insertion. */
  private List<JobRow> reread(Transaction tx, List<JobRow> rows) {
    String[] changed = jobs.stream().filter(job -> job.sequence() != null || job.submission().startBy() != null).map(NewJob::jobId)
        .toArray(String[]::new);
    if (changed.length == 0) {
      return rows;
    }
    Map<String, JobRow> current = JobRow.byId(JobMapper.of(tx).findByIds(changed));
    return rows.stream().map(row -> current.getOrDefault(row.jobId(), row)).toList();
  }

  /** Omits a job whose key is free again. */
  private Map<NewJob, JobRow> findByUniqueKeys(Transaction tx, List<NewJob> rejected) {
    IdentityHashMap<NewJob, JobRow> existing = new IdentityHashMap<>();
    for (int from = 0; from < rejected.size(); from += LOOKUP_BATCH_SIZE) {
      Map<UniqueKey, List<NewJob>> byKey = rejected.stream().skip(from).limit(LOOKUP_BATCH_SIZE)
          .collect(groupingBy(job -> new UniqueKey(job.queue(), job.uniqueKey())));
      for (JobRow row : JobMapper.of(tx).findLiveByUniqueKeys(List.copyOf(byKey.keySet()))) {
        for (NewJob job : requireNonNull(byKey.get(new UniqueKey(row.queue(), row.uniqueKey())))) {
          // The existing job's payload may be far larger than the request's.
          memory.requireRow(job.jobId(), row.bytes());
          existing.put(job, row);
        }
      }
    }
    return existing;
  }

  private JobRow insertOrFind(Transaction tx, NewJob job) {
    for (int tries = 0; tries < MAX_UNIQUE_KEY_TRIES; tries++) {
      JobRow existing = findByUniqueKeys(tx, List.of(job)).get(job);
      if (existing != null) {
        return existing;
      }
      List<JobRow> stored = JobMapper.of(tx).enqueue(List.of(job));
      if (!stored.isEmpty()) {
        AuditLog.add(tx, JobEvents.enqueued(job, stored.get(0)));
        return stored.get(0);
      }
    }
    throw new ApiException(UNAVAILABLE,
        "jobs with the unique key " + Quoted.text(job.uniqueKey()) + " are being created and finished concurrently; try again");
  }
}

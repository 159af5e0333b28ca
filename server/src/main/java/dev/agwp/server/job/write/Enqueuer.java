package dev.agwp.server.job.write;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;
import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.contract.PayloadValidator;
import dev.agwp.server.job.graph.JobGraph;
import dev.agwp.server.job.sequence.SequenceAppender;
import dev.agwp.server.job.store.DeadlineMapper;
import dev.agwp.server.job.store.DeadlineMapper.StartDeadline;
import dev.agwp.server.job.store.EnqueueMapper;
import dev.agwp.server.job.store.EnqueueMapper.Inserted;
import dev.agwp.server.job.store.EnqueueMapper.Label;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobMapper.KeyHolder;
import dev.agwp.server.job.store.JobMapper.UniqueKey;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.queue.JobCounts;
import dev.agwp.server.request.RequestMemory;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stores the jobs of one {@link EnqueueCall}, with the same number of statements for any number of jobs. Locks request IDs first, then sequences,
 * then jobs. The maps are keyed by the ID that a job has if it is stored.
 */
final class Enqueuer {
  /** A unique key can be freed between the rejected insert and the lookup. Each such race costs one more try. */
  private static final int MAX_UNIQUE_KEY_TRIES = 5;

  private final Transaction tx;
  private final JobWrites writes;
  private final EnqueueCall call;
  private final Map<String, Integer> places = new HashMap<>();
  private final Map<String, Inserted> inserted = new HashMap<>();
  /** The IDs of the jobs that have the request IDs of resent jobs. */
  private final Map<String, String> originalIds = new HashMap<>();
  /** The IDs of the jobs that have the unique keys of duplicates. */
  private final Map<String, String> holderIds = new HashMap<>();

  Enqueuer(Transaction tx, JobWrites writes, EnqueueCall call) {
    this.tx = tx;
    this.writes = writes;
    this.call = call;
    call.jobs().forEach(job -> places.put(job.jobId(), places.size()));
  }

  /** Returns each new job, and the existing job of each duplicate if the call asks for it. */
  Map<String, JobRow> store() {
    JobGraph graph = call.graph();
    originalIds.putAll(call.requestIds().reserve(tx));
    List<NewJob> fresh = (graph == null ? call.jobs() : graph.inOrder()).stream().filter(job -> !originalIds.containsKey(job.jobId())).toList();
    SequenceAppender sequences = new SequenceAppender(tx, fresh);
    Set<String> linked = graph == null ? Set.of() : graph.lockDependencies(tx, existingIds(graph.namedDependencies()));
    insert(fresh);
    checkContracts(fresh);

    List<NewJob> stored = fresh.stream().filter(job -> inserted.containsKey(job.jobId()))
        .sorted(comparingLong(job -> requireNonNull(inserted.get(job.jobId())).seq()))
        .map(job -> graph == null ? job : graph.withIds(job, this::idOf)).toList();
    Map<String, JobRow> rows = define(stored);
    if (graph != null) {
      graph.addEdges(tx, stored, linked);
      // A dependency may have finished already.
      writes.wakeups().dependenciesChanged(tx);
    }
    applySequencesAndDeadlines(stored, rows, sequences);
    writes.wakeups().queued(tx, rows.values().stream().map(JobRow::header).toList());
    addExistingJobs(rows);
    return rows;
  }

  private String idOf(NewJob job) {
    return originalIds.getOrDefault(job.jobId(), holderIds.getOrDefault(job.jobId(), job.jobId()));
  }

  private List<String> existingIds(List<NewJob> jobs) {
    return Stream.concat(jobs.stream().map(job -> originalIds.get(job.jobId())).filter(Objects::nonNull), findHolders(jobs).values().stream())
        .toList();
  }

  private void insert(List<NewJob> jobs) {
    List<NewJob> left = jobs;
    for (int tries = 0; !left.isEmpty(); tries++) {
      if (tries == MAX_UNIQUE_KEY_TRIES) {
        throw keyChangesTooFast(left.get(0));
      }
      EnqueueMapper.of(tx).insert(left.stream().map(EnqueueMapper.State::of).toList()).forEach(row -> inserted.put(row.jobId(), row));
      if (call.memory() == null) {
        return;
      }
      List<NewJob> rejected = left.stream().filter(job -> !inserted.containsKey(job.jobId())).toList();
      holderIds.putAll(findHolders(rejected));
      left = rejected.stream().filter(job -> !holderIds.containsKey(job.jobId())).toList();
    }
    call.requestIds().deduplicated(tx, holderIds);
  }

  /** A job whose unique key is in use is validated too, although it is not stored. A resent job was validated when it was stored. */
  private void checkContracts(List<NewJob> jobs) {
    Map<String, Integer> ofDuplicates =
        PayloadValidator.revisions(tx, jobs.stream().filter(job -> holderIds.containsKey(job.jobId())).map(NewJob::queue).toList());
    writes.payloads().checkNew(tx, jobs, job -> {
      Inserted row = inserted.get(job.jobId());
      return row == null ? ofDuplicates.get(job.queue()) : row.contractRevision();
    }, this::prefix);
  }

  private Map<String, String> findHolders(List<NewJob> jobs) {
    Map<UniqueKey, List<NewJob>> byKey = jobs.stream().filter(job -> job.uniqueKey() != null)
        .collect(groupingBy(job -> new UniqueKey(job.queue(), job.uniqueKey())));
    Map<String, String> holders = new HashMap<>();
    if (!byKey.isEmpty()) {
      for (KeyHolder holder : JobMapper.of(tx).findByUniqueKeys(List.copyOf(byKey.keySet()))) {
        requireNonNull(byKey.get(new UniqueKey(holder.queue(), holder.uniqueKey()))).forEach(job -> holders.put(job.jobId(), holder.jobId()));
      }
    }
    return holders;
  }

  /** Stores the definitions, labels, counts and audit events of the inserted jobs. */
  private Map<String, JobRow> define(List<NewJob> jobs) {
    Map<String, JobRow> rows = new LinkedHashMap<>();
    for (NewJob job : jobs) {
      JobRow row = JobRow.of(job, requireNonNull(inserted.get(job.jobId())));
      rows.put(job.jobId(), row);
      JobCounts.addJobs(tx, job.queue(), 1);
      AuditLog.add(tx, JobEvents.enqueued(job, row));
    }
    if (!rows.isEmpty()) {
      EnqueueMapper.of(tx).addDefinitions(rows.values().stream().map(EnqueueMapper.Definition::of).toList());
    }
    List<Label> labels = rows.values().stream().flatMap(row -> Label.of(row.seq(), row.labels())).toList();
    if (!labels.isEmpty()) {
      EnqueueMapper.of(tx).addLabels(labels);
    }
    return rows;
  }

  /** These change jobs after their insertion, so the rows are read again. A job that arrives late is dead before any worker can claim it. */
  private void applySequencesAndDeadlines(List<NewJob> jobs, Map<String, JobRow> rows, SequenceAppender sequences) {
    List<StartDeadline> deadlines = new ArrayList<>();
    List<String> lateIds = new ArrayList<>();
    Set<String> changedIds = new HashSet<>();
    for (NewJob job : jobs) {
      JobRow row = requireNonNull(rows.get(job.jobId()));
      Long startBy = job.submission().startBy();
      boolean late = startBy != null && startBy <= row.createdAt();
      if (late) {
        lateIds.add(job.jobId());
      } else if (startBy != null) {
        deadlines.add(new StartDeadline(job.jobId(), startBy));
      }
      // A job that can never run must not supersede others, but it does halt its sequence.
      if (job.sequence() != null && (!late || job.sequence().haltOnFailure())) {
        sequences.add(job, row, prefix(job));
        changedIds.add(job.jobId());
      }
    }
    writes.wakeups().queued(tx, sequences.store(superseded -> writes.cancel(tx, superseded)));
    if (!changedIds.isEmpty()) {
      // A predecessor may finish while this transaction holds the sequence's lock.
      writes.wakeups().sequencesChanged(tx);
    }
    if (!deadlines.isEmpty()) {
      DeadlineMapper.of(tx).add(deadlines);
    }
    writes.expireUnstarted(tx, lateIds);
    changedIds.addAll(lateIds);
    if (!changedIds.isEmpty()) {
      rows.putAll(JobRow.byId(JobMapper.of(tx).findByIds(changedIds.toArray(String[]::new))));
    }
  }

  private void addExistingJobs(Map<String, JobRow> rows) {
    RequestMemory memory = call.memory();
    List<NewJob> duplicates = call.jobs().stream().filter(job -> !rows.containsKey(job.jobId())).toList();
    if (memory == null || duplicates.isEmpty()) {
      return;
    }
    // The existing jobs may be far larger than the request, so their sizes are checked before they are read.
    String[] ids = duplicates.stream().map(this::idOf).distinct().toArray(String[]::new);
    Map<String, Long> sizes = JobMapper.of(tx).sizes(ids).stream().collect(toMap(JobMapper.Size::jobId, JobMapper.Size::bytes));
    duplicates.forEach(job -> memory.requireRow(job.jobId(), sizes.getOrDefault(idOf(job), 0L)));
    Map<String, JobRow> existing = JobRow.byId(JobMapper.of(tx).findByIds(ids));
    for (NewJob job : duplicates) {
      JobRow row = existing.get(idOf(job));
      boolean resent = originalIds.containsKey(job.jobId());
      if (row == null) {
        throw resent ? call.requestIds().deleted(job, idOf(job)) : keyChangesTooFast(job);
      }
      if (!resent) {
        checkSameType(job, row);
      }
      rows.put(job.jobId(), row);
    }
  }

  /** A job of another type does other work, so it cannot stand in for the requested job. */
  private void checkSameType(NewJob job, JobRow existing) {
    if (job.type() != null && existing.type() != null && !job.type().equals(existing.type())) {
      String field = prefix(job) + "unique_key";
      throw new ApiException(ALREADY_EXISTS, field + " " + Quoted.text(job.uniqueKey()) + " is in use by a job of the type " + existing.type()
          + "; the types of a queue share its keys, so include the type in the key").at(field);
    }
  }

  private String prefix(NewJob job) {
    return call.prefix().apply(requireNonNull(places.get(job.jobId())));
  }

  private static ApiException keyChangesTooFast(NewJob job) {
    return new ApiException(UNAVAILABLE, "jobs with the unique key " + Quoted.text(job.uniqueKey())
        + " are being created and finished concurrently; try again");
  }
}

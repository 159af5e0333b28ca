package dev.agwp.server.job.store;

import static java.util.stream.Collectors.groupingBy;

import dev.agwp.server.http.page.Page;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.ibatis.annotations.Param;

/** The statements of JobMapper.xml. A null row means refused: nothing was changed. */
public interface JobMapper {
  static JobMapper of(Transaction tx) {
    return tx.mapper(JobMapper.class);
  }

  /** The jobs that were stored; none for one whose unique key is taken. */
  List<JobRow> enqueue(@Param("rows") List<NewJob> jobs);

  /** On PostgreSQL alone. @param alone whether to wait until no other transaction has the lock; else only for one that has it alone */
  int lockUniqueKeys(@Param("alone") boolean alone);

  JobRow findLiveByUniqueKey(@Param("queue") String queue, @Param("uniqueKey") String uniqueKey);

  record UniqueKey(String queue, String key) {}

  /** Those that there are, in any order. */
  List<JobRow> findLiveByUniqueKeys(@Param("rows") List<UniqueKey> keys);

  /**
   * The first ones that are due; of large ones on SQLite fewer.
   *
   * @param dueAtMin before which none is looked for, here and in {@link #millisUntilDue}
   */
  List<SettledJob> settleDue(@Param("dueAtMin") long dueAtMin, @Param("jobsMax") int jobsMax);

  /** Those of them that are queued again, for later. */
  List<String> backOff(@Param("names") String[] expiredJobIds);

  Long millisUntilDue(@Param("dueAtMin") long dueAtMin);

  /**
   * In no particular order: RETURNING has none. In {@link JobRow#CLAIM_ORDER} the first are those of the first request.
   *
   * @param maxJobs what each of the requests wants
   * @param jobsMax what all of them want
   */
  List<JobRow> claim(
      @Param("queue") String queue, @Param("rows") List<Claiming> requests, @Param("maxJobs") int maxJobs, @Param("jobsMax") int jobsMax);

  /** As {@link #claim}, from several queues. */
  List<JobRow> claimFromAny(@Param("queues") List<String> queues, @Param("rows") List<Claiming> requests, @Param("maxJobs") int maxJobs,
      @Param("jobsMax") int jobsMax);

  /** As {@link #claimFromAny}, on PostgreSQL alone. @param byQueue all its priorities, the highest first */
  List<JobRow> claimFromBookmarks(@Param("byQueue") Map<String, List<Stretch>> byQueue, @Param("rows") List<Claiming> requests,
      @Param("maxJobs") int maxJobs, @Param("jobsMax") int jobsMax);

  /**
   * As {@link #claim}, from queues of which some are limited; {@link dev.agwp.server.queue.LimitedQueues#lock} comes before.
   *
   * @param after null for all jobs; else only those of its priority that come after it in claim order. SQLite enters the index at the first
   *     with its {@code run_at}
   * @param below those of lower priorities instead: the index is entered at one place, and has these behind the others
   */
  List<JobRow> claimLimited(@Param("queues") List<String> queues, @Param("rows") List<Claiming> requests, @Param("maxJobs") int maxJobs,
      @Param("jobsMax") int jobsMax, @Param("after") JobRow after, @Param("below") boolean below);

  /** As {@code Job.waiting_for} in the contract. */
  String waitingFor(@Param("jobId") String jobId);

  List<JobRow> findClaimed(@Param("rows") List<Claiming> requests);

  /** Those for which {@link #findClaimed} would find some, each as its id, a space and its holder. */
  Set<String> givenJobs(@Param("rows") List<Claiming> requests);

  /** Null when the job is not claimed by this holder. */
  Long awaitHeld(@Param("jobId") String jobId, @Param("holder") String holder);

  // Of the calls of holders: the jobs that were changed, in no particular order. A job that another transaction holds is left out.

  /** In two statements where only some want the payload: it is read for those alone. */
  default List<JobRow> heartbeat(List<Heartbeat> heartbeats) {
    return heartbeats.stream().collect(groupingBy(Heartbeat::withPayload)).entrySet().stream()
        .flatMap(alike -> heartbeat(alike.getValue(), alike.getKey()).stream()).toList();
  }

  List<JobRow> heartbeat(@Param("rows") List<Heartbeat> heartbeats, @Param("withPayload") boolean withPayload);

  List<JobRow> complete(@Param("rows") List<Completion> completions);

  List<JobRow> fail(@Param("rows") List<Failure> failures);

  List<JobRow> release(@Param("rows") List<Release> releases);

  JobRow cancel(@Param("jobId") String jobId);

  JobRow retry(@Param("jobId") String jobId);

  JobRow takeBack(@Param("jobId") String jobId);

  JobRow move(@Param("jobId") String jobId, @Param("priority") Integer priority, @Param("runAt") Long runAt);

  /** Lifts the claim numbers of jobs that may be claimed again, from one place to another; how many there were. */
  int liftAttempts(@Param("by") long by, @Param("afterSeq") long afterSeq, @Param("upToSeq") long upToSeq);

  /** Null when there is no job. */
  Long lastSeq();

  /** Null when no job has this place or a later one. */
  Long firstSeqFrom(@Param("seq") long seq);

  JobRow find(@Param("jobId") String jobId);

  /** Of those that are there, in any order. None where PostgreSQL is read-only: a standby may not know of a claim yet. */
  List<JobStatus> statuses(@Param("rows") List<HolderCall> calls);

  /** Those that are there, the newest first. */
  List<JobRow> findAll(@Param("ids") Long[] seqs);

  /** Those that are there, the oldest first. */
  List<JobRow> findByIds(@Param("names") String[] jobIds);

  /** Those of these jobs that have ended. */
  List<String> endedAmong(@Param("names") String[] jobIds);

  List<JobQueueRow> queuesOf(@Param("names") String[] jobIds);

  /**
   * The newest jobs below a place and how much of payload and result each of them holds, in bytes of UTF-8.
   *
   * @param queue null for every one
   * @param states all, or one
   * @param latestMax where no queue is given, among how many of the latest jobs they are looked for; null for all, with one state
   */
  List<Page.Row> newest(@Param("queue") String queue, @Param("states") List<String> states, @Param("beforeSeq") long beforeSeq,
      @Param("jobsMax") int jobsMax, @Param("latestMax") Integer latestMax);

  /**
   * The newest jobs that are searched for, as {@link #newest} tells them, among the newest between two places.
   *
   * @param states in which they may be
   * @param jobsMax how many are looked at
   */
  List<Page.Row> search(@Param("search") JobSearch search, @Param("lookUp") JobSearch.LookUp lookUp, @Param("queue") String queue,
      @Param("states") List<String> states, @Param("fromSeq") long fromSeq, @Param("beforeSeq") long beforeSeq, @Param("jobsMax") int jobsMax,
      @Param("foundMax") int foundMax);

  /** Whether {@code agwp-server index} has made all of its indexes. */
  boolean hasSearchIndexes();

  /** The last job that {@link #search} looks at when it finds less than it may; null when there is none behind it. */
  Long searchedTo(@Param("lookUp") JobSearch.LookUp lookUp, @Param("queue") String queue, @Param("states") List<String> states,
      @Param("fromSeq") long fromSeq, @Param("beforeSeq") long beforeSeq, @Param("jobsMax") int jobsMax);

  /** Those of these jobs that are still as searched for, and stay so until the transaction ends. */
  List<JobRow> lockFound(@Param("search") JobSearch search, @Param("ids") Long[] seqs);

  /** @param groupBy as countJobs has it */
  List<JobSearch.Group> countBy(@Param("groupBy") String groupBy, @Param("ids") Long[] seqs);

  /** The first job from this place on, null when there is none. */
  JobSearch.Enqueued firstFrom(@Param("seq") long seq);

  int listen();
}

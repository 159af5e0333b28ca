package dev.agwp.server.job;

import static dev.agwp.server.testing.TestRequests.reservedBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.claim.ClaimWaiters;
import dev.agwp.server.job.claim.JobClaimer;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.write.Bookmarks;
import dev.agwp.server.job.write.JobMeters;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.lease.integration.ValidatedChanges;
import dev.agwp.server.message.ClaimJobRequest;
import dev.agwp.server.message.CompleteJobRequest;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.HeartbeatJobRequest;
import dev.agwp.server.message.JobOutcome;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.QueueActivity;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import dev.agwp.server.worker.WorkerContacts;
import dev.agwp.testing.Thorough;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** ADR-0058: whichever call is answered with a large job holds memory for it, so that the answers of others are shorter. */
@Thorough
final class LargeAnswersTest {
  private static final Map<String, Object> LARGE = Map.of("a", "x".repeat(40_000));

  @Test
  void each_answer_with_a_large_job_holds_memory() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url());
        ClaimWaiters waiters = new ClaimWaiters(database, request -> {})) {
      JobOperations jobs = operations(database, waiters);
      EnqueueJobRequest enqueue = new EnqueueJobRequest().queue("q").uniqueKey("k").payload(Map.of("a", LARGE, "b", LARGE));
      String jobId = jobs.enqueue().one(TestRequests.context(), enqueue).job().getJobId();
      Consumer<RequestContext> claim = context -> jobs.claim().run(context, new ClaimJobRequest().queues(List.of("q")).worker("w").requestId("r"));
      Consumer<RequestContext> complete = context -> jobs.complete().one(context, jobId,
          new CompleteJobRequest().worker("w").fencingToken(1L).outcome(JobOutcome.PASSED).result(LARGE));

      assertThat(reservedBy(context -> {})).isZero();
      long ofPayload = reservedBy(context -> jobs.enqueue().one(context, enqueue));
      assertThat(ofPayload).as("the job that has the unique key").isPositive();
      assertThat(reservedBy(claim)).isEqualTo(ofPayload);
      assertThat(reservedBy(claim)).as("repeated").isEqualTo(ofPayload);
      HeartbeatJobRequest beat = new HeartbeatJobRequest().worker("w");
      assertThat(reservedBy(context -> jobs.heartbeat().one(context, jobId, beat))).isEqualTo(ofPayload);
      assertThat(reservedBy(context -> jobs.heartbeat().one(context, jobId, beat.omitPayload(true)))).as("without the payload").isZero();
      long withResult = reservedBy(complete);
      assertThat(withResult).isGreaterThan(ofPayload);
      assertThat(reservedBy(complete)).as("repeated").isEqualTo(withResult);
    }
  }

  @EveryDatabase
  void a_page_of_jobs_ends_at_8_mib_of_their_other_texts_too(TestDatabase database) {
    Api api = database.serve();
    api.post("/v1/jobs/batch", "{\"jobs\": " + Collections.nCopies(1_000, "{\"queue\": \"q\"}") + "}").ok();
    database.change("""
        update job set error_reason = 'r', error_at = 1, error_message = '%s', summary = '%2$s', status_message = '%2$s', log_url = '%2$s',
          result = '%3$s', options = '%3$s', labels = '%2$s'"""
        .formatted("é".repeat(4_096), "s".repeat(200), "{\"a\": \"" + "s".repeat(191) + "\"}"));

    for (String query : List.of("", "&error_reason=r")) {
      assertThat(api.get("/v1/jobs?page_size=1000" + query).ok().get("jobs").size()).isBetween(885, 900);
    }
    String jobId = database.rows("select job_id from job limit 1").get(0);
    try (Database read = AgwpDatabase.open(database.url())) {
      assertThat(read.read(tx -> JobMapper.of(tx).find(jobId)).bytes()).as("which a job holds of the memory").isEqualTo(2 + 8_192 + 6 * 200);
    }
  }

  private static JobOperations operations(Database database, ClaimWaiters waiters) {
    MeterRegistry metrics = new SimpleMeterRegistry();
    QueueSignals signals = new QueueSignals(waiters::wake, queue -> {});
    LimitedQueues limited = new LimitedQueues(database, signals);
    Bookmarks bookmarks = new Bookmarks(database);
    JobWrites writes = new JobWrites(new ValidatedChanges(), limited, bookmarks, signals, new JobMeters(metrics, new QueueActivity()), jobId -> {});
    return JobOperations.on(database, writes, new JobClaimer(writes, limited, bookmarks),
        waiters, metrics, new WorkerContacts(System::nanoTime), false, false);
  }
}

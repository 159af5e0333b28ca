package dev.agwp.server.job.write;

import dev.agwp.server.job.store.Failure;
import dev.agwp.server.job.store.FencingToken;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.HolderMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.SettledJob;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/** Ends attempts that have exceeded their timeout. The server fails them on the holder's behalf, so the retry policy of failures applies. */
final class AttemptTimeouts {
  private static final String REASON = "timeout";
  private static final String MESSAGE = "The attempt exceeded its timeout.";
  /** The statement returns each job with its payload. */
  private static final int BATCH_SIZE = 32;
  private static final int MAX_JITTER_PERMILLE = 1_000;

  private AttemptTimeouts() {}

  /** Fails those of the settled jobs that have timed out, and returns their audit events. The transaction must have locked the jobs. */
  static List<Event> fail(Transaction tx, List<SettledJob> settled) {
    List<SettledJob> timedOut = settled.stream().filter(SettledJob::timedOut).toList();
    List<Event> events = new ArrayList<>();
    for (int from = 0; from < timedOut.size(); from += BATCH_SIZE) {
      List<SettledJob> batch = timedOut.subList(from, Math.min(from + BATCH_SIZE, timedOut.size()));
      Map<String, JobRow> failed = JobRow.byId(HolderMapper.of(tx).fail(batch.stream().map(AttemptTimeouts::failure).toList()));
      for (SettledJob job : batch) {
        events.add(JobEvents.leaseExpired(job, Objects.requireNonNull(failed.get(job.jobId())).state()).with(Field.REASON, REASON));
      }
    }
    return events;
  }

  private static Failure failure(SettledJob job) {
    HolderCall call = new HolderCall(job.jobId(), Holder.parse(job.claimedBy()), new FencingToken(job.attempts(), false), null, null);
    return new Failure(call, REASON, MESSAGE, null, ThreadLocalRandom.current().nextInt(MAX_JITTER_PERMILLE + 1), false, null);
  }
}

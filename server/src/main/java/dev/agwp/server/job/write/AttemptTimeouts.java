package dev.agwp.server.job.write;

import dev.agwp.server.job.store.Failure;
import dev.agwp.server.job.store.FencingToken;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.HolderMapper;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.SettledJob;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Ends attempts that have exceeded their timeout. The server fails them on the holder's behalf, so the retry policy of failures applies. */
final class AttemptTimeouts {
  static final String REASON = "timeout";
  private static final String MESSAGE = "The attempt exceeded its timeout.";
  /** The statement returns each job with its payload. */
  private static final int BATCH_SIZE = 32;
  private static final int MAX_JITTER_PERMILLE = 1_000;

  private AttemptTimeouts() {}

  /** Fails jobs that the transaction has locked, and returns their new states. */
  static List<JobHeader> fail(Transaction tx, List<SettledJob> timedOut) {
    List<JobHeader> failed = new ArrayList<>();
    for (int from = 0; from < timedOut.size(); from += BATCH_SIZE) {
      List<SettledJob> batch = timedOut.subList(from, Math.min(from + BATCH_SIZE, timedOut.size()));
      HolderMapper.of(tx).fail(batch.stream().map(AttemptTimeouts::failure).toList()).forEach(job -> failed.add(job.header()));
    }
    return failed;
  }

  private static Failure failure(SettledJob settled) {
    JobHeader job = settled.job();
    HolderCall call = new HolderCall(job.jobId(), Holder.parse(settled.claimedBy()), new FencingToken(job.attempts(), false), null, null);
    return new Failure(call, REASON, MESSAGE, null, ThreadLocalRandom.current().nextInt(MAX_JITTER_PERMILLE + 1), false, null);
  }
}

package dev.agwp.server.job.blocked;

import dev.agwp.server.job.sequence.SequenceMapper;
import dev.agwp.server.job.sequence.SequenceMapper.Position;
import dev.agwp.server.job.sequence.Sequences;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.DatabaseWork;
import java.util.List;

/** Unblocks the next job of each sequence whose first job has finished or was skipped. Every replica runs one. */
public final class NextInSequence extends DatabaseWork {
  private static final long INTERVAL_MS = 500;
  private static final int BATCH_SIZE = 500;

  private final Database database;
  private final JobWrites writes;

  public NextInSequence(Database database, JobWrites writes) {
    super("agwp-sequences", INTERVAL_MS, "advance sequences");
    this.database = database;
    this.writes = writes;
  }

  @Override
  public void start() {
    writes.wakeups().onSequencesChanged(this::wake);
    super.start();
  }

  @Override
  protected void work(boolean last) {
    for (long afterSeq = 0; afterSeq >= 0 && !isStopping();) {
      afterSeq = advanceBatch(afterSeq);
    }
  }

  /** Returns the seq after which the next batch starts, or -1 after the last batch. */
  private long advanceBatch(long afterSeq) {
    List<Position> finished = database.read(tx -> SequenceMapper.of(tx).finishedMembers(afterSeq, BATCH_SIZE));
    if (!finished.isEmpty()) {
      database.inTransaction(tx -> {
        writes.wakeups().queued(tx, Sequences.advance(tx, finished));
        return null;
      });
    }
    return finished.size() < BATCH_SIZE ? -1 : finished.get(BATCH_SIZE - 1).seq();
  }
}

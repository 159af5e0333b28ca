package dev.agwp.server.job.write;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobOptions;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.queue.QueueRow;
import dev.agwp.server.storage.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The jobs that queues with a {@code dead_letter_queue} want for those that have just died. */
final class DeadLetters {
  private static final int AT_ONCE = 16;
  /** No call asks for them. */
  private static final Caller NOBODY = new Caller(null, Set.of(), NamePatterns.ALL);

  private DeadLetters() {}

  /** Hands them on a few at a time: a thousand jobs can die at once, and each letter has the payload of its job. */
  static void write(Transaction tx, List<JobHeader> dead, Consumer<List<NewJob>> enqueue) {
    dead.stream().collect(groupingBy(JobHeader::queue, TreeMap::new, mapping(JobHeader::jobId, toList())))
        .forEach((name, jobIds) -> {
          QueueRow queue = QueueMapper.of(tx).find(name);
          if (queue != null && queue.deadLetterQueue() != null) {
            write(tx, jobIds.stream().sorted().toArray(String[]::new), queue.deadLetterQueue(), enqueue);
          }
        });
  }

  private static void write(Transaction tx, String[] jobIds, String queue, Consumer<List<NewJob>> enqueue) {
    for (int from = 0; from < jobIds.length; from += AT_ONCE) {
      enqueue.accept(JobMapper.of(tx).findByIds(Arrays.copyOfRange(jobIds, from, Math.min(from + AT_ONCE, jobIds.length))).stream()
          .filter(dead -> !dead.isDeadLetter()).map(dead -> letter(dead, queue)).toList());
    }
  }

  /** Without its keys, which would meet those of other queues there. */
  private static NewJob letter(JobRow dead, String queue) {
    return new NewJob(NewJob.newId(), queue, dead.payload(), dead.priority(), null, null, NewJob.DEFAULT_MAX_ATTEMPTS, null, dead.subjectDigest(),
        null, dead.traceparent(), dead.labels(), JobOptions.ofDeadLetter(dead.jobId(), dead.subject(), dead.type()), NOBODY, null);
  }
}

package dev.agwp.server.job.store;

import dev.agwp.server.storage.Columns;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ibatis.annotations.Param;

/** Stores new jobs. */
public interface EnqueueMapper {
  static EnqueueMapper of(Transaction tx) {
    return tx.mapper(EnqueueMapper.class);
  }

  /** What the table job needs of a {@link NewJob}. */
  record State(String jobId, String queue, int priority, @Nullable Long runAt, @Nullable Integer delaySeconds, @Nullable Long maxAttempts,
      int defaultMaxAttempts, @Nullable Integer timeoutSeconds, @Nullable String uniqueKey, @Nullable String subjectDigest,
      @Nullable String concurrencyKey, @Nullable String traceparent, boolean waits, boolean inSequence) {

    public static State of(NewJob job) {
      return new State(job.jobId(), job.queue(), job.priority(), job.runAt(), job.submission().delaySeconds(), job.maxAttempts(),
          job.defaultMaxAttempts(), job.options() == null ? null : job.options().timeoutSeconds(), job.uniqueKey(), job.subjectDigest(),
          job.concurrencyKey(), job.traceparent(), !job.after().isEmpty(), job.sequence() != null);
    }
  }

  /** The values that the database has chosen for a job. */
  record Inserted(long seq, String jobId, long runAt, long createdAt, long maxAttempts, @Nullable Integer timeoutSeconds,
      @Nullable Integer contractRevision) {
    public Inserted(Columns row) throws SQLException {
      this(row.count(), row.text(), row.count(), row.count(), row.count(), row.int32(), row.int32());
    }
  }

  /** A row of job_definition. */
  record Definition(long seq, String jobId, @Nullable String labels, @Nullable String options, String payload) {
    public static Definition of(JobRow job) {
      return new Definition(job.seq(), job.jobId(), job.labels(), job.options(), job.payload());
    }
  }

  /** A row of job_label. */
  record Label(String label, long seq) {
    public static Stream<Label> of(long seq, @Nullable String labels) {
      return labels == null ? Stream.empty() : Stream.of(labels.split(NewJob.BETWEEN_LABELS)).map(label -> new Label(label, seq));
    }
  }

  /** Inserts the jobs in order, except those whose unique key an unfinished job has. The transaction must also add their definitions. */
  List<Inserted> insert(@Param("rows") List<State> jobs);

  void addDefinitions(@Param("rows") List<Definition> definitions);

  void addLabels(@Param("rows") List<Label> labels);

  /** Takes PostgreSQL's advisory lock for batches with unique keys, exclusively if {@code alone}. */
  int lockUniqueKeys(@Param("alone") boolean alone);
}

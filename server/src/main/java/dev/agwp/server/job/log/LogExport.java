package dev.agwp.server.job.log;

import dev.agwp.server.message.JobLog;
import dev.agwp.server.storage.Database;
import java.io.IOException;
import java.util.List;

/** Reads all logs and attempt errors of jobs, one page at a time, as getJobLog returns them. */
public final class LogExport {
  private LogExport() {}

  /** Receives the pages, outside any transaction. */
  public interface Sink {
    void add(JobLog page) throws IOException;
  }

  /** Exports every attempt that has output or an error. */
  public static void write(Database database, Long[] jobSeqs, Sink sink) throws IOException {
    List<Attempt> attempts = database.read(tx -> {
      List<AttemptId> ids = LogMapper.of(tx).recordedAttempts(jobSeqs);
      return ids.isEmpty() ? List.of() : LogMapper.of(tx).attempts(ids);
    });
    for (Attempt attempt : attempts) {
      long next = 0;
      do {
        long offset = next;
        JobLog page = database.read(tx -> new LogReader(LogMapper.of(tx), attempt).page(offset, LogReader.PAGE_BYTES_MAX));
        sink.add(page);
        next = page.getNextOffset();
      } while (next < attempt.size());
    }
  }
}

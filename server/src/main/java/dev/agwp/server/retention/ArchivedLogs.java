package dev.agwp.server.retention;

import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveFile;
import dev.agwp.server.job.log.LogExport;
import dev.agwp.server.storage.Database;
import jakarta.annotation.Nullable;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;

/** The logs file that accompanies a jobs file. Logs have their own file, so that the format and line length of jobs files stay the same. */
final class ArchivedLogs implements Closeable {
  private final Database database;
  private final Archive archive;
  private final Instant now;
  /** Created with the first line, because most jobs have no log. */
  @Nullable
  private ArchiveFile file;

  ArchivedLogs(Database database, Archive archive, Instant now) {
    this.database = database;
    this.archive = archive;
    this.now = now;
  }

  void write(Long[] jobSeqs) throws IOException {
    LogExport.write(database, jobSeqs, page -> {
      if (file == null) {
        file = archive.begin(now);
      }
      file.add(page);
    });
  }

  /** Makes the file durable. Call this before deleting the jobs. */
  void keep() throws IOException {
    if (file != null) {
      file.keepAs(ArchivedJobs.fileName("logs", now));
    }
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}

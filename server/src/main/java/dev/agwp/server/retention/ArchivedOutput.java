package dev.agwp.server.retention;

import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveFile;
import dev.agwp.server.job.artifact.ArtifactExport;
import dev.agwp.server.job.log.LogExport;
import dev.agwp.server.job.step.StepExport;
import dev.agwp.server.storage.Database;
import jakarta.annotation.Nullable;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;

/** The logs, artifacts and steps files that accompany a jobs file. They are separate, so that the format and line length of jobs files stay. */
final class ArchivedOutput implements Closeable {
  private final Database database;
  private final Archive archive;
  private final Instant now;
  private final LazyFile logs = new LazyFile("logs");
  private final LazyFile artifacts = new LazyFile("artifacts");
  private final LazyFile steps = new LazyFile("steps");

  ArchivedOutput(Database database, Archive archive, Instant now) {
    this.database = database;
    this.archive = archive;
    this.now = now;
  }

  void write(Long[] jobSeqs) throws IOException {
    LogExport.write(database, jobSeqs, logs::add);
    ArtifactExport.write(database, jobSeqs, artifacts::add);
    StepExport.write(database, jobSeqs, steps::add);
  }

  /** Makes the files durable. Call this before deleting the jobs. */
  void keep() throws IOException {
    logs.keep();
    artifacts.keep();
    steps.keep();
  }

  @Override
  public void close() throws IOException {
    try (artifacts; steps) {
      logs.close();
    }
  }

  /** Created with the first line, because most jobs have no output. */
  private final class LazyFile implements Closeable {
    private final String kind;
    @Nullable
    private ArchiveFile file;

    LazyFile(String kind) {
      this.kind = kind;
    }

    void add(Object line) throws IOException {
      if (file == null) {
        file = archive.begin(now);
      }
      file.add(line);
    }

    void keep() throws IOException {
      if (file != null) {
        file.keepAs(ArchivedJobs.fileName(kind, now));
      }
    }

    @Override
    public void close() throws IOException {
      if (file != null) {
        file.close();
      }
    }
  }
}

package dev.agwp.server.job.artifact;

import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Hashes unfinished files while they are uploaded, so that verifying the digest of a large file neither exceeds the last request's deadline nor holds
 * a write lock. The progress is only a cache: stored bytes never change, so any server can catch up from the database.
 */
final class UploadHasher {
  private static final int MAX_UPLOADS = 1_000;

  private record Upload(String jobId, long attempt, String name) {}

  private final Database database;
  private final Map<Upload, PrefixDigest> progress = Collections.synchronizedMap(new LinkedHashMap<>(MAX_UPLOADS, 1, true) {
    @Override
    protected boolean removeEldestEntry(Map.Entry<Upload, PrefixDigest> eldest) {
      return size() > MAX_UPLOADS;
    }
  });

  UploadHasher(Database database) {
    this.database = database;
  }

  /** Hashes the stored bytes of the file, with one short read per chunk. If the deadline passes, the next call continues from there. */
  PrefixDigest hashStored(Deadline deadline, ArtifactRow file) {
    Upload upload = new Upload(file.jobId(), file.attempt(), file.name());
    PrefixDigest prefix = progress.getOrDefault(upload, PrefixDigest.EMPTY);
    while (prefix.size() < file.size()) {
      PrefixDigest shorter = prefix;
      Optional<PrefixDigest> longer = database.browse(deadline, tx -> shorter.plusNextChunk(ArtifactMapper.of(tx), file));
      if (longer.isEmpty()) {
        break;
      }
      prefix = longer.get();
      progress.put(upload, prefix);
    }
    return prefix;
  }
}

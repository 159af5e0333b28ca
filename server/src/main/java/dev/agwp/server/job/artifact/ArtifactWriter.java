package dev.agwp.server.job.artifact;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.PAYLOAD_TOO_LARGE;
import static java.util.Objects.requireNonNullElse;

import dev.agwp.server.job.artifact.ArtifactMapper.Chunk;
import dev.agwp.server.job.artifact.ArtifactMapper.Usage;
import dev.agwp.server.job.log.Attempt;
import dev.agwp.server.message.AppendJobArtifactRequest;
import dev.agwp.server.message.ArtifactKind;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import jakarta.annotation.Nullable;
import java.util.Arrays;

/** Appends to the files of an attempt. No rejection has the status 404 or 409, which the SDKs report as a lost claim. */
final class ArtifactWriter {
  private final ArtifactLimits limits;

  ArtifactWriter(ArtifactLimits limits) {
    this.limits = limits;
  }

  /**
   * Stores the part of the data beyond the end of the file, and returns the file's size. The caller must have locked the job.
   *
   * @param hashed the stored bytes that were hashed before this transaction
   */
  long append(ArtifactMapper mapper, Attempt attempt, AppendJobArtifactRequest request, byte[] data, PrefixDigest hashed) {
    ArtifactRow stored = mapper.find(attempt.jobSeq(), request.getName());
    long size = stored == null ? 0 : stored.size();
    long end = request.getOffset() + data.length;
    if (stored != null && stored.digest() != null) {
      checkIsResend(stored, end, request.getDigest());
      return size;
    }
    if (request.getOffset() > size) {
      throw new ApiException(INVALID_ARGUMENT, "offset must be at most " + size + ", the size of the file so far, got " + request.getOffset())
          .at("offset");
    }
    if (request.getDigest() != null && end < size) {
      throw new ApiException(INVALID_ARGUMENT, "digest must come with the last chunk, but this chunk ends at byte " + end + " of " + size)
          .at("digest");
    }

    Usage usage = mapper.usage(attempt);
    long addedBytes = Math.max(0, end - size);
    checkLimits(usage, stored == null, addedBytes, request.getName());
    byte[] added = Arrays.copyOfRange(data, data.length - (int) addedBytes, data.length);
    if (request.getDigest() != null) {
      checkDigest(request, hashRest(mapper, stored, hashed).plus(added));
    }
    if (usage.files() == 0) {
      // No operation returns these files, and they would multiply a job's size by its attempts.
      mapper.deleteEarlierChunks(attempt);
      mapper.deleteEarlierFiles(attempt);
    }
    ArtifactRow file = new ArtifactRow(attempt.jobSeq(), attempt.jobId(), null, attempt.number(), request.getName(),
        stored == null ? usage.files() : stored.number(), size + addedBytes, request.getDigest(),
        requireNonNullElse(request.getExecutable(), stored != null && stored.executable()),
        requireNonNullElse(request.getKind(), stored == null ? ArtifactKind.FILE : stored.kind()).toString());
    mapper.save(file);
    if (addedBytes > 0) {
      mapper.addChunk(file, new Chunk(size, added));
    }
    return file.size();
  }

  private static PrefixDigest hashRest(ArtifactMapper mapper, @Nullable ArtifactRow stored, PrefixDigest hashed) {
    // A prefix is longer than its file if a failover has lost the last chunks.
    PrefixDigest prefix = stored == null || hashed.size() > stored.size() ? PrefixDigest.EMPTY : hashed;
    while (stored != null && prefix.size() < stored.size()) {
      prefix = prefix.plusNextChunk(mapper, stored).orElseThrow();
    }
    return prefix;
  }

  private static void checkDigest(AppendJobArtifactRequest request, PrefixDigest content) {
    if (!content.finish().equals(request.getDigest())) {
      throw new ApiException(INVALID_ARGUMENT, "digest must be the SHA-256 of the whole file, but the " + content.size() + " bytes of "
          + Quoted.text(request.getName()) + " have " + content.finish() + "; correct the digest or the data").at("digest");
    }
  }

  private static void checkIsResend(ArtifactRow finished, long end, @Nullable String digest) {
    if (digest == null ? end > finished.size() : end != finished.size() || !digest.equals(finished.digest())) {
      throw new ApiException(INVALID_ARGUMENT, "name " + Quoted.text(finished.name()) + " is a finished file of " + finished.size()
          + " bytes with the digest " + finished.digest() + ", which cannot change").at("name");
    }
  }

  private void checkLimits(Usage usage, boolean isNewFile, long addedBytes, String name) {
    if (isNewFile && usage.files() >= limits.maxFiles()) {
      throw overLimit(name, limits.maxFiles() + " files", "--artifacts-max-files");
    }
    if (addedBytes > 0 && usage.bytes() + addedBytes > limits.maxBytes()) {
      throw overLimit(name, limits.maxBytes() / ArtifactLimits.MIB + " MiB", "--artifacts-max-mib");
    }
  }

  private static ApiException overLimit(String name, String limit, String option) {
    return new ApiException(PAYLOAD_TOO_LARGE,
        "the artifact " + Quoted.text(name) + " exceeds the limit of " + limit + " per attempt; upload less, or raise the server's " + option);
  }
}

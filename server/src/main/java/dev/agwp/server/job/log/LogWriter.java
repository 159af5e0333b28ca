package dev.agwp.server.job.log;

import java.util.Arrays;

/**
 * Appends to a log and keeps it within the size limit: half of the limit for the start of the log, and half for its end.
 *
 * <p>The limit applies to weight, which is the bytes received plus a fixed amount per gap. Together with the merging of small appends, this also
 * bounds the number of rows.
 */
final class LogWriter {
  /** The end of a log is trimmed by whole chunks, so it can be this much shorter than its half of the limit. */
  private static final int CHUNK_BYTES_MAX = 32 * 1024;
  /** An append rewrites the last chunk if both together fit in this size. */
  private static final int MERGED_BYTES_MAX = 4 * 1024;
  private static final int GAP_WEIGHT = 1024;

  private final long halfLimit;

  LogWriter(long bytesMax) {
    halfLimit = bytesMax / 2;
  }

  /** Stores the part of the data beyond the end of the log, and returns the new size. The caller must have locked the job. */
  long append(LogMapper mapper, Attempt attempt, long offset, byte[] data) {
    long end = offset + data.length;
    if (end <= attempt.size()) {
      return attempt.size();
    }
    int from = (int) Math.max(0, attempt.size() - offset);
    boolean afterGap = offset > attempt.size();
    Chunk last = mapper.lastChunk(attempt);
    long weight = (last == null ? 0 : last.weightAfter()) + (afterGap ? GAP_WEIGHT : 0);
    long totalWeight = weight + data.length - from;

    if (last != null && !afterGap && totalWeight - last.weightBefore() <= Math.min(MERGED_BYTES_MAX, capacityAt(last.weightBefore()))) {
      byte[] merged = Arrays.copyOf(last.data(), last.data().length + data.length - from);
      System.arraycopy(data, from, merged, last.data().length, data.length - from);
      mapper.save(attempt, new Chunk(last.offset(), last.weightBefore(), merged));
    } else {
      while (from < data.length) {
        int length = Math.min(data.length - from, capacityAt(weight));
        mapper.save(attempt, new Chunk(offset + from, weight, Arrays.copyOfRange(data, from, from + length)));
        from += length;
        weight += length;
      }
    }
    if (totalWeight > 2 * halfLimit) {
      mapper.deleteBetween(attempt, halfLimit, totalWeight - halfLimit);
    }
    return end;
  }

  /** No chunk extends past the start of the log, which is never trimmed. */
  private int capacityAt(long weight) {
    return weight < halfLimit ? (int) Math.min(CHUNK_BYTES_MAX, halfLimit - weight) : CHUNK_BYTES_MAX;
  }
}

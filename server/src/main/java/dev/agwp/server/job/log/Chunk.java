package dev.agwp.server.job.log;

/**
 * Consecutive bytes of a log, stored as one row.
 *
 * @param offset how many bytes of output precede the chunk, including gaps
 * @param weightBefore how much of the size limit the earlier chunks used, including deleted chunks; see {@link LogWriter}
 */
@SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
public record Chunk(long offset, long weightBefore, byte[] data) {
  long end() {
    return offset + data.length;
  }

  long weightAfter() {
    return weightBefore + data.length;
  }
}

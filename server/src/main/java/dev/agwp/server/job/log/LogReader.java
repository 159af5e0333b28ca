package dev.agwp.server.job.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.agwp.server.message.JobLog;
import dev.agwp.server.request.RequestMemory;
import java.io.ByteArrayOutputStream;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** Reads a log up to the size in the attempt's snapshot. Chunks that are trimmed concurrently appear as a gap. */
final class LogReader {
  static final int PAGE_BYTES_MAX = 1024 * 1024;

  private final LogMapper mapper;
  private final Attempt attempt;

  LogReader(LogMapper mapper, Attempt attempt) {
    this.mapper = mapper;
    this.attempt = attempt;
  }

  /** Returns the first stored bytes at or after the offset, without crossing a gap. */
  JobLog page(long offset, long bytesMax) {
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    long start = offset;
    long next = offset;
    Iterator<Chunk> chunks = Collections.emptyIterator();
    while (next < attempt.size() && data.size() < bytesMax) {
      if (!chunks.hasNext()) {
        chunks = mapper.chunks(attempt, next).iterator();
      }
      if (!chunks.hasNext()) {
        // The rest of the snapshot was trimmed or deleted.
        if (data.size() == 0) {
          start = attempt.size();
          next = start;
        }
        break;
      }
      Chunk chunk = chunks.next();
      if (chunk.offset() > next) {
        if (data.size() > 0) {
          break;
        }
        start = chunk.offset();
        next = start;
      }
      int length = (int) Math.min(Math.min(chunk.end(), attempt.size()) - next, bytesMax - data.size());
      data.write(chunk.data(), (int) (next - chunk.offset()), length);
      next += length;
    }
    AttemptError error = attempt.hasEnded() ? mapper.error(attempt) : null;
    return new JobLog()
        .jobId(attempt.jobId())
        .attempt(attempt.hasStarted() ? attempt.number() : 0)
        .offset(start)
        .data(data.size() == 0 ? null : data.toByteArray())
        .nextOffset(next)
        .size(attempt.size())
        .complete(attempt.hasEnded() && next >= attempt.size())
        .error(error == null ? null : error.toMessage());
  }

  /** Returns all stored bytes from the offset, with a line that marks each gap. */
  byte[] text(long offset, RequestMemory memory) {
    long storedBytes = mapper.storedBytes(attempt, offset);
    memory.requireRecord(storedBytes);
    // The extra space is for gap markers, so that the buffer rarely has to double.
    ByteArrayOutputStream text = new ByteArrayOutputStream(Math.toIntExact(storedBytes + storedBytes / 16 + 64));
    long next = offset;
    boolean atLineStart = true;
    for (List<Chunk> chunks = mapper.chunks(attempt, next); !chunks.isEmpty(); chunks = mapper.chunks(attempt, next)) {
      for (Chunk chunk : chunks) {
        if (chunk.offset() > next) {
          text.writeBytes(((atLineStart ? "" : "\n") + "[... " + (chunk.offset() - next) + " bytes omitted ...]\n").getBytes(US_ASCII));
          next = chunk.offset();
        }
        text.write(chunk.data(), (int) (next - chunk.offset()), (int) (chunk.end() - next));
        atLineStart = chunk.data()[chunk.data().length - 1] == '\n';
        next = chunk.end();
      }
    }
    return text.toByteArray();
  }
}

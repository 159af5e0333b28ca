package dev.agwp.server.http.connection;

import org.glassfish.grizzly.memory.HeapBuffer;
import org.glassfish.grizzly.memory.HeapMemoryManager;

/** Grizzly's memory, but that no thread keeps the bytes of a large body as its pool: it would for good, up to 4 MiB each, and outside all limits. */
public final class SmallPools extends HeapMemoryManager {
  @Override
  public void release(HeapBuffer buffer) {
    if (buffer.array().length <= getMaxBufferSize()) {
      super.release(buffer);
    }
  }
}

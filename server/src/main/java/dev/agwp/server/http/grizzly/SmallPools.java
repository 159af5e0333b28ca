package dev.agwp.server.http.grizzly;

import org.glassfish.grizzly.memory.HeapBuffer;
import org.glassfish.grizzly.memory.HeapMemoryManager;

/** Grizzly's memory, but that a few bytes keep no large array alive: that would be outside all limits. */
final class SmallPools extends HeapMemoryManager {
  /** What is read may wait long for its rest. As a slice of its thread's pool it would keep all 64 KiB of that. */
  @Override
  public HeapBuffer allocate(int size) {
    return wrap(new byte[size]);
  }

  /** A thread would take the bytes of a large body for its pool, for good. */
  @Override
  public void release(HeapBuffer buffer) {
    if (buffer.array().length <= getMaxBufferSize()) {
      super.release(buffer);
    }
  }
}

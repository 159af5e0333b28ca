package dev.agwp.server.waiting;

import dev.agwp.server.request.Deadline;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Calls that need the same at the same time share one read, and its failure too. Behind a lock, as in a cache that loads, each would try in its turn,
 * and wait as long again for a database that does not answer.
 */
public final class SingleFlight<K, V> {
  private final Map<K, FutureTask<V>> underWay = new ConcurrentHashMap<>();

  /** Answers or throws what the read of this key does that is under way, or else this one, which is done on this thread. */
  public V share(K key, Supplier<V> read) {
    FutureTask<V> own = new FutureTask<>(() -> {
      try {
        return read.get();
      } finally {
        underWay.remove(key);
      }
    });
    FutureTask<V> earlier = underWay.putIfAbsent(key, own);
    if (earlier != null) {
      return outcome(earlier);
    }
    own.run();
    return outcome(own);
  }

  private V outcome(FutureTask<V> read) {
    try {
      return read.get();
    } catch (InterruptedException late) {
      throw Deadline.exceeded();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(failed.getCause());
    }
  }
}

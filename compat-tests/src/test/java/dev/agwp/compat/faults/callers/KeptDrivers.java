package dev.agwp.compat.faults.callers;

import dev.agwp.compat.Driver;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The drivers that lived through a run, for the next: a JVM that starts takes as much of a processor as hundreds of calls do. */
public final class KeptDrivers implements AutoCloseable {
  private final Map<String, Driver> idle = new ConcurrentHashMap<>();

  /** One that runs no worker. */
  Driver take(String language) {
    return Objects.requireNonNullElseGet(idle.remove(language), () -> Driver.of(language));
  }

  /** Closes its worker, which gives back what it holds. One that does not is not kept, and costs no run its verdict. */
  void keep(String language, Driver driver) {
    try {
      driver.listen(null);
      driver.reset();
      idle.put(language, driver);
    } catch (UncheckedIOException | AssertionError broken) {
      broken.printStackTrace();
      driver.kill();
    }
  }

  @Override
  public void close() {
    idle.values().forEach(Driver::kill);
    idle.clear();
  }
}

package dev.agwp.compat.faults;

import dev.agwp.compat.Driver;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The drivers that lived through a run, for the next: a JVM that starts takes as much of a processor as hundreds of calls do. */
final class KeptDrivers implements AutoCloseable {
  private final Map<String, Driver> idle = new ConcurrentHashMap<>();

  /** One that runs no worker. */
  Driver take(String language) {
    return Objects.requireNonNullElseGet(idle.remove(language), () -> Driver.of(language));
  }

  /** Closes its worker, which gives back what it holds. */
  void keep(String language, Driver driver) {
    idle.put(language, driver);
    driver.listen(null);
    driver.reset();
  }

  @Override
  public void close() {
    idle.values().forEach(Driver::kill);
    idle.clear();
  }
}

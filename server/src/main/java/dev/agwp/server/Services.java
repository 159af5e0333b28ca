package dev.agwp.server;

import java.util.ArrayList;
import java.util.List;

/** The services of a server. They start in the order in which they were added and stop in reverse, so add a service after those it uses. */
final class Services {
  private record Service(Runnable start, Runnable stop) {}

  private final List<Service> services = new ArrayList<>();

  void add(Runnable start, Runnable stop) {
    services.add(new Service(start, stop));
  }

  /** Adds a service that starts only if {@code autoStart} is set. The service is stopped either way, because it may be started on demand. */
  void add(boolean autoStart, Runnable start, Runnable stop) {
    add(autoStart ? start : () -> {}, stop);
  }

  /** Adds a service that needs no start. */
  void onStop(Runnable stop) {
    add(() -> {}, stop);
  }

  void start() {
    services.forEach(service -> service.start().run());
  }

  void stop() {
    for (int i = services.size() - 1; i >= 0; i--) {
      services.get(i).stop().run();
    }
  }
}

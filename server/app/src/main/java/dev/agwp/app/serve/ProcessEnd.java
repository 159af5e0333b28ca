package dev.agwp.app.serve;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How a server's process ends. A signal that was obeyed is no failure, though the JVM would exit with 128 and its number. */
final class ProcessEnd {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessEnd.class);

  private ProcessEnd() {}

  /** From now on a signal has that run, and the process exit with 0. */
  static void stopsBy(Runnable stop) {
    boolean exitsWithZero = exitsWithZeroAtSignals();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      stop.run();
      if (!exitsWithZero) {
        // It cuts other hooks short, as the one that writes a flight recording.
        Runtime.getRuntime().halt(0);
      }
    }, "agwp-stop"));
  }

  /** Empty where it cannot be seen, which does not say that it has ended: this process may be in a sandbox. */
  static Optional<ProcessHandle> other(int pid) {
    Optional<ProcessHandle> other = ProcessHandle.of(pid).filter(found -> !found.equals(ProcessHandle.current()));
    if (other.isEmpty()) {
      LOG.warn("process {} is not visible or is the server itself, so --stop-with-pid or AGWP_STOP_WITH_PID will not stop this server", pid);
    }
    return other;
  }

  /** As at a signal, when that process has ended. */
  static void follows(ProcessHandle other) {
    other.onExit().thenRun(new Thread(() -> {
      LOG.info("stopping because process {} (--stop-with-pid) has exited", other.pid());
      System.exit(0);
    }, "agwp-exit")::start);
  }

  /** By reflection: a runtime may lack the module jdk.unsupported. False there, and where a signal cannot be had, as on Windows. */
  private static boolean exitsWithZeroAtSignals() {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object exit = Proxy.newProxyInstance(ProcessEnd.class.getClassLoader(), new Class<?>[] {handler}, (self, handle, which) -> {
        System.exit(0);
        return null;
      });
      for (String name : List.of("TERM", "INT", "HUP")) {
        signal.getMethod("handle", signal, handler).invoke(null, signal.getConstructor(String.class).newInstance(name), exit);
      }
      return true;
    } catch (ReflectiveOperationException notHere) {
      return false;
    }
  }
}

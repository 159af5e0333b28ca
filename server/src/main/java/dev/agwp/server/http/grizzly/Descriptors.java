package dev.agwp.server.http.grizzly;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.agwp.server.background.RareWarning;
import java.lang.management.ManagementFactory;
import java.nio.channels.ClosedSelectorException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.glassfish.grizzly.nio.SelectorRunner;
import org.slf4j.LoggerFactory;

/**
 * The file descriptors of this process, where they are fewer than its connections need. Callers get the last ones slowly, and not at all where
 * there is a port for probes. Only there, since released servers gave them all (ADR-0025).
 */
public final class Descriptors {
  private static final Count AT_START = count();
  static final long MAX = AT_START.max();
  /** How long to wait before accepting again. */
  static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  /** What a server needs beside those of {@code --connections-max}: for the spare connections, its database and its webhooks. */
  private static final int BESIDE_CONNECTIONS = 500;
  /** Beside those that are open at the start. The selector of each reader takes two. */
  private static final int KEPT_BACK = 48 + 2 * Runtime.getRuntime().availableProcessors();
  private static final long OF_CALLERS = Math.max(MAX / 2, MAX - AT_START.open() - KEPT_BACK);
  /** For connections that are accepted to take the place of another. */
  private static final int OF_NEWCOMERS = 16;
  /** With fewer spare places a holder is soon pushed out of its own. */
  private static final int SPARE_MIN = 64;
  private static final RareWarning USED_UP = new RareWarning(Descriptors.class);
  private static volatile boolean keepsBack;

  private record Count(long open, long max) {
    static final Count UNKNOWN = new Count(0, Long.MAX_VALUE);
  }

  private Descriptors() {}

  /** From now on callers do not get the last ones. */
  public static void keepSomeBack() {
    keepsBack = true;
  }

  /** How many connections may stay open, so that the next can still be accepted. */
  public static long ofOpenConnections() {
    return OF_CALLERS - OF_NEWCOMERS;
  }

  /** Logs what to do where so many connections would leave too few for probes and holders. */
  public static void warnIfTooFew(int connectionsMax) {
    if (connectionsMax + SPARE_MIN > ofOpenConnections()) {
      LoggerFactory.getLogger(Descriptors.class).warn("{} file descriptors are too few for --connections-max {}: raise the hard limit (ulimit -n, "
          + "LimitNOFILE) to {}, or lower the option to {}", MAX, connectionsMax, connectionsMax + BESIDE_CONNECTIONS,
          Math.max(MAX / 4, MAX - BESIDE_CONNECTIONS));
    }
  }

  /** Whether callers get no more than they have. Where few are left that is logged, and takes a moment. */
  static boolean areUsedUp(long byCallers) {
    if (byCallers < OF_CALLERS) {
      return false;
    }
    USED_UP.log("connections use {} of {} file descriptors, so new connections may wait, even those of lease holders: "
        + "raise the hard limit (ulimit -n, LimitNOFILE)",
        byCallers, MAX);
    if (!keepsBack) {
      // Grizzly tries an accept that has failed again without a pause.
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    return keepsBack;
  }

  /** A connection that is closed keeps its own until the reader has come round. */
  static int of(SelectorRunner reader) {
    try {
      return reader.getSelector().keys().size();
    } catch (ClosedSelectorException stopped) {
      return 0;
    }
  }

  private static Count count() {
    boolean isTold = ModuleLayer.boot().findModule("jdk.management").isPresent();
    try {
      return isTold && ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix && unix.getMaxFileDescriptorCount() > 0
          ? new Count(unix.getOpenFileDescriptorCount(), unix.getMaxFileDescriptorCount()) : Count.UNKNOWN;
    } catch (InternalError | NullPointerException untold) {
      // Without /proc, and in early builds of Java 17 with cgroups that they do not understand.
      return Count.UNKNOWN;
    }
  }
}

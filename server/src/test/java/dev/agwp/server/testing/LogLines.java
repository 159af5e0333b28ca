package dev.agwp.server.testing;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/**
 * What a logger is told by the thread that opens this and by those that are started from it afterwards, so open it before the server. Other tests
 * write to the same logger meanwhile, and are not heard.
 */
public final class LogLines implements AutoCloseable {
  private final Logger log;
  private final ThreadLocal<Boolean> isHeard = new InheritableThreadLocal<>();
  private final List<ILoggingEvent> lines = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
    @Override
    protected void append(ILoggingEvent line) {
      if (isHeard.get() != null) {
        // Else the name of its thread is that of whoever asks first.
        line.prepareForDeferredProcessing();
        lines.add(line);
      }
    }
  };

  private LogLines(String name) {
    log = logger(name);
    isHeard.set(true);
    appender.start();
    log.addAppender(appender);
  }

  public static LogLines of(Class<?> type) {
    return of(type.getName());
  }

  public static LogLines of(String name) {
    return new LogLines(name);
  }

  /** Not the stand-in that is answered while another test starts the logging. */
  public static Logger logger(String name) {
    return (Logger) await().pollDelay(Duration.ZERO).until(() -> LoggerFactory.getLogger(name), Logger.class::isInstance);
  }

  public List<ILoggingEvent> lines() {
    return lines;
  }

  @Override
  public void close() {
    log.detachAppender(appender);
    isHeard.remove();
  }
}

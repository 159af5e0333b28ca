package dev.agwp.server.testing;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** What a logger is told until this is closed, by all servers of this process. */
public final class LogLines implements AutoCloseable {
  private final Logger log;
  private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

  private LogLines(String name) {
    log = (Logger) LoggerFactory.getLogger(name);
    appender.list = new CopyOnWriteArrayList<>();
    appender.start();
    log.addAppender(appender);
  }

  public static LogLines of(Class<?> type) {
    return of(type.getName());
  }

  public static LogLines of(String name) {
    return new LogLines(name);
  }

  public List<ILoggingEvent> lines() {
    return appender.list;
  }

  @Override
  public void close() {
    log.detachAppender(appender);
  }
}

package dev.agwp.server.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import org.slf4j.Marker;

/** Keeps out of the log that a client left as its stream of events began, which Jersey calls an error. Named in logback.xml. */
public final class HangUps extends TurboFilter {
  static final String TOLD_BY = "org.glassfish.jersey.server.ServerRuntime$Responder";

  @Override
  public FilterReply decide(Marker marker, Logger logger, Level level, String message, Object[] arguments, Throwable cause) {
    return cause instanceof IOException && logger.getName().equals(TOLD_BY) ? FilterReply.DENY : FilterReply.NEUTRAL;
  }
}

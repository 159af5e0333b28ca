package dev.agwp.server.storage;

import java.util.List;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.util.PGPropertyUtil;

/** Refuses a mistyped URL before the driver and the pool do, which would both print it, the password with it. */
final class PostgresUrl {
  /** Kept here, since a logger that nobody holds forgets its level. All that these warn of is a URL. */
  private static final List<Logger> OF_DRIVER = List.of(Logger.getLogger(Driver.class.getName()), Logger.getLogger(PGPropertyUtil.class.getName()));

  static {
    OF_DRIVER.forEach(logger -> logger.setLevel(Level.SEVERE));
  }

  private PostgresUrl() {}

  /** @throws CannotOpenDatabase when the driver cannot read it, or would take a password for a part of something that errors name */
  static void check(String url) {
    Properties parts = Driver.parseURL(url, null);
    if (parts == null || PGProperty.PG_HOST.getOrDefault(parts).contains("@") || hasPasswordOutOfPlace(parts)) {
      throw new CannotOpenDatabase("the database must be jdbc:postgresql://HOST:PORT/NAME?user=USER&password=PASSWORD, "
          + "with %26 for & and %25 for % in a password", null);
    }
  }

  /** As behind another sign than the one that parts parameters. */
  private static boolean hasPasswordOutOfPlace(Properties parts) {
    return Stream.of(PGProperty.PG_DBNAME, PGProperty.USER, PGProperty.SSL_MODE)
        .anyMatch(part -> parts.getProperty(part.getName(), "").contains("password="));
  }
}

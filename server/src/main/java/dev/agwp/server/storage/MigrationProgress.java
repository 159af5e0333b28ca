package dev.agwp.server.storage;

import java.time.Duration;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the start and the duration of each migration of an upgrade. The creation of a new database is not logged. */
final class MigrationProgress extends BaseCallback {
  private static final Logger LOG = LoggerFactory.getLogger(Migrations.class);

  private final int from;
  private long startNanos;

  /** @param from the schema's version before the upgrade */
  MigrationProgress(int from) {
    this.from = from;
  }

  @Override
  public boolean supports(Event event, Context context) {
    return from != Migrations.NONE && (event == Event.BEFORE_EACH_MIGRATE || event == Event.AFTER_EACH_MIGRATE);
  }

  @Override
  public void handle(Event event, Context context) {
    MigrationInfo migration = context.getMigrationInfo();
    String name = "migration " + (migration.getVersion().getMajor().intValue() - from) + " of " + (Migrations.NEWEST - from) + " ("
        + migration.getScript() + ")";
    if (event == Event.BEFORE_EACH_MIGRATE) {
      LOG.info("{} started", name);
      startNanos = System.nanoTime();
    } else {
      LOG.info("{} took {} ms", name, Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
    }
  }
}

package dev.agwp.server.testing;

import org.flywaydb.core.Flyway;

/** Creates databases that a server has yet to upgrade. */
public final class OldSchema {
  /** The last migration of release 1.10.0. */
  public static final String RELEASE_1_10 = "0052";

  private OldSchema() {}

  /** Returns a new database of the same kind as {@code like}, migrated up to and including {@code version}. */
  public static TestDatabase at(String version, TestDatabase like) {
    TestDatabase database = like.empty();
    Flyway.configure().dataSource(database.url(), null, null)
        .locations("classpath:dev/agwp/server/storage/migrations/" + (like.isPostgresql() ? "postgresql" : "sqlite"))
        .sqlMigrationPrefix("").sqlMigrationSeparator("_").table("schema_history").target(version).load().migrate();
    return database;
  }
}

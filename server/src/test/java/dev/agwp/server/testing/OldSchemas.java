package dev.agwp.server.testing;

import org.flywaydb.core.Flyway;

/** Databases as earlier releases left them. */
public final class OldSchemas {
  /** The schema version of release 1.10.0. */
  public static final String RELEASE_1_10 = "0049";

  private OldSchemas() {}

  /** Applies the migrations up to a version, such as {@code 0049}, and returns the same database. */
  public static TestDatabase migrate(TestDatabase empty, String version) {
    migrate(empty.url(), version);
    return empty;
  }

  public static void migrate(String url, String version) {
    String kind = url.startsWith("jdbc:sqlite:") ? "sqlite" : "postgresql";
    Flyway.configure().dataSource(url, null, null).locations("classpath:dev/agwp/server/storage/migrations/" + kind)
        .sqlMigrationPrefix("").sqlMigrationSeparator("_").table("schema_history").target(version).load().migrate();
  }
}

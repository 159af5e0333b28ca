package dev.agwp.bench.product;

import dev.agwp.bench.measure.Postgres;
import java.sql.SQLException;

/** A database of its own on the PostgreSQL that all share. */
public record OnPostgres(Postgres postgres) implements Agwp.Storage {
  @Override
  public String create() throws SQLException {
    return postgres.create().jdbcUrl();
  }

  @Override
  public String emptying() {
    return "empty-postgresql.sql";
  }
}

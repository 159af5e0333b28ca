package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import dev.agwp.bench.measure.Sql;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.LeanHttp;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What a page of a search takes among so many jobs. Without indexes one that finds nothing has looked at 10,000 jobs, with them at all. */
public record Search(int jobs, boolean indexed, Supplier<Agwp> started) implements Probe {
  private static final int TIMES = 31;
  private static final List<String> PATHS = List.of("/v1/jobs?labels=commit%3D7", "/v1/jobs?worker=w7", "/v1/jobs?outcome=failed",
      "/v1/jobs?error_reason=none", "/v1/jobs?text=nowhere", "/v1/jobs?text=passed", "/v1/jobs?created_before=1970-01-01T04:00:00Z");

  @Override
  public String name() {
    return Row.FLAT + "search among " + Spread.shown(jobs) + " jobs" + (indexed ? ", indexed" : "");
  }

  /** Each run has a server of its own. */
  @Override
  public void warmUp(Duration atMost) {}

  @Override
  public Map<String, Double> run(int samples) throws IOException, SQLException {
    try (Agwp server = started.get()) {
      fill(server);
      if (indexed) {
        server.index();
      }
      Map<String, Double> figures = new LinkedHashMap<>();
      try (LeanHttp http = new LeanHttp(server.uri())) {
        for (String path : PATHS) {
          List<Double> ms = new ArrayList<>();
          for (int i = 0; i < TIMES; i++) {
            long start = System.nanoTime();
            http.get(path);
            ms.add((System.nanoTime() - start) / 1e6);
          }
          figures.put("`" + path + "`, ms", new Spread(ms).median());
        }
      }
      return figures;
    }
  }

  private void fill(Agwp server) throws IOException, SQLException {
    server.uri();
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        PreparedStatement fill = connection.prepareStatement(Sql.positional("backlog-searched.sql"))) {
      fill.setInt(1, jobs);
      fill.executeUpdate();
      Sql.run(connection, "settle-postgresql.sql");
    }
  }
}

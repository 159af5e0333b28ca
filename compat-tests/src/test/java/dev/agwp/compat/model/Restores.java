package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.testing.HostedServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;

/** Behaviours that are backed up and restored at the same steps are played side by side, on one database that is copied and lost. */
final class Restores implements AutoCloseable {
  private static final String SQLITE = "jdbc:sqlite:";
  /** Those of {@code RestoredBehaviours.cfg}. */
  private static final List<String> LIFTS = List.of("10", "20");

  private final Backstage backstage;
  private final List<Played> all = new ArrayList<>();
  private final Iterator<String> lifts = LIFTS.iterator();
  private String url;
  private String backup;
  private HostedServer server;
  private AgwpClient client;
  private Connection database;

  private record Played(List<Step> steps, OnServer.Movable onServer) {}

  private Restores(Backstage backstage, String url) {
    this.backstage = backstage;
    this.url = url;
  }

  /** @param backstage where {@code agwp-server restored} is run */
  static void play(Backstage backstage, String url, Behaviours... models) throws SQLException {
    try (Restores restores = new Restores(backstage, url)) {
      restores.serve();
      for (Behaviours model : models) {
        for (List<Step> steps : model.all()) {
          restores.all.add(new Played(steps, (OnServer.Movable) model.beginning().of(restores.client, restores.database, steps.get(0))));
        }
      }
      for (int i = 1; restores.lastsTo(i); i++) {
        restores.step(i);
      }
    }
  }

  private boolean lastsTo(int i) {
    all.removeIf(played -> played.steps().size() <= i);
    return !all.isEmpty();
  }

  private void step(int i) throws SQLException {
    String call = all.get(0).steps().get(i).call();
    boolean isOfAll = call.equals("back up") || call.equals("restore");
    if (call.equals("back up")) {
      backUp();
    } else if (call.equals("restore")) {
      restore();
    }
    for (Played played : all) {
      Step step = played.steps().get(i);
      String steps = "step " + i + " of " + played.steps().subList(0, i + 1);
      if (isOfAll) {
        assertThat(step.call()).as(steps).isEqualTo(call);
      } else {
        assertThat(played.onServer().take(step)).as(steps).isEqualTo(step.answer());
      }
      played.onServer().isAsAfter(step, steps);
    }
  }

  private void backUp() throws SQLException {
    if (url.startsWith(SQLITE)) {
      backup = copy(url);
      return;
    }
    // PostgreSQL copies no database that somebody uses.
    close();
    backup = copy(url);
    serve();
  }

  private void restore() throws SQLException {
    close();
    url = copy(backup);
    // The model has no clock: without the age of the backup, the lift is that of --by.
    execute(url, "update audit_head set sealed_at = null");
    assertThat(backstage.ask("agwp-server", "restored", "--db", url, "--by", lifts.next())).isEqualTo("exit 0");
    serve();
  }

  private static String copy(String url) throws SQLException {
    String name = "copy_" + UUID.randomUUID().toString().replace("-", "");
    if (url.startsWith(SQLITE)) {
      Path file = Path.of(url.substring(SQLITE.length())).resolveSibling(name);
      execute(url, "vacuum into '" + file + "'");
      return SQLITE + file;
    }
    String original = url.substring(url.lastIndexOf('/') + 1, url.indexOf('?'));
    execute(url.replace("/" + original, "/postgres"), "create database " + name + " template " + original);
    return url.replace("/" + original, "/" + name);
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url); Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private void serve() throws SQLException {
    server = HostedServer.start(url);
    client = AgwpClient.builder(server.uri()).build();
    database = DriverManager.getConnection(url);
    all.forEach(played -> played.onServer().moveTo(client, database));
  }

  @Override
  public void close() throws SQLException {
    if (server != null) {
      database.close();
      client.close();
      server.close();
      server = null;
    }
  }
}

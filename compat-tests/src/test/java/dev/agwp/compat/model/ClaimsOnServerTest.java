package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.compat.Between;
import dev.agwp.compat.Postgres;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.testing.Thorough;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Behaviours of the model in {@code spec/model/Claims.tla} are played on a server: it answers, and leaves the job, as the model says. */
final class ClaimsOnServerTest {
  private static final int BEHAVIOURS = Thorough.ASKED ? 3_000 : 500;
  private static final int STEPS_MAX = 30;

  private static List<List<Step>> behaviours;

  @BeforeAll
  static void behave() {
    behaviours = Tlc.behaviours("Claims", "ClaimsBehaviours", BEHAVIOURS, STEPS_MAX);
    if (!Thorough.ASKED) {
      behaviours = withNews(behaviours);
    }
  }

  /** The behaviours up to the last step at which something happens to a job, or comes of it, that did not in one before. */
  private static List<List<Step>> withNews(List<List<Step>> all) {
    Set<List<String>> seen = new HashSet<>();
    List<List<Step>> news = new ArrayList<>();
    for (List<Step> behaviour : all) {
      int last = 0;
      for (int i = 1; i < behaviour.size(); i++) {
        Step step = behaviour.get(i);
        Map<String, String> before = behaviour.get(i - 1).row();
        if (seen.add(List.of(step.call(), step.answer(), before.get("state"), before.get("lease")))) {
          last = i;
        }
      }
      if (last > 0) {
        news.add(behaviour.subList(0, last + 1));
      }
    }
    return news;
  }

  @Test
  void a_server_on_sqlite_does_with_a_job_what_the_model_says(@TempDir Path folder) throws SQLException {
    playAll("jdbc:sqlite:" + folder.resolve("agwp.db"));
  }

  @Test
  void a_server_on_postgresql_does_with_a_job_what_the_model_says() throws SQLException {
    playAll(Postgres.emptyDatabase());
  }

  @Test
  void a_server_that_does_not_check_the_token_is_found_out_by_the_step_that_shows_it(@TempDir Path folder) throws SQLException {
    String url = "jdbc:sqlite:" + folder.resolve("agwp.db");
    // A repeated completion is known by its token too, and might show it first.
    List<List<Step>> untilRepeated =
        behaviours.stream().map(steps -> steps.stream().takeWhile(step -> !step.answer().equals("applied before")).toList()).toList();
    try (HostedServer server = HostedServer.start(url); Between without = new Between(server.uri(), (said, body) -> withoutToken(body))) {
      assertThatThrownBy(() -> play(untilRepeated, without.uri(), url)).isInstanceOf(AssertionError.class)
          .hasMessageContaining("stale_fencing_token").hasMessageContaining("but was: \"applied\"");
    }
  }

  private static byte[] withoutToken(byte[] body) {
    return new String(body, StandardCharsets.UTF_8).replace("\"fencing_token\":", "\"unknown\":").getBytes(StandardCharsets.UTF_8);
  }

  private static void playAll(String url) throws SQLException {
    try (HostedServer server = HostedServer.start(url)) {
      play(behaviours, server.uri(), url);
    }
  }

  private static void play(List<List<Step>> played, URI server, String url) throws SQLException {
    try (AgwpClient client = AgwpClient.builder(server).build(); Connection database = DriverManager.getConnection(url)) {
      for (List<Step> behaviour : played) {
        JobOnServer job = new JobOnServer(client, database, behaviour.get(0));
        for (int i = 1; i < behaviour.size(); i++) {
          Step step = behaviour.get(i);
          String steps = "step " + i + " of " + behaviour.subList(0, i + 1);
          assertThat(job.take(step)).as(steps).isEqualTo(step.answer());
          assertThat(step.row()).as(steps).containsAllEntriesOf(job.row());
        }
      }
    }
  }
}

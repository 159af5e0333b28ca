package dev.agwp.server.storage;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.storage.postgresql.CommitMapper;
import dev.agwp.server.storage.postgresql.HangingCommits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestPostgresql;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Thorough;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ADR-0072: the commits of a PostgreSQL wait for a standby that is not there. That is set for all its databases, so each test has its own. */
@Timed
@Thorough
final class SilentStandbyTest {
  private static final Duration WITHIN = ofSeconds(30);
  private static final String HANGING = "select count(*) from pg_stat_activity where wait_event = 'SyncRep'";
  private static final String FAULT = "the database cannot commit, because its synchronous standby does not respond";

  private final EmbeddedPostgres postgresql = TestPostgresql.start();
  private final TestDatabase database = TestDatabase.emptyIn(postgresql);

  @AfterEach
  void stop() throws IOException {
    try (postgresql; database) {
      waitForStandby("");
    }
  }

  @ParameterizedTest(name = "track_activities {0}")
  @ValueSource(strings = {"on", "off"})
  void nothing_is_written_behind_a_commit_that_hangs_while_reads_go_on_and_all_is_well_once_it_is_over(String tracked) {
    database.change("alter role current_user set track_activities = " + tracked);
    Api api = database.serve(CallLimits.ofTime(ofSeconds(3)));
    await().atMost(WITHIN).until(() -> enqueue(api, "before").status() == 201);
    AuditRows.awaitSealed(database);
    waitForStandby("gone");
    await().atMost(WITHIN).until(() -> enqueue(api, "hangs").status() == 503);

    assertThat(Stream.generate(() -> enqueue(api, "refused")).limit(3))
        .allSatisfy(answer -> assertThat(answer.json().get("detail").asText()).isEqualTo(FAULT + "; try again"));
    api.get("/v1/queues/before").ok();

    waitForStandby("");
    await().atMost(WITHIN).until(() -> enqueue(api, "after").status() == 201);
    assertThat(database.rows("select distinct queue from job")).containsExactlyInAnyOrder("before", "hangs", "after");
  }

  @Test
  void the_doctor_names_the_standby_and_does_not_have_sessions_ended_whose_commits_it_lacks() {
    AgwpDatabase.open(database.url()).close();
    database.change("create role other login");
    waitForStandby("gone");
    assertThat(doctor("&options=-c%20synchronous_commit=local")).contains("synchronous_commit is local");
    assertThat(doctor("")).doesNotContain("synchronous_commit");

    hang("update audit_head set seq = seq");

    assertThat(doctor("")).containsPattern("fault +commits +" + FAULT).doesNotContain("pg_terminate_backend");
    assertThat(doctor("&user=other")).contains("Before you terminate a server's session");
  }

  @Test
  void a_read_with_a_token_waits_neither_for_the_standby_nor_for_who_holds_the_row_of_that_token() {
    List<String> tokens = Stream.of("free", "held").map(principal -> database.aToken(principal, Scope.READ)).toList();
    Api api = database.serve(CallLimits.ofTime(ofSeconds(4)));
    waitForStandby("gone");
    hang("update access_token set last_used_at = 1 where principal = 'held'");

    tokens.forEach(token -> api.as(token).get("/v1/queues").ok());

    assertThat(database.rows("select principal from access_token where last_used_at is not null")).containsExactly("free");
  }

  @Test
  void a_commit_that_was_given_up_is_forgotten_once_it_is_over_though_later_ones_of_others_are_slow() {
    HangingCommits commits = new HangingCommits();
    try (Database opened = AgwpDatabase.open(database.url())) {
      commits.gaveUpAfter(ofSeconds(1));
      waitForStandby("gone");
      hang("update audit_head set seq = seq");

      check(commits, opened);

      commits.gaveUpAfter(Duration.ofMillis(100));
      commits.check(() -> fail("the database is asked for a commit that is over, or was only late for its call"));
    }
  }

  @Test
  void without_track_activities_a_commit_that_hangs_is_named_and_a_later_one_is_not_taken_for_it() {
    HangingCommits commits = new HangingCommits();
    try (Database opened = AgwpDatabase.open(database.url())) {
      hangUntimed();
      commits.gaveUpAfter(ofSeconds(1));
      assertThatThrownBy(() -> check(commits, opened)).hasMessageStartingWith(FAULT);
      assertThat(doctor("")).containsPattern("fault +commits +" + FAULT);

      waitForStandby("");
      await().atMost(WITHIN).until(() -> database.number(HANGING) == 0);
      hangUntimed();

      assertThatNoException().isThrownBy(() -> check(commits, opened));
    }
  }

  private static void check(HangingCommits commits, Database opened) {
    opened.read(tx -> {
      commits.check(() -> tx.mapper(CommitMapper.class));
      return null;
    });
  }

  private void hangUntimed() {
    waitForStandby("gone");
    new Thread(() -> database.change("set track_activities = off; update audit_head set seq = seq")).start();
    await().atMost(WITHIN).until(() -> database.number(HANGING + " and query_start is null") == 1);
  }

  /** As a statement of another server, until it has hung for a second. */
  private void hang(String statement) {
    new Thread(() -> database.change("set application_name = 'agwp-server';" + statement)).start();
    await().atMost(WITHIN).until(() -> database.number(HANGING + " and query_start < now() - interval '1 s' and query like 'update %'") > 0);
  }

  private static Api.Answer enqueue(Api api, String queue) {
    return api.post("/v1/jobs", "{\"queue\": \"" + queue + "\"}");
  }

  private String doctor(String moreOfUrl) {
    return AgwpCommand.here("doctor", "--db", database.url() + moreOfUrl).out();
  }

  private void waitForStandby(String name) {
    database.change("alter system set synchronous_standby_names = '" + name + "'");
    database.rows("select pg_reload_conf()");
    await().atMost(WITHIN).until(() -> database.rows("show synchronous_standby_names").contains(name));
    // It is the checkpointer that tells commits of it.
    database.change("checkpoint");
  }
}

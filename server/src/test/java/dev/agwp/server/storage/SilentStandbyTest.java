package dev.agwp.server.storage;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.AgwpCommand;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestPostgresql;
import dev.agwp.server.testing.Timed;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** ADR-0072: the commits of a PostgreSQL wait for a standby that is not there. That is set for all its databases, so each test has its own. */
@Timed
final class SilentStandbyTest {
  private static final Duration WITHIN = ofSeconds(30);
  private static final String FAULT = "the database cannot commit, since its synchronous standby does not answer";

  private final EmbeddedPostgres postgresql = TestPostgresql.start();
  private final TestDatabase database = TestDatabase.emptyIn(postgresql);

  @AfterEach
  void stop() throws IOException {
    try (postgresql; database) {
      waitForStandby("");
    }
  }

  @Test
  void nothing_is_written_behind_a_commit_that_hangs_while_reads_go_on_and_all_is_well_once_it_is_over() {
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
    waitForStandby("gone");
    assertThat(doctor("&options=-c%20synchronous_commit=local")).contains("synchronous_commit is local");
    assertThat(doctor("")).doesNotContain("synchronous_commit");

    new Thread(() -> database.change("update audit_head set seq = seq")).start();
    await().atMost(WITHIN).until(() -> database.number("select count(*) from pg_stat_activity where wait_event = 'SyncRep'") > 0);

    assertThat(doctor("")).containsPattern("fault +commits +" + FAULT).doesNotContain("pg_terminate_backend");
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
  }
}

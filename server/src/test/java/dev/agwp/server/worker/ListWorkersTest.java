package dev.agwp.server.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.worker.WorkerMapper.Contact;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class ListWorkersTest {

  @EveryDatabase
  void busy_and_idle_workers_of_every_replica_are_listed(TestDatabase database) {
    Api api = database.serve();
    Api replica = database.isPostgresql() ? database.serve() : api;
    Instant start = Instant.now().minusSeconds(1);
    api.aClaimedJob("busy");
    api.aClaimedJob("busy");
    CompletableFuture<Api.Answer> poll =
        replica.postLater("/v1/jobs/claim", "{\"queues\": [\"z\", \"a_b\"], \"worker\": \"idle\", \"wait_seconds\": 60}");
    replica.call("heartbeat", "019aeb3c-5a40-7c3e-9f0b-2f6b8f1d3c55", "lost").refused(404, "not_found");

    await().untilAsserted(() -> assertThat(list(api, ""))
        .containsExactly("local busy [\"q\"] 2", "local idle [\"a_b\",\"z\"] 0", "local lost [] 0"));

    assertThat(poll).isNotDone();
    assertThat(api.get("/v1/workers").ok().findValuesAsText("last_seen_at"))
        .allSatisfy(time -> assertThat(Instant.parse(time)).isBetween(start, Instant.now().plusSeconds(1)));
    assertThat(list(api, "?queue=z")).containsExactly("local idle [\"a_b\",\"z\"] 0");
    assertThat(list(api, "?queue=a")).isEmpty();
    JsonNode first = api.get("/v1/workers?page_size=2").ok();
    assertThat(first.findValuesAsText("worker")).containsExactly("busy", "idle");
    JsonNode last = api.get("/v1/workers?page_size=1&page_token=" + first.get("next_page_token").asText()).ok();
    assertThat(last.findValuesAsText("worker")).containsExactly("lost");
    assertThat(last.has("next_page_token")).isFalse();
    for (String foreign : List.of("!", PageToken.of("q"), PageToken.of("workers:\0"))) {
      api.get("/v1/workers?page_token=" + foreign).refused(400, "invalid_argument");
    }
  }

  @EveryDatabase
  void holder_without_a_stored_contact_is_listed_until_its_lease_expires(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w");
    // An older replica makes the same change to the job and stores no contact.
    database.change("update job set claimed_by = 'ci|old'");

    assertThat(list(api, "")).contains("ci old [\"q\"] 1");
    database.expireLease(jobId);
    assertThat(list(api, "")).noneMatch(worker -> worker.startsWith("ci old"));
  }

  @EveryDatabase
  void restricted_credential_sees_only_its_queues_and_their_workers(TestDatabase database) {
    Api api = database.serve().as(database.aToken("ci", Scope.values()));
    Api team = api.as(database.aToken("team", new NamePatterns(List.of("team.*")), Scope.READ));
    api.aQueuedJob();
    api.post("/v1/jobs/claim", "{\"queues\": [\"q\", \"team.a\"], \"worker\": \"both\"}").ok();
    api.claim("other");
    await().untilAsserted(() -> assertThat(list(api, "")).containsExactly("ci both [\"q\",\"team.a\"] 1", "ci other [\"q\"] 0"));

    assertThat(list(team, "")).containsExactly("ci both [\"team.a\"] 0");
    team.get("/v1/workers?queue=q").refused(403, "permission_denied");
  }

  @EveryDatabase
  void worker_is_dropped_ten_minutes_after_its_last_contact(TestDatabase database) {
    Api api = database.serve();
    store(database, new Contact("ci|gone", List.of("q"), Duration.ofMinutes(11).toMillis()));
    store(database, new Contact("ci|quiet", List.of("q"), Duration.ofMinutes(8).toMillis()));
    assertThat(list(api, "")).containsExactly("ci quiet [\"q\"] 0");

    api.claim("new");

    await().untilAsserted(() -> assertThat(database.rows("select holder from worker")).containsExactlyInAnyOrder("ci|quiet", "local|new"));
  }

  @EveryDatabase
  void replicas_share_the_write_interval_and_a_heartbeat_keeps_the_queues(TestDatabase database) {
    Api api = database.serve();
    assertThat(store(database, new Contact("ci|w", null, 0))).isOne();
    assertThat(store(database, new Contact("ci|w", List.of("q"), 0))).isOne();
    assertThat(store(database, new Contact("ci|w", List.of("q"), 0), new Contact("ci|v", null, 0))).isOne();

    database.change("update worker set written_at = written_at - 10000");

    assertThat(store(database, new Contact("ci|w", null, 0))).isOne();
    assertThat(list(api, "?queue=q")).containsExactly("ci w [\"q\"] 0");
  }

  private static int store(TestDatabase database, Contact... contacts) {
    try (Database opened = AgwpDatabase.open(database.url())) {
      return opened.inTransaction(tx -> WorkerMapper.of(tx).store(List.of(contacts), WorkerContacts.WRITE_INTERVAL.toMillis()));
    }
  }

  private static List<String> list(Api api, String query) {
    return api.get("/v1/workers" + query).ok().get("workers").valueStream()
        .map(each -> each.get("principal").asText() + " " + each.get("worker").asText() + " " + each.get("queues") + " " + each.get("claims"))
        .toList();
  }
}

package dev.agwp.server.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** There are two ways to find what is in a queue (ADR-0034), and each tells what reading all of its jobs would. */
@Execution(ExecutionMode.CONCURRENT)
final class QueueLoadTest {
  private static final long HOUR_MS = Duration.ofHours(1).toMillis();
  private static final List<String> QUEUES = IntStream.range(10, 70).mapToObj(i -> "q" + i).toList();
  private static final String COLUMNS = "state, claimable, recheck_at, run_at, lease_expires_at, attempts_used, blocked_by";
  /** Their {@link #COLUMNS}, as the statements of the job mappers leave them. */
  private static final List<String> KINDS_OF_JOBS = List.of(
      "'queued', true, null, PAST, null, 0, null",
      "'queued', false, FUTURE, FUTURE, null, 0, null",
      // Has come due, and nobody has looked yet.
      "'queued', false, PAST, PAST, null, 0, null",
      "'queued', false, null, PAST, null, 0, 'after'",
      "'claimed', false, FUTURE, 1, FUTURE, 1, null",
      // Kept by heartbeats.
      "'claimed', false, PAST, 1, FUTURE, 1, null",
      // The lease has run out: before and after that was noticed, and that of the last attempt.
      "'claimed', false, PAST, 1, PAST, 1, null",
      "'claimed', true, null, 1, PAST, 1, null",
      "'claimed', false, PAST, 1, PAST, 5, null",
      "'succeeded', false, null, 1, null, 1, null",
      "'dead', false, null, 1, null, 5, null",
      "'cancelled', false, null, 1, null, 0, null");

  private final long now = System.currentTimeMillis();

  @EveryDatabase
  void many_queues_at_once_and_each_alone_are_told_as_their_jobs_are(TestDatabase database) {
    Random random = new Random(1);
    List<String> jobs = new ArrayList<>();
    for (int i = 0; i < 4 * QUEUES.size(); i++) {
      jobs.add(job(QUEUES.get(random.nextInt(QUEUES.size())), random.nextInt(3), KINDS_OF_JOBS.get(i % KINDS_OF_JOBS.size()), random.nextInt(1_000)));
    }
    store(database, jobs);

    try (Database opened = AgwpDatabase.open(database.url())) {
      assertThat(isWalkQuicker(opened)).isTrue();
      assertThat(told(opened, QUEUES)).isEqualTo(read(database, QUEUES));
      assertThat(told(opened, QUEUES.subList(5, 35))).isEqualTo(read(database, QUEUES.subList(5, 35)));
      QUEUES.forEach(queue -> assertThat(told(opened, List.of(queue))).isEqualTo(read(database, List.of(queue))));
    }
  }

  @EveryDatabase
  void the_oldest_of_a_backlog_is_found_whatever_priority_it_has(TestDatabase database) {
    List<Integer> oldest = List.of(0, 98, 99, 100, 149);
    List<String> jobs = new ArrayList<>();
    for (int queue = 0; queue < oldest.size(); queue++) {
      for (int place = 0; place < 150; place++) {
        jobs.add(job(QUEUES.get(queue), -place, KINDS_OF_JOBS.get(0), place == oldest.get(queue) ? 9 : 2));
      }
    }
    store(database, jobs);

    try (Database opened = AgwpDatabase.open(database.url())) {
      assertThat(isWalkQuicker(opened)).isFalse();
      assertThat(told(opened, QUEUES)).isEqualTo(read(database, QUEUES)).startsWith("q10|150|0|0|0|0|9");
    }
  }

  @EveryDatabase
  void a_list_of_many_queues_counts_claims_however_they_were_kept(TestDatabase database) {
    Api api = database.serve();
    QUEUES.forEach(queue -> api.post("/v1/jobs", "{\"queue\": \"" + queue + "\"}").ok());
    api.call("heartbeat", api.aClaimedJob("w"), "w").ok();
    api.aClaimedJob("w");
    database.expireLease(api.aClaimedJob("w"));
    await().until(() -> database.number("select count(*) from job_count_change") == 0);

    JsonNode listed = api.get("/v1/queues").ok().get("queues").get(0);

    assertThat(listed.get("depth").toString())
        .isEqualTo("{\"queued\":0,\"claimed\":3,\"succeeded\":0,\"dead\":0,\"cancelled\":0,\"passed\":0,\"failed\":0}");
    assertThat(listed.has("oldest_claimable_age_seconds")).isTrue();
  }

  private String job(String queue, int priority, String kind, int hoursAgo) {
    return "'" + queue + "', " + priority + ", " + kind.replace("PAST", "" + (now - hoursAgo * HOUR_MS)).replace("FUTURE", "" + (now + HOUR_MS));
  }

  /** No server runs, so that what has come due stays as it is. */
  private static void store(TestDatabase database, List<String> jobs) {
    database.insertJobs("insert into job (job_id, max_attempts, created_at, updated_at, queue, priority, " + COLUMNS + ") values "
        + IntStream.range(0, jobs.size()).mapToObj(i -> "('j" + i + "', 5, 1, 1, " + jobs.get(i) + ")").collect(Collectors.joining(", ")));
    if (database.isPostgresql()) {
      // Some changes are not added to the totals yet, as on a busy server.
      database.change("with moved as (delete from job_count where queue like '%1' returning *) insert into job_count_change select * from moved");
    }
  }

  private static boolean isWalkQuicker(Database opened) {
    return opened.read(tx -> QueueMapper.of(tx).isWalkQuicker("q10", "q69"));
  }

  /** The name, the five states, and the age in hours. */
  private static List<String> told(Database opened, List<String> queues) {
    return opened.read(tx -> QueueLoad.of(tx, queues)).stream()
        .map(load -> "%s|%d|%d|%d|%d|%d|%s".formatted(load.queue(), load.queued(), load.claimed(), load.succeeded(), load.dead(), load.cancelled(),
            load.ageMs() == null ? -1 : load.ageMs() / HOUR_MS))
        .toList();
  }

  private List<String> read(TestDatabase database, List<String> queues) {
    String counts = List.of("queued", "claimed", "succeeded", "dead", "cancelled").stream()
        .map(state -> "count(*) filter (where state = '" + state + "')").collect(Collectors.joining(", "));
    String since = "case when state = 'queued' and blocked_by is null then run_at when attempts_used < max_attempts then lease_expires_at end";
    String hours = "coalesce((" + now + " - min(" + since + ") filter (where " + since + " <= " + now + ")) / " + HOUR_MS + ", -1)";
    return queues.stream()
        .map(queue -> queue + "|" + database.rows("select " + counts + ", " + hours + " from job where queue = '" + queue + "'").get(0)).toList();
  }
}

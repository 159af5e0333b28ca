package dev.agwp.server.retention;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.retention.archive.ArchiveTest;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class EndedJobsTest {
  private static final Retention SUCCEEDED_FOR_A_DAY = new Retention(Duration.ofDays(1), null, null, null, null, null, null, null);

  @TempDir
  private Path archive;

  @EveryDatabase
  void a_job_is_removed_with_its_attestation_once_it_ended_long_enough_ago(TestDatabase database) {
    Api api = database.serve();
    String old = completed(api);
    String young = completed(api);
    String dead = api.aClaimedJob("w");
    api.call("fail", dead, "w", "\"terminal\": true").ok();
    String endsNow = api.aClaimedJob("w");
    String waits = api.aQueuedJob();
    twoDaysPass(database, old, dead, endsNow, waits);
    api.call("complete", endsNow, "w").ok();

    Api removes = database.serve(SUCCEEDED_FOR_A_DAY);

    await().until(() -> removes.get("/metrics").text().contains("agwp_jobs_removed_total 1.0"));
    assertThat(status(api, old)).isEqualTo(404);
    for (String kept : List.of(young, dead, waits, endsNow)) {
      assertThat(status(api, kept)).as(kept).isEqualTo(200);
    }
    assertThat(database.rows("select job_id from attestation")).containsExactly(young);
    assertThat(AuditRows.events(database)).last().satisfies(event -> assertThat(event.values().toString())
        .contains("jobs_removed", "jobs=1 kept_seconds=86400"));
  }

  @Test
  void a_job_whose_row_somebody_holds_stays_and_keeps_no_other() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      String held = completed(api);
      String free = completed(api);
      twoDaysPass(database, held, free);
      typed.execute("begin; select from job where job_id = '" + held + "' for update");

      database.serve(SUCCEEDED_FOR_A_DAY);

      await().until(() -> status(api, free) == 404);
      assertThat(status(api, held)).isEqualTo(200);
    }
  }

  @EveryDatabase
  void what_a_queue_says_goes_before_what_the_server_is_set_to(TestDatabase database) {
    Api api = database.serve();
    String kept = completed(api);
    String cancelled = api.aQueuedJob();
    api.cancel(cancelled).ok();
    twoDaysPass(database, kept, cancelled);
    ObjectNode queue = api.patch("/v1/queues/q", "{\"retain_succeeded_seconds\": 315360000, \"retain_cancelled_seconds\": 60}").ok();
    assertThat(queue.get("retain_cancelled_seconds").asInt()).isEqualTo(60);
    assertThat(queue.has("retain_dead_seconds")).isFalse();

    Api other = database.serve(SUCCEEDED_FOR_A_DAY);

    await().until(() -> status(api, cancelled) == 404);
    assertThat(status(api, kept)).isEqualTo(200);
    assertThat(other.patch("/v1/queues/q", "{\"retain_succeeded_seconds\": 0}").ok().has("retain_succeeded_seconds")).isFalse();
    database.change("update retention_turn set until_ms = 0");
    database.serve(SUCCEEDED_FOR_A_DAY);
    await().until(() -> status(api, kept) == 404);
  }

  @EveryDatabase
  void the_job_that_validated_an_integration_stays_as_long_as_that(TestDatabase database) throws IOException {
    Api api = database.serve();
    Leases leases = Leases.of(api);
    ObjectNode lease = leases.given("alice", "a");
    ObjectNode integration = leases.integrate(lease, List.of("a"), "\"validation\": {\"queue\": \"q\"}").ok();
    String validates = api.claim("w").get(0).get("job_id").asText();
    api.call("complete", validates, "w").ok();
    String other = completed(api);
    twoDaysPass(database, validates, other);

    database.serve(new Retention(Duration.ofDays(1), null, null, null, null, null, null, archive));

    await().until(() -> status(api, other) == 404);
    assertThat(leases.state(integration)).isEqualTo("validated");
    assertThat(ArchiveTest.lines(archive, "jobs-v1-")).extracting(job -> job.get("job_id").asText()).containsExactly(other);
    assertThat(Archive.toRead(archive).files("jobs-v1-")).singleElement().asString().contains("jobs-v1-20");
  }

  @EveryDatabase
  void an_archive_that_is_asked_for_has_the_job_that_validated_an_integration(TestDatabase database) throws IOException {
    Api api = database.serve();
    Leases leases = Leases.of(api);
    leases.integrate(leases.given("alice", "a"), List.of("a"), "\"validation\": {\"queue\": \"q\"}").ok();
    String validates = api.claim("w").get(0).get("job_id").asText();
    api.call("complete", validates, "w").ok();

    assertThat(AgwpCommand.here("archive", "--db", database.url(), archive.toString()).out()).startsWith("Wrote 1 jobs");
    assertThat(ArchiveTest.lines(archive, "jobs-v1-")).extracting(job -> job.get("job_id").asText()).containsExactly(validates);
  }

  @EveryDatabase
  void more_than_a_transaction_takes_are_all_removed(TestDatabase database) {
    Api api = database.serve();
    String jobs = IntStream.range(0, 100).mapToObj(i -> "{\"queue\": \"q\"}").collect(Collectors.joining(",", "{\"jobs\": [", "]}"));
    for (int i = 0; i < 12; i++) {
      api.post("/v1/jobs/batch", jobs).ok();
    }
    database.change("update job set state = 'succeeded', claimable = 1 = 0, created_at = 1, finished_at = 1");
    database.recount();
    String waits = api.aQueuedJob();

    database.serve(SUCCEEDED_FOR_A_DAY);

    await().until(() -> database.number("select count(*) from job") == 1);
    assertThat(status(api, waits)).isEqualTo(200);
  }

  @EveryDatabase
  void who_takes_back_a_time_that_was_too_short_keeps_what_is_left(TestDatabase database) {
    removalIsStoppedBy(database, removes -> removes.patch("/v1/queues/q", "{\"retain_succeeded_seconds\": 0}").ok());
  }

  @EveryDatabase
  void a_server_without_an_archive_stops_removing_once_another_has_told_of_one(TestDatabase database) {
    removalIsStoppedBy(database, removes -> database.change("insert into had_archive (id) values (1)"));
  }

  private static void removalIsStoppedBy(TestDatabase database, Consumer<Api> stop) {
    Api api = database.serve();
    api.aQueuedJob();
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 20000) "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at) "
        + "select 'j' || n, 'q', 'succeeded', 1 = 0, 0, n, 5, n, n, n from numbers");
    api.server().close();
    database.change("update queue set retain_succeeded = 60");
    Api removes = database.serve();
    await().until(() -> database.number("select count(*) from job") < 20_000);

    stop.accept(removes);

    long left = database.number("select count(*) from job");
    await().until(() -> database.number("select until_ms from retention_turn") <= System.currentTimeMillis());
    // One transaction may have been on its way.
    assertThat(database.number("select count(*) from job")).isGreaterThanOrEqualTo(left - 1_000).isGreaterThan(1);
  }

  @EveryDatabase
  void an_attestation_that_was_about_to_go_stays_once_its_queue_takes_the_time_back(TestDatabase database) {
    Api api = database.serve();
    completed(api);
    api.server().close();
    database.change("update attestation set stored_at = 1");
    database.change("update queue set retain_attestations = 60");
    try (Database opened = AgwpDatabase.open(database.url())) {
      OldAttestations old = new OldAttestations(null, Instant.now().plusSeconds(1));
      List<OldAttestations.Attested> found = old.find(opened);
      assertThat(found).hasSize(1);

      database.change("update queue set retain_attestations = null");
      opened.inTransaction(tx -> old.remove(tx, found));
    }
    assertThat(database.number("select count(*) from attestation")).isEqualTo(1);
  }

  @EveryDatabase
  void a_job_that_should_have_been_removed_shows_in_the_metrics(TestDatabase database) {
    Api api = database.serve();
    String endedLate = completed(api);
    database.change("update job set created_at = 1 where job_id = '" + endedLate + "'");
    twoDaysPass(database, completed(api));
    completed(api);
    database.change("alter table attestation rename to out_of_reach");

    Api removes = database.serve(SUCCEEDED_FOR_A_DAY);

    await().untilAsserted(() -> assertThat(overdueSeconds(removes)).isBetween(86_400.0, 86_500.0));
    assertThat(here("doctor", "--server", removes.base().toString()).out()).containsPattern("warning +removal +a job should have been deleted ");
    database.change("alter table out_of_reach rename to attestation");
    await().until(() -> overdueSeconds(removes) == 0);
    assertThat(here("doctor", "--server", removes.base().toString()).out()).containsPattern("ok +removal ");
    assertThat(database.number("select count(*) from job")).isEqualTo(2);
  }

  private static double overdueSeconds(Api api) {
    return api.get("/metrics").text().lines().filter(line -> line.startsWith("agwp_retention_overdue_seconds "))
        .mapToDouble(line -> Double.parseDouble(line.split(" ")[1])).findFirst().orElseThrow();
  }

  @Test
  @Thorough
  void an_sqlite_file_gets_smaller_once_much_was_removed() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Path file = Path.of(database.url().substring("jdbc:sqlite:".length()));
      Api api = database.serve();
      String jobs = IntStream.range(0, 15).mapToObj(i -> "{\"queue\": \"q\", \"payload\": {\"x\": \"" + "x".repeat(250_000) + "\"}}")
          .collect(Collectors.joining(",", "{\"jobs\": [", "]}"));
      for (int i = 0; i < 12; i++) {
        api.post("/v1/jobs/batch", jobs).ok();
      }
      database.change("update job set state = 'succeeded', claimable = 1 = 0, created_at = 1, finished_at = 1");
      database.recount();
      long before = Files.size(file);
      assertThat(before).isGreaterThan(40_000_000);

      database.serve(SUCCEEDED_FOR_A_DAY);

      await().atMost(Duration.ofSeconds(30)).until(() -> Files.size(file) < before / 2);
      assertThat(database.number("select count(*) from job")).isZero();
      assertThat(api.get("/v1/jobs/" + api.aQueuedJob()).status()).isEqualTo(200);
    }
  }

  @EveryDatabase
  void an_archive_that_is_asked_for_has_each_job_once_however_many_there_are_and_no_file_for_none(TestDatabase database) throws IOException {
    String[] command = {"archive", "--db", database.url(), archive.toString()};
    database.change("insert into queue (name, created_at) values ('q', 1)");
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 1200) "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at) "
        + "select 'j' || n, 'q', 'cancelled', 1 = 0, 0, n, 5, n, n, 4102444800000 from numbers");
    assertThat(here(command).out()).startsWith("Wrote 0 jobs");
    assertThat(Archive.toRead(archive).files("jobs-v1-")).isEmpty();
    database.change("update job set finished_at = 1");

    assertThat(here(command).out()).startsWith("Wrote 1200 jobs");

    assertThat(ArchiveTest.lines(archive, "jobs-v1-")).extracting(job -> job.get("job_id").asText()).hasSize(1200).doesNotHaveDuplicates();
  }

  @EveryDatabase
  void jobs_that_were_found_stay_when_their_file_cannot_be_finished_and_it_is_not_tried_each_second(TestDatabase database) throws IOException {
    Api api = database.serve();
    String jobId = completed(api);
    twoDaysPass(database, jobId);
    List<Path> days = Stream.of(0, 1).map(day -> archive.resolve(LocalDate.now(ZoneOffset.UTC).plusDays(day).toString())).toList();
    for (Path day : days) {
      Files.createDirectories(day.resolve("SHA256SUMS"));
      Files.setLastModifiedTime(day, FileTime.fromMillis(0));
    }
    AtomicLong lastTry = new AtomicLong();

    database.serve(new Retention(Duration.ofDays(1), Duration.ofDays(1), Duration.ofDays(1), null, null, null, null, archive));

    await().during(Duration.ofMillis(2_500)).atMost(Duration.ofSeconds(30)).until(() -> {
      // The draft of each try changes the folder of its day.
      long tried = days.stream().mapToLong(day -> day.toFile().lastModified()).max().orElseThrow();
      return tried != 0 && lastTry.getAndSet(tried) == tried && status(api, jobId) == 200;
    });
    assertThat(Archive.toRead(archive).files("jobs-v1-")).isEmpty();
  }

  private static String completed(Api api) {
    String jobId = api.aClaimedJob("w", "\"priority\": 1");
    api.call("complete", jobId, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"YQ==\"}").ok();
    return jobId;
  }

  private static void twoDaysPass(TestDatabase database, String... jobIds) {
    for (String jobId : jobIds) {
      long ms = Duration.ofDays(2).toMillis();
      database.change("update job set created_at = created_at - " + ms + ", finished_at = finished_at - " + ms + " where job_id = '" + jobId + "'");
    }
  }

  private static int status(Api api, String jobId) {
    return api.get("/v1/jobs/" + jobId).status();
  }
}

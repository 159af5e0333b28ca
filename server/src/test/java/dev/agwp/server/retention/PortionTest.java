package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is large is removed in more transactions, each of which tells the audit log how much it took. */
@Thorough
final class PortionTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);
  private static final Retention JOBS = new Retention(MOMENT, null, null, null, null, null, null, null);

  @TempDir
  private Path archive;

  @EveryDatabase
  void jobs_with_large_payloads_go_8_mebibytes_at_a_time(TestDatabase database) {
    succeeded(database, 40, 256 * 1024);

    database.serve(JOBS);

    awaitRemoved(database, "jobs=32", "jobs=8");
  }

  @EveryDatabase
  void a_job_weighs_what_its_attestation_does_too(TestDatabase database) {
    attested(database.serve(), 10);
    database.change("update job set created_at = 1, finished_at = 1");

    database.serve(JOBS);

    awaitRemoved(database, "jobs=8", "jobs=2");
  }

  @EveryDatabase
  void large_attestations_go_8_mebibytes_at_a_time(TestDatabase database) {
    attested(database.serve(), 10);
    await().until(() -> database.number("select max(stored_at) from attestation") < System.currentTimeMillis() - MOMENT.toMillis());

    database.serve(new Retention(null, null, null, MOMENT, null, null, null, null));

    awaitRemoved(database, "attestations=8", "attestations=2");
  }

  @EveryDatabase
  void leases_and_integrations_of_many_paths_go_a_few_at_a_time(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    for (String folder : List.of("a", "b", "c", "d")) {
      List<String> paths = IntStream.range(0, 1_000).mapToObj(i -> folder + "/" + "x".repeat(20) + i).toList();
      ObjectNode lease = leases.given("alice", paths.toArray(String[]::new));
      leases.integrate(lease, paths).ok();
      leases.release(lease).ok();
    }
    database.change("update lease set acquired_at = 1, ended_at = 1");
    database.change("update integration set created_at = 1");

    database.serve(new Retention(null, null, null, null, MOMENT, MOMENT, null, null));

    awaitRemoved(database, "integrations=3", "integrations=1", "leases=3", "leases=1");
    assertThat(database.rows("select path from lease_path union all select path from integration_path")).isEmpty();
  }

  @Test
  void a_file_of_the_archive_is_closed_after_the_thousand_jobs_that_take_it_beyond_256_mebibytes() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      succeeded(database, 1_001, 270_000);

      database.serve(new Retention(MOMENT, null, null, null, null, null, null, archive));

      await().atMost(Duration.ofMinutes(2)).until(() -> database.number("select count(*) from job") == 0);
      assertThat(Archive.toRead(archive).files("jobs-v1-")).hasSize(2);
    }
  }

  @Test
  void a_file_of_attestations_is_closed_after_the_thousand_that_take_it_beyond_256_mebibytes() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("insert into attestation (job_id, queue, attempts, media_type, digest, body, stored_at) select '00' || n, 'q', 1, "
          + "'text/plain', 'd', convert_to(repeat('0', 270000), 'utf8'), n from generate_series(1, 1001) as n");

      database.serve(new Retention(null, null, null, MOMENT, null, null, null, archive));

      await().atMost(Duration.ofMinutes(2)).until(() -> database.number("select count(*) from attestation") == 0);
      assertThat(Archive.toRead(archive).files("attestations-v1-")).hasSize(2);
    }
  }

  private static void succeeded(TestDatabase database, int jobs, int payloadBytes) {
    int digits = payloadBytes - "{\"x\":\"\"}".length();
    String text = database.isPostgresql() ? "repeat('0', " + digits + ")" : "hex(zeroblob(" + digits / 2 + "))";
    database.change("insert into queue (name, created_at) values ('q', 1)");
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + jobs + ") "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at) "
        + "select 'j' || n, 'q', 'succeeded', 1 = 0, 0, n, 5, n, n, n from numbers");
    database.change("update job_definition set payload = '{\"x\":\"' || " + text + " || '\"}'");
  }

  private static void attested(Api api, int jobs) {
    String mebibyte = Base64.getEncoder().encodeToString(new byte[1 << 20]);
    for (int i = 0; i < jobs; i++) {
      api.call("complete", api.aClaimedJob("w"), "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"" + mebibyte + "\"}").ok();
    }
  }

  private static void awaitRemoved(TestDatabase database, String... portions) {
    await().untilAsserted(() -> assertThat(AuditRows.events(database)).filteredOn(event -> event.text(Field.KIND).endsWith("_removed"))
        .extracting(event -> event.text(Field.DETAIL).split(" ")[0]).containsExactly(portions));
  }
}

package dev.agwp.server.retention.archive;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveLines;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.job.artifact.ArtifactCalls;
import dev.agwp.server.job.log.LogCalls;
import dev.agwp.server.job.step.StepCalls;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What is removed is in an archive before (ADR-0035). */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class ArchiveTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);

  @TempDir
  private Path folder;
  private Path archive;

  @BeforeEach
  void nameArchive() {
    archive = folder.resolve("archive");
  }

  @EveryDatabase
  void a_job_that_is_removed_is_in_the_archive_as_it_was_with_its_attestation(TestDatabase database) throws IOException {
    Api api = database.serve();
    List<JsonNode> jobs = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      String jobId = api.aClaimedJob("w", "\"payload\": {\"n\": 1.5}", "\"labels\": [\"actor=dependabot[bot]\", \"branch=feature/über\"]");
      api.call("complete", jobId, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"YQ==\"}").ok();
      jobs.add(api.job(jobId));
    }
    String cancelled = api.aQueuedJob();
    api.cancel(cancelled).ok();
    jobs.add(api.job(cancelled));
    await().until(() -> database.number("select max(finished_at) from job") < now(database) - MOMENT.toMillis());

    database.serve(new Retention(MOMENT, null, MOMENT, null, null, null, null, archive));

    await().until(() -> database.number("select count(*) from job") == 0);
    List<JsonNode> archived = lines("jobs-v1-");
    assertThat(archived).hasSize(jobs.size());
    for (JsonNode line : archived) {
      JsonNode attestation = ((ObjectNode) line).remove("attestation");
      assertThat(jobs).anyMatch(job -> job.toString().equals(line.toString()));
      assertThat(String.valueOf(attestation))
          .isEqualTo(line.get("job_id").asText().equals(cancelled) ? "null" : "{\"media_type\":\"text/plain\",\"body\":\"YQ==\"}");
    }
    Path file = Archive.toRead(archive).files("jobs-").get(0);
    assertThat(file.resolveSibling("SHA256SUMS")).content()
        .isEqualTo(Sha256.hex(Files.readAllBytes(file)) + "  " + file.getFileName() + "\n");
  }

  @EveryDatabase
  void logs_and_attempt_errors_are_archived_and_deleted_with_their_job(TestDatabase database) throws IOException {
    Api api = database.serve();
    LogCalls log = LogCalls.ofClaimedJob(api);
    log.append(0, "start").ok();
    log.append(100, "end").ok();
    api.call("release", log.jobId(), "w").ok();
    api.claim("w");
    api.call("fail", log.jobId(), "w", "\"terminal\": true, \"message\": \"no output\"").ok();
    List<String> pages = Stream.of("attempt=1", "attempt=1&offset=5", "attempt=2").map(query -> log.read(query).toString()).toList();
    LogCalls running = LogCalls.ofClaimedJob(api);
    running.append(0, "kept").ok();
    await().until(() -> database.number("select max(finished_at) from job") < now(database) - MOMENT.toMillis());

    assertThat(here("archive", "--db", database.url(), archive.toString()).status()).isZero();
    assertThat(lines("logs-v1-")).extracting(JsonNode::toString).containsExactlyInAnyOrderElementsOf(pages);
    database.serve(new Retention(null, MOMENT, null, null, null, null, null, archive));

    await().until(() -> database.number("select count(*) from job") == 1);
    assertThat(lines("logs-v1-")).extracting(JsonNode::toString)
        .containsExactlyInAnyOrderElementsOf(Stream.concat(pages.stream(), pages.stream()).toList());
    assertThat(database.rows("select octet_length(data) from job_log_chunk")).containsExactly("4");
    assertThat(database.rows("select * from job_attempt_error")).isEmpty();
  }

  @EveryDatabase
  void artifacts_are_archived_and_deleted_with_their_job(TestDatabase database) throws IOException {
    Api api = database.serve();
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(api, "build");
    job.upload("big", "x".repeat(ArtifactCalls.MIB) + "end");
    job.upload("empty", "");
    job.complete();
    ArtifactCalls running = ArtifactCalls.ofClaimedJob(api, "build");
    running.upload("f", "kept");
    await().until(() -> database.number("select max(finished_at) from job") < now(database) - MOMENT.toMillis());

    database.serve(new Retention(MOMENT, null, null, null, null, null, null, archive));

    await().until(() -> database.number("select count(*) from job") == 1);
    assertThat(lines("artifacts-v1-")).allMatch(line -> line.get("job_id").asText().equals(job.jobId()))
        .extracting(line -> line.get("name").asText() + " " + line.get("offset") + " " + ArtifactCalls.data(line).length)
        .containsExactly("big 0 1048576", "big 1048576 3", "empty 0 0");
    assertThat(database.rows("select name from job_artifact")).containsExactly("f");
    assertThat(database.rows("select octet_length(data) from job_artifact_chunk")).containsExactly("4");
  }

  @EveryDatabase
  void steps_are_archived_and_deleted_with_their_job(TestDatabase database) throws IOException {
    Api api = database.serve();
    StepCalls job = StepCalls.ofClaimedJob(api);
    ObjectNode step = (ObjectNode) job.save("split", "\"value\": {\"rows\": 2}", "\"jobs\": [{\"queue\": \"parts\"}]").ok().get("step");
    api.call("complete", job.jobId(), "w").ok();
    await().until(() -> database.number("select max(finished_at) from job") < now(database) - MOMENT.toMillis());

    database.serve(new Retention(MOMENT, null, null, null, null, null, null, archive));

    await().until(() -> database.number("select count(*) from job") == 1);
    assertThat(lines("steps-v1-")).containsExactly(step.put("job_id", job.jobId()));
    assertThat(database.number("select (select count(*) from job_step) + (select count(*) from job_child)")).isZero();
  }

  @EveryDatabase
  void jobs_with_large_artifacts_are_archived_in_several_files(TestDatabase database) throws IOException {
    Api api = database.serve();
    for (int i = 0; i < 3; i++) {
      ArtifactCalls job = ArtifactCalls.ofClaimedJob(api, "build");
      job.upload("f", "x");
      job.complete();
    }
    // Retention weighs a job by the recorded size, which also counts for an unfinished file.
    database.change("update job_artifact set size = 150000000, digest = null");
    await().until(() -> database.number("select max(finished_at) from job") < now(database) - MOMENT.toMillis());

    database.serve(new Retention(MOMENT, null, null, null, null, null, null, archive));

    await().until(() -> database.number("select count(*) from job") == 0);
    assertThat(Archive.toRead(archive).files("jobs-v1-")).hasSize(2);
    assertThat(lines("jobs-v1-")).hasSize(3);
  }

  @EveryDatabase
  void a_gate_is_archived_and_deleted_when_none_of_its_jobs_is_left(TestDatabase database) throws IOException {
    Api api = database.serve();
    String check = "{name: unit, queue: ci, payload: {v: 1.20}}";
    GateCalls gone = new GateCalls(api, 1);
    gone.tryCreate(check, "branch: main").ok();
    String deleted = gone.enqueue("unit", "ci", "").complete("ci", "passed", "");
    GateCalls reusesDeleted = new GateCalls(api, 2).create(GateCalls.reusing("unit", "ci", deleted));
    GateCalls hasJob = new GateCalls(api, 3).create(check).enqueue("unit", "ci", "");
    GateCalls reusesKept = new GateCalls(api, 4).create(GateCalls.reusing("unit", "ci", api.aQueuedJob()));
    await().until(() -> database.number("select max(finished_at) from job") < now(database) - MOMENT.toMillis());
    Retention retention = new Retention(MOMENT, null, null, null, null, null, null, archive);
    Api first = database.serve(retention);
    await().until(() -> database.number("select count(*) from job") == 2);
    first.server().close();
    database.change("update gate set updated_at = updated_at - 3600001");
    GateCalls justCreated = new GateCalls(api, 5).create(check);

    database.serve(retention);

    await().atMost(Duration.ofSeconds(30)).until(() -> database.number("select count(*) from gate") < 5);
    assertThat(database.rows("select gate_id from gate order by gate_id")).containsExactly(hasJob.id(), reusesKept.id(), justCreated.id());
    List<JsonNode> archived = lines("gates-v1-");
    assertThat(archived).extracting(line -> line.get("gate_id").asText()).containsExactly(gone.id(), reusesDeleted.id());
    assertThat(List.of("/commit", "/branch", "/checks/0/name")).extracting(field -> archived.get(0).at(field).asText())
        .containsExactly(gone.commit(), "main", "unit");
    assertThat(archived.get(0).get("created_at").asText()).endsWith("Z");
  }

  @EveryDatabase
  void all_that_has_ended_is_written_when_somebody_asks_and_nothing_is_removed(TestDatabase database) throws IOException {
    Api api = database.serve();
    String completed = api.aClaimedJob("w");
    api.call("complete", completed, "w").ok();
    api.aClaimedJob("w");
    AuditRows.awaitSealed(database);
    String[] command = {"archive", "--db", database.url(), archive.toString()};

    assertThat(here(command)).isEqualTo(new Ran(0, "Wrote 1 jobs and 5 events to " + archive + "\n", ""));
    api.aQueuedJob();
    AuditRows.awaitSealed(database);
    assertThat(here(command).out()).startsWith("Wrote 1 jobs and 6 events");

    assertThat(lines("jobs-v1-")).extracting(job -> job.get("job_id").asText()).containsExactly(completed, completed);
    assertThat(lines("audit-v1-")).extracting(event -> event.get("seq").asInt()).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 1, 2, 3, 4, 5, 6);
    assertThat(database.number("select count(*) from job")).isEqualTo(3);
    assertThat(here("archive", "--db", "jdbc:sqlite:" + folder.resolve("typo.db"), archive.toString()).status()).isEqualTo(1);
    assertThat(folder.resolve("typo.db")).doesNotExist();
  }

  @EveryDatabase
  void what_cannot_be_written_to_the_archive_stays(TestDatabase database) throws IOException {
    Api api = database.serve();
    String jobId = api.aQueuedJob();
    api.cancel(jobId).ok();
    await().until(() -> database.number("select max(finished_at) from job") < now(database) - MOMENT.toMillis());
    Files.createDirectories(archive);
    List<Path> inTheWay = Stream.of(0, 1).map(day -> archive.resolve(LocalDate.now(ZoneOffset.UTC).plusDays(day).toString())).toList();
    for (Path day : inTheWay) {
      Files.writeString(day, "a file, where there has to be a folder");
    }
    Retention cancelledForAMoment = new Retention(null, null, MOMENT, null, null, null, null, archive);

    Api removes = database.serve(cancelledForAMoment);
    await().until(() -> database.number("select until_ms from retention_turn") > 0);
    // It ends what it is at.
    removes.server().close();

    assertThat(api.job(jobId).get("state").asText()).isEqualTo("cancelled");
    for (Path day : inTheWay) {
      Files.delete(day);
    }
    database.serve(cancelledForAMoment);
    await().until(() -> api.get("/v1/jobs/" + jobId).status() == 404);
  }

  @EveryDatabase
  void a_server_that_stood_still_as_it_cut_the_log_does_not_bring_its_cut_back(TestDatabase database) {
    try (Database opened = AgwpDatabase.open(database.url())) {
      assertThat(opened.<Integer>inTransaction(tx -> AuditMapper.of(tx).noteCut(4, new byte[32], "later"))).isEqualTo(1);

      assertThat(opened.<Integer>inTransaction(tx -> AuditMapper.of(tx).noteCut(2, new byte[32], "earlier"))).isZero();
    }
    assertThat(database.rows("select seq, checkpoint from audit_cut")).containsExactly("4|later");
  }

  @EveryDatabase
  void a_log_that_servers_have_cut_in_turns_is_verified_with_the_folders_of_all(TestDatabase database) throws GeneralSecurityException {
    byte[] secret = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    AuditOptions signed = new AuditOptions(CheckpointKey.ofPrivate(Signer.pem("PRIVATE KEY", secret)), null);
    Api api = database.serve();
    for (String own : List.of("a", "b")) {
      api.aQueuedJob();
      AuditRows.awaitSealed(database);
      long sealedAt = now(database);
      long sealed = database.number("select seq from audit_head");
      await().until(() -> now(database) > sealedAt + MOMENT.toMillis());
      Api cuts = database.serve(signed, new Retention(null, null, null, null, null, null, MOMENT, folder.resolve(own)));
      await().until(() -> database.number("select coalesce(max(seq), 0) from audit_cut") >= sealed);
      cuts.server().close();
    }
    String ofOne = "--archive=" + folder.resolve("b");

    assertThat(here("audit", "verify", "--db", database.url(), ofOne).err()).contains("no archive file continues after event 0");
    assertThat(here("audit", "verify", "--db", database.url(), ofOne, "--archive=" + folder.resolve("a")).out()).startsWith("intact: ");
  }

  public static long now(TestDatabase database) {
    return database.number(database.isPostgresql() ? "select (extract(epoch from clock_timestamp()) * 1000)::bigint"
        : "select cast(unixepoch('subsec') * 1000 as integer)");
  }

  private List<JsonNode> lines(String prefix) throws IOException {
    return lines(archive, prefix);
  }

  /** Of all files whose names begin so. */
  public static List<JsonNode> lines(Path archive, String prefix) throws IOException {
    List<JsonNode> all = new ArrayList<>();
    for (Path file : Archive.toRead(archive).files(prefix)) {
      try (ArchiveLines lines = new ArchiveLines(file)) {
        for (JsonNode line = lines.next(); line != null; line = lines.next()) {
          all.add(line);
        }
      }
    }
    return all;
  }
}

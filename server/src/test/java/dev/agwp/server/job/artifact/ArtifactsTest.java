package dev.agwp.server.job.artifact;

import static dev.agwp.server.job.artifact.ArtifactCalls.MIB;
import static dev.agwp.server.job.artifact.ArtifactCalls.data;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.operations.RestoredDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Api.Answer;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class ArtifactsTest {
  @EveryDatabase
  void a_file_is_visible_once_finished_and_resends_are_idempotent(TestDatabase database) {
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(database.serve(), "build");

    job.append("bin/ü", 0, "abc".getBytes(UTF_8), body -> body.put("executable", true).put("kind", "junit")).ok();
    assertThat(List.of(job.append("bin/ü", 0, "X"), job.append("bin/ü", 2, "Xde"))).extracting(each -> each.ok().get("size").asInt())
        .containsExactly(3, 5);
    assertThat(job.names()).isEmpty();
    job.get("bin/ü", "").refused(404, "not_found");
    assertThat(List.of(job.finish("bin/ü", 5, "f", "abcdef"), job.finish("bin/ü", 5, "f", "abcdef"), job.append("bin/ü", 0, "XYZ")))
        .extracting(each -> each.ok().get("size").asInt()).containsOnly(6);
    job.upload("empty", "");

    assertThat(job.read("bin/ü")).isEqualTo("abcdef");
    assertThat(job.get("empty", "").ok().toString()).isEqualTo("{\"size\":0,\"next_offset\":0}");
    assertThat(job.list("").at("/artifacts/0").toString()).isEqualTo("""
        {"size":6,"job_id":"%s","job_name":"build","name":"bin/ü","digest":"%s","executable":true,"kind":"junit"}"""
        .formatted(job.jobId(), Sha256.of("abcdef".getBytes(UTF_8))));
  }

  @EveryDatabase
  void a_digest_that_contradicts_the_content_is_rejected(TestDatabase database) {
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(database.serve(), "build");
    job.append("open", 0, "abc").ok();

    assertRejected(database, () -> job.finish("new", 0, "forged", "genuine"), 400, "digest must be the SHA-256");
    assertRejected(database, () -> job.finish("empty", 0, "", "genuine"), 400, "digest must be the SHA-256");
    assertRejected(database, () -> job.finish("open", 3, "", "abcdef"), 400, Sha256.of("abc".getBytes(UTF_8)));
    // The stored bytes count, not the resent ones.
    assertRejected(database, () -> job.finish("open", 0, "xyzdef", "xyzdef"), 400, "digest must be the SHA-256");
    assertThat(job.names()).isEmpty();

    job.finish("open", 1, "bcdef", "abcdef").ok();
    assertThat(job.read("open")).isEqualTo("abcdef");
  }

  @EveryDatabase
  void any_server_verifies_the_digest_of_chunks_that_another_received(TestDatabase database) {
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(database.serve(), "build");
    String chunk = "x".repeat(MIB);
    job.append("f", 0, chunk).ok();
    job.append("f", MIB, chunk).ok();
    ArtifactCalls elsewhere = new ArtifactCalls(database.serve(), job.jobId(), job.token());

    assertRejected(database, () -> elsewhere.finish("f", 2 * MIB, "end", "end"), 400, "digest must be the SHA-256");
    elsewhere.append("f", 2 * MIB, "more").ok();
    job.finish("f", 2 * MIB + 4, "end", chunk + chunk + "moreend").ok();
  }

  @EveryDatabase
  void any_range_is_read_across_chunks(TestDatabase database) {
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(database.serve(), "build");
    byte[] content = new byte[2 * MIB + 7];
    new Random(1).nextBytes(content);
    job.upload("big", content);

    for (int offset : List.of(0, 5, MIB - 1, MIB, MIB + 8, content.length - 1, content.length)) {
      JsonNode chunk = job.get("big", "&offset=" + offset).ok();
      int end = Math.min(content.length, offset + MIB);
      assertThat(data(chunk)).isEqualTo(Arrays.copyOfRange(content, offset, end));
      assertThat(chunk.get("next_offset").asInt()).isEqualTo(end);
    }
    assertThat(job.get("big", "&offset=" + 3 * MIB).ok().has("data")).isFalse();
  }

  @EveryDatabase
  void concurrent_resends_store_each_byte_once(TestDatabase database) {
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(database.serve(), "build");
    String content = "0123456789".repeat(100);

    IntStream.rangeClosed(1, 10).mapToObj(i -> CompletableFuture.runAsync(() -> job.append("f", 0, content.substring(0, i * 100)).ok())).toList()
        .forEach(CompletableFuture::join);
    job.finish("f", content.length(), "", content).ok();

    assertThat(job.read("f")).isEqualTo(content);
  }

  @EveryDatabase
  void gaps_unsafe_names_and_changes_to_a_finished_file_are_rejected(TestDatabase database) {
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(database.serve(), "build");
    job.upload("done", "abc");
    job.append("open", 0, "abc").ok();

    assertRejected(database, () -> job.append("open", 4, "e"), 400, "offset must be at most 3");
    assertRejected(database, () -> job.append("new", 1, "e"), 400, "offset must be at most 0");
    assertRejected(database, () -> job.finish("open", 0, "ab", "ab"), 400, "ends at byte 2 of 3");
    assertRejected(database, () -> job.append("done", 3, "d"), 400, "cannot change");
    assertRejected(database, () -> job.finish("done", 0, "xyz", "xyz"), 400, "cannot change");
    assertRejected(database, () -> job.finish("done", 0, "ab", "abc"), 400, "cannot change");
    assertRejected(database, () -> job.append("big", 0, "x".repeat(MIB + 1)), 413, "split it");
    for (String name : List.of("../up", "/etc/passwd", "a//b", "a\\b", ".git/config", "a\nb")) {
      assertRejected(database, () -> job.finish(name, 0, "x", "x"), 400, "name must");
    }
    assertThat(job.get("a\0b", "").status()).isIn(400, 404);
  }

  @EveryDatabase
  void limits_count_all_files_of_one_attempt_and_name_their_option(TestDatabase database) {
    Api api = database.serve(ArtifactLimits.ofMib(1, 2));
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(api, "build");
    job.upload("a", new byte[MIB - 1]);
    job.append("b", 0, "x").ok();

    assertRejected(database, () -> job.append("b", 1, "y"), 413,
        "limit of 1 MiB per attempt; upload less, or raise the server's --artifacts-max-mib");
    assertRejected(database, () -> job.append("c", 0, ""), 413,
        "limit of 2 files per attempt; upload less, or raise the server's --artifacts-max-files");
    job.finish("b", 0, "x", "x").ok();
    api.call("release", job.jobId(), "w").ok();
    ArtifactCalls.claim(api, "build").upload("c", new byte[MIB]);
  }

  @EveryDatabase
  void a_stale_worker_cannot_add_to_or_replace_the_files_of_its_successor(TestDatabase database) {
    Api api = database.serve();
    ArtifactCalls stale = ArtifactCalls.ofClaimedJob(api, "build");
    stale.upload("old", "old");
    stale.append("f", 0, "sta").ok();
    database.expireLease(stale.jobId());
    ArtifactCalls current = ArtifactCalls.claim(api, "build");
    assertThat(current.names()).isEmpty();
    current.append("f", 0, "cur").ok();

    assertRejected(database, () -> stale.finish("f", 3, "le", "stale"), 404, "stale_fencing_token");
    assertRejected(database, () -> stale.finish("other", 0, "x", "x"), 404, "stale_fencing_token");
    assertRejected(database, () -> new ArtifactCalls(api, stale.jobId(), 0).append("f", 3, "x"), 400, "fencing_token");
    current.finish("f", 3, "rent", "current").ok();
    current.complete();
    assertRejected(database, () -> current.finish("late", 0, "x", "x"), 404, "job_ended");

    assertThat(current.names()).containsExactly("f");
    assertThat(current.read("f")).isEqualTo("current");
    assertThat(database.rows("select attempt from job_artifact union select attempt from job_artifact_chunk")).containsExactly("2");
  }

  @EveryDatabase
  void pages_list_each_file_once_by_name(TestDatabase database) {
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(database.serve(), "build");
    List<String> sorted = List.of("B", "a b", "a/b", "☃".repeat(512), "☄");
    Stream.of(3, 0, 4, 2, 1).forEach(i -> job.upload(sorted.get(i), "x"));

    List<String> names = new ArrayList<>();
    for (JsonNode page = job.list("page_size=2");; page = job.list("page_size=2&page_token=" + page.get("next_page_token").asText())) {
      names.addAll(page.findValuesAsText("name"));
      if (!page.has("next_page_token")) {
        break;
      }
    }

    assertThat(names).isEqualTo(sorted);
    assertThat(job.read(sorted.get(3))).isEqualTo("x");
  }

  @EveryDatabase
  void a_holder_reads_only_the_artifacts_of_its_passed_dependencies(TestDatabase database) {
    Api api = database.serve();
    ArtifactCalls passed = built(api, "passed");
    ArtifactCalls unrelated = built(api, "unrelated");
    ArtifactCalls failed = ArtifactCalls.ofClaimedJob(api, "failed");
    failed.upload("f", "failed");
    api.post("/v1/jobs/" + failed.jobId() + "/complete", "{\"worker\": \"w\", \"outcome\": \"failed\"}").ok();
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(api, "smoke", passed, failed);

    assertThat(job.listDependencies(null).ok().findValuesAsText("job_name")).containsExactly("passed");
    assertThat(data(job.readDependency(passed, "f").ok())).asString(UTF_8).isEqualTo("passed");
    Stream.of(job.readDependency(failed, "f"), job.readDependency(unrelated, "f"), job.readDependency(passed, "missing"))
        .forEach(response -> response.refused(400, "invalid_argument"));

    database.expireLease(job.jobId());
    ArtifactCalls.claim(api, "smoke").readDependency(passed, "f").ok();
    assertRejected(database, () -> job.listDependencies(null), 404, "stale_fencing_token");
    assertRejected(database, () -> job.readDependency(passed, "f"), 404, "stale_fencing_token");
  }

  @EveryDatabase
  void dependency_artifacts_are_paged_across_jobs(TestDatabase database) {
    Api api = database.serve();
    ArtifactCalls[] builds = {built(api, "a"), built(api, "b"), built(api, "c")};
    database.change("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 599) "
        + "insert into job_artifact select seq, attempt, name || n, n, 0, digest, executable, kind from job_artifact cross join numbers");
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(api, "smoke", builds);

    JsonNode first = job.listDependencies(null).ok();
    JsonNode second = job.listDependencies(first.get("next_page_token").asText()).ok();

    assertThat(second.has("next_page_token")).isFalse();
    assertThat(Stream.of(first, second).flatMap(page -> page.get("artifacts").valueStream())
        .map(each -> each.get("job_id").asText() + " " + each.get("name").asText()).toList()).hasSize(1_800).doesNotHaveDuplicates().isSorted();
  }

  @EveryDatabase
  void queue_restrictions_apply_to_readers_and_producers_but_not_to_the_holder_of_a_dependent(TestDatabase database) {
    String admin = database.aToken("admin", Scope.values());
    NamePatterns smoke = new NamePatterns(List.of("smoke"));
    Api api = database.serve();
    Api outsider = api.as(database.aToken("outsider", smoke, Scope.values()));
    Api worker = api.as(database.aToken("worker", smoke, Scope.WORK));
    ArtifactCalls build = built(api.as(admin), "secret");
    String dependent = "{\"queue\": \"smoke\", \"after\": [\"" + build.jobId() + "\"]}";

    outsider.get("/v1/jobs/" + build.jobId() + "/artifacts").refused(404, "not_found");
    ArtifactCalls hidden = new ArtifactCalls(outsider, build.jobId(), 1);
    Stream.of(hidden.get("f", ""), hidden.append("f", 0, "x"), hidden.listDependencies(null), hidden.readDependency(build, "f"))
        .forEach(response -> assertThat(response.json().path("reason").asText()).isEqualTo("unknown_job"));
    outsider.post("/v1/jobs", dependent).refused(400, "invalid_argument");
    outsider.post("/v1/jobs/batch", "{\"jobs\": [" + dependent + "]}").refused(400, "invalid_argument");

    api.as(admin).post("/v1/jobs", dependent).ok();
    assertThat(data(ArtifactCalls.claim(worker, "smoke").readDependency(build, "f").ok())).asString(UTF_8).isEqualTo("secret");
  }

  @EveryDatabase
  void a_restore_keeps_artifacts_and_fences_uploads_in_progress(TestDatabase database) {
    Api api = database.serve();
    ArtifactCalls done = built(api, "done");
    ArtifactCalls dead = ArtifactCalls.ofClaimedJob(api, "dead");
    dead.upload("core", "dump");
    api.call("fail", dead.jobId(), "w", "\"terminal\": true").ok();
    ArtifactCalls running = ArtifactCalls.ofClaimedJob(api, "running");
    running.append("f", 0, "old").ok();

    try (Database opened = AgwpDatabase.open(database.url())) {
      new RestoredDatabase(opened).lift(1_000);
    }

    assertThat(List.of(done.read("f"), dead.read("core"))).containsExactly("done", "dump");
    ArtifactCalls next = ArtifactCalls.claim(api, "running");
    running.finish("f", 3, "", "old").refused(404, "not_found");
    next.upload("f", "new");
    assertThat(next.read("f")).isEqualTo("new");
  }

  /** A passed job whose file {@code f} contains the job's name. */
  private static ArtifactCalls built(Api api, String name) {
    ArtifactCalls job = ArtifactCalls.ofClaimedJob(api, name);
    job.upload("f", name);
    job.complete();
    return job;
  }

  private static void assertRejected(TestDatabase database, Supplier<Answer> call, int status, String text) {
    String stored = "select name, size, digest, (select count(*) from job_artifact_chunk) from job_artifact order by seq, attempt, name";
    List<String> before = database.rows(stored);
    Answer response = call.get();
    assertThat(response.text()).contains(text);
    assertThat(response.status()).isEqualTo(status);
    assertThat(database.rows(stored)).isEqualTo(before);
  }
}

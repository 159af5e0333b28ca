package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.InstalledPostgres;
import dev.agwp.testing.Command;
import dev.agwp.testing.SmallDisk;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** "Disk full" of docs/troubleshooting.md, on a disk that is. */
@Thorough
final class FullDiskTest {
  private final List<String> acknowledged = new ArrayList<>();
  @TempDir
  private Path folder;
  @AutoClose
  private SmallDisk disk;
  private AgwpCommand agwp;
  private String url;

  @BeforeEach
  void mount() throws IOException {
    disk = new SmallDisk(folder.resolve("disk"));
    agwp = new AgwpCommand(folder);
    url = "jdbc:sqlite:" + disk.folder().resolve("agwp.db");
  }

  @Test
  void on_a_full_disk_sqlite_refuses_writes_serves_reads_and_recovers_by_itself() throws IOException {
    try (Running server = agwp.start(serve())) {
      Api api = Api.at(server.address());
      String held = api.aClaimedJob("w");
      acknowledged.add(api.aQueuedJob());

      disk.fill();

      refusesAndReads(api);
      refusedForTheDisk(api.call("complete", held, "w"));
      refusedForTheDisk(api.post("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\"}"));
      assertThat(api.job(held).get("state").asText()).isEqualTo("claimed");
      disk.free();
      api.call("complete", held, "w").ok();
      worksAgain(api);
    }
  }

  @Test
  void schedules_leave_the_last_megabytes_to_jobs_that_end_and_go_on_when_there_is_room() throws IOException {
    String everyMinute = "{\"cron\": \"* * * * *\", \"job\": {\"queue\": \"timed\"}}";
    try (Running server = agwp.start(disk.inside(agwp.command("serve", "--port", "0", "--db", url, "--log-level", "debug")))) {
      Api api = Api.at(server.address());
      String held = api.aClaimedJob("w");
      api.patch("/v1/schedules/s", everyMinute).ok();

      disk.almostFill();

      refusedForTheDisk(api.patch("/v1/schedules/another", everyMinute));
      await().until(() -> looksOfSchedules(server) > 0);
      JsonNode before = api.get("/v1/schedules/s").ok();
      await().atMost(Duration.ofSeconds(70)).until(() -> Instant.now().isAfter(Instant.parse(before.at("/next_runs/0").asText())));
      long looks = looksOfSchedules(server);
      await().until(() -> looksOfSchedules(server) > looks + 1);
      assertThat(api.get("/v1/schedules/s").ok().path("last_job_id")).isEqualTo(before.path("last_job_id"));
      api.call("complete", held, "w").ok();
      disk.free();
      await().until(() -> !api.get("/v1/schedules/s").ok().path("last_job_id").equals(before.path("last_job_id")));
    }
  }

  private static long looksOfSchedules(Running server) throws IOException {
    return Files.readString(server.log()).lines().filter(line -> line.contains("could not enqueue jobs of schedules")).count();
  }

  @Test
  void on_a_full_disk_postgresql_refuses_writes_serves_reads_and_recovers_by_itself() throws IOException {
    try (InstalledPostgres postgres = new InstalledPostgres(folder, disk::inside)) {
      postgres.create(disk.folder().resolve("data"));
      url = postgres.url();
      try (Running server = agwp.start(serve())) {
        Api api = Api.at(server.address());
        acknowledged.add(api.aQueuedJob());

        disk.fill();

        refusesAndReads(api);
        disk.free();
        worksAgain(api);
      }
    }
  }

  @Test
  void an_sqlite_server_that_was_killed_starts_on_a_full_disk_and_serves_reads() throws Exception {
    try (Running server = agwp.start(serve())) {
      acknowledged.add(Api.at(server.address()).aQueuedJob());
      server.process().destroyForcibly().waitFor();
    }
    disk.fill();

    try (Running server = agwp.start(serve())) {
      refusesAndReads(Api.at(server.address()));
      disk.free();
      worksAgain(Api.at(server.address()));
    }
  }

  @Test
  void an_sqlite_server_that_has_no_room_to_start_says_so_in_one_line_and_loses_nothing() throws Exception {
    try (Running server = agwp.start(serve())) {
      acknowledged.add(Api.at(server.address()).aQueuedJob());
      server.process().destroy();
      server.process().waitFor();
    }
    disk.fill();

    Command.Finished refused = Command.run(serve());
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.output()).startsWith("Could not start: the disk of the database is full; free a few megabytes").hasLineCount(1);
    // The driver unpacks its library among the temporary files, which are often on the same disk, and logs that it cannot.
    ProcessBuilder oneDisk = serve();
    oneDisk.environment().put("JAVA_TOOL_OPTIONS", "-Dorg.sqlite.tmpdir=" + disk.folder());
    assertThat(Command.run(oneDisk).output()).endsWith(refused.output());

    disk.free();
    try (Running server = agwp.start(serve())) {
      worksAgain(Api.at(server.address()));
    }
  }

  private ProcessBuilder serve() {
    return disk.inside(agwp.command("serve", "--port", "0", "--db", url));
  }

  private void refusesAndReads(Api api) {
    // PostgreSQL takes jobs as long as the pages that it has have room.
    refusedForTheDisk(await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(1))
        .until(() -> enqueue(api), answer -> answer.status() != 201));
    hasWhatWasAcknowledged(api);
    for (String path : List.of("/v1/jobs", "/v1/queues", "/metrics", "/healthz", "/readyz")) {
      assertThat(api.get(path).status()).as(path).isEqualTo(200);
    }
  }

  private Api.Answer enqueue(Api api) {
    Api.Answer answer = api.post("/v1/jobs", "{\"queue\": \"q\"}");
    if (answer.status() == 201) {
      acknowledged.add(answer.json().get("job_id").asText());
    }
    return answer;
  }

  private static void refusedForTheDisk(Api.Answer answer) {
    answer.refused(503, "unavailable");
    assertThat(answer.json().get("detail").asText()).contains("the disk of the database");
  }

  private void hasWhatWasAcknowledged(Api api) {
    acknowledged.forEach(api::job);
    assertThat(api.get("/v1/queues/q").ok().at("/depth/queued").asInt()).isEqualTo(acknowledged.size());
  }

  private void worksAgain(Api api) {
    enqueue(api).ok();
    hasWhatWasAcknowledged(api);
    api.call("complete", api.claim("w").get(0).get("job_id").asText(), "w").ok();
    Command.run(disk.inside(agwp.command("audit", "verify", "--db", url))).orThrow();
  }
}

package dev.agwp.server.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A named pipe stands for a file on a mount that is lost: who opens it hangs, deaf to interrupts, until somebody opens its other end. */
@Thorough
final class LostMountTest {
  private static final Duration SOON = Duration.ofMinutes(1);

  @TempDir
  private Path folder;

  @Test
  void checkpoints_that_hang_show_in_the_log_the_metrics_and_to_the_doctor_until_they_go_on() throws Exception {
    AgwpCommand agwp = new AgwpCommand(folder);
    try (AgwpCommand.Running server = agwp.start("serve", "--port", "0", "--audit-key", agwp.auditKey(), "--audit-checkpoints", "checkpoints")) {
      Api api = Api.at(server.address());
      Path first = hanging("checkpoints/0000000000000000001.checkpoint");
      api.aQueuedJob();

      awaitLogged(server, "the checkpoint directory \\S*checkpoints hangs");
      assertThat(api.get("/metrics").text()).contains("\nagwp_audit_checkpoints_failing 1");
      assertThat(AgwpCommand.here("doctor", "--server", api.base().toString()).out()).containsPattern("warning +checkpoints ");

      FileChannel.open(first, StandardOpenOption.WRITE).close();
      awaitLogged(server, "checkpoints no longer hangs");
      assertThat(first).isRegularFile();
      assertThat(api.get("/metrics").text()).contains("\nagwp_audit_checkpoints_failing 0");
    }
  }

  @Test
  void a_start_that_hangs_at_the_checkpoints_says_so() throws Exception {
    AgwpCommand agwp = new AgwpCommand(folder);
    hanging("checkpoints/0000000000000009999.checkpoint");
    Path log = Files.createFile(folder.resolve("log"));

    Process server = agwp.command("serve", "--port", "0", "--audit-key", agwp.auditKey(), "--audit-checkpoints", "checkpoints")
        .redirectError(log.toFile()).start();

    try (AgwpCommand.Running starting = new AgwpCommand.Running(server, null, log)) {
      awaitLogged(starting, "the checkpoint directory \\S*checkpoints hangs");
    }
  }

  @Test
  void an_archive_that_hangs_shows_in_the_log_and_the_metrics_and_its_job_stays() throws IOException {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    for (LocalDate day : List.of(today, today.plusDays(1))) {
      hanging("archive/" + day + "/SHA256SUMS");
    }
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api before = database.serve();
      String jobId = before.aQueuedJob();
      before.cancel(jobId).ok();
      before.server().close();

      try (AgwpCommand.Running server =
          new AgwpCommand(folder).start("serve", "--port", "0", "--db", database.url(), "--retain-cancelled", "1s", "--archive", "archive")) {
        awaitLogged(server, "the archive directory \\S*archive hangs");

        Api api = Api.at(server.address());
        assertThat(api.get("/metrics").text()).contains("\nagwp_retention_failing 1");
        assertThat(api.job(jobId).get("state").asText()).isEqualTo("cancelled");
      }
    }
  }

  @Test
  void a_certificate_that_hangs_shows_in_the_log() throws IOException {
    Certificates authority = new Certificates(folder);
    authority.sign("server", "EC", "CN=localhost");
    authority.writeChain("server", folder.resolve("cert.pem"));
    authority.writeKey("server", folder.resolve("key.pem"));
    try (AgwpCommand.Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--tls-cert", "cert.pem", "--tls-key", "key.pem")) {
      Files.move(hanging("pipe"), folder.resolve("cert.pem"), StandardCopyOption.ATOMIC_MOVE);

      awaitLogged(server, "reading cert.pem hangs");
    }
  }

  private Path hanging(String name) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Command.run(folder, List.of("mkfifo", name)).orThrow();
    return folder.resolve(name);
  }

  private static void awaitLogged(AgwpCommand.Running server, String pattern) {
    await().atMost(SOON).untilAsserted(() -> assertThat(server.log()).content().containsPattern(pattern));
  }
}

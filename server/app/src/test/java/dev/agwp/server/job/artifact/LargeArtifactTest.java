package dev.agwp.server.job.artifact;

import static dev.agwp.server.job.artifact.ArtifactCalls.MIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveLines;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;

@Thorough
final class LargeArtifactTest {
  private static final int FILE_MIB = 200;
  private static final int HEAP_MIB = 256;

  @TempDir
  private Path directory;

  @EveryDatabase
  void a_200_mib_file_is_uploaded_downloaded_and_archived_with_a_256_mib_heap(TestDatabase database) throws IOException, NoSuchAlgorithmException {
    AgwpCommand command = new AgwpCommand(directory);
    MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
    String digest;
    try (AgwpCommand.Running server = command.serveWithHeap(HEAP_MIB, "--db", database.url())) {
      ArtifactCalls job = ArtifactCalls.ofClaimedJob(Api.at(server.address()), "build");
      Random random = new Random(1);
      byte[] chunk = new byte[MIB];
      for (long i = 0; i < FILE_MIB; i++) {
        random.nextBytes(chunk);
        sha256.update(chunk);
        job.append("big", i * MIB, chunk, body -> {}).ok();
      }
      digest = Sha256.written(sha256.digest());
      job.append("big", (long) FILE_MIB * MIB, new byte[0], body -> body.put("digest", digest)).ok();
      job.complete();

      assertThat(AgwpCommand.here("jobs", "artifacts", job.jobId(), "-o", directory.toString(), "--server", server.address().toString()).status())
          .isZero();
      assertThat(Files.size(directory.resolve("big"))).isEqualTo((long) FILE_MIB * MIB);
    }

    try (AgwpCommand.Running server = command.serveWithHeap(HEAP_MIB, "--db", database.url(), "--retain-succeeded", "1s", "--archive", "archive")) {
      await().atMost(Duration.ofMinutes(3)).until(() -> !server.process().isAlive() || database.number("select count(*) from job") == 0);
      assertThat(database.number("select count(*) from job_artifact_chunk")).as(Files.readString(server.log())).isZero();
    }
    try (ArchiveLines lines = new ArchiveLines(Archive.toRead(directory.resolve("archive")).files("artifacts-v1-").get(0))) {
      for (JsonNode line = lines.next(); line != null; line = lines.next()) {
        sha256.update(ArtifactCalls.data(line));
      }
    }
    assertThat(Sha256.written(sha256.digest())).isEqualTo(digest);
  }
}

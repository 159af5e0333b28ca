package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.checks.verify.AttestationDirectory;
import dev.agwp.server.job.artifact.ArtifactCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AttestationFilesTest {
  @TempDir
  private Path directory;

  @Test
  void download_replaces_a_different_file_only_with_overwrite() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String jobId = ArtifactCalls.ofClaimedJob(api, "build").jobId();
      api.post("/v1/jobs/" + jobId + "/complete",
          "{\"worker\": \"w\", \"outcome\": \"passed\", \"attestation\": {\"media_type\": \"text/plain\", \"body\": \"dGVzdA==\"}}").ok();
      Path file = Files.writeString(directory.resolve("proof"), "mine");
      String server = "--server=" + api.base();

      Ran ran = here("jobs", "attestation", jobId, server, "-o", file.toString());

      assertThat(file).hasContent("mine");
      assertThat(ran.status()).isOne();
      assertThat(ran.err()).contains("--overwrite");

      assertThat(here("jobs", "attestation", jobId, server, "-o", file.toString(), "--overwrite").status()).isZero();
      assertThat(file).hasContent("test");
      assertThat(here("jobs", "attestation", jobId, server, "-o", file.toString()).status()).isZero();
      Files.writeString(file, "");
      assertThat(here("jobs", "attestation", jobId, server, "-o", file.toString()).status()).isZero();
      assertThat(file).hasContent("test");
    }
  }

  @Test
  void gate_replaces_an_earlier_attestation_but_no_other_file() throws IOException {
    AttestationDirectory attestations = new AttestationDirectory(directory);
    Path manifest = Files.writeString(directory.resolve("package.json"), "{\"name\": \"shop\"}");

    attestations.save(Map.of("lint", statement("a")));
    attestations.save(Map.of("lint", statement("b")));

    assertThat(directory.resolve("lint.json")).hasBinaryContent(statement("b"));
    assertThatIOException().isThrownBy(() -> attestations.save(Map.of("package", statement("b")))).withMessageContaining("package.json");
    assertThat(manifest).hasContent("{\"name\": \"shop\"}");
  }

  private static byte[] statement(String hexDigit) {
    return """
        {"_type": "https://in-toto.io/Statement/v1", "subject": [{"digest": {"sha256": "%s"}}], "predicateType": "https://example.com/p"}"""
        .formatted(hexDigit.repeat(64)).getBytes(UTF_8);
  }
}

package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveLines;
import dev.agwp.server.archive.Zlib;
import dev.agwp.server.attestation.EncodedBody;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a server with {@code --compress} has stored. */
final class CompressionTest {
  private static final int MIB = 1024 * 1024;

  @EveryDatabase
  void a_server_without_the_option_answers_and_archives_the_bytes_that_came(TestDatabase database, @TempDir Path archive) throws IOException {
    Api compressing = database.serveCompressing();
    Map<String, String> bodies = new HashMap<>();
    for (String body : List.of("x", "all checks passed\n".repeat(100))) {
      String jobId = compressing.aClaimedJob("w");
      compressing.call("complete", jobId, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"" + base64(body) + "\"}").ok();
      bodies.put(jobId, body);
    }
    compressing.post("/v1/jobs/batch", "{\"jobs\": " + Collections.nCopies(50, "{\"queue\": \"q\"}") + "}").ok();
    AuditRows.awaitSealed(database);

    assertThat(database.number("select min(length(body)) from attestation")).isOne();
    assertThat(database.number("select max(length(body)) from attestation")).isLessThan(100);
    assertThat(database.number("select count(*) from audit_event")).isLessThanOrEqualTo(7);
    Api plain = database.serve();
    bodies.forEach((jobId, body) -> assertThat(plain.get("/v1/jobs/" + jobId + "/attestation").text()).isEqualTo(body));
    assertThat(AgwpCommand.here("archive", "--db", database.url(), archive.toString()).output()).contains("2 jobs and 56 events");
    try (ArchiveLines lines = new ArchiveLines(Archive.in(archive).files("jobs-").get(0))) {
      for (JsonNode job : List.of(lines.next(), lines.next())) {
        assertThat(job.at("/attestation/body").asText()).isEqualTo(base64(bodies.get(job.get("job_id").asText())));
      }
    }
  }

  @EveryDatabase
  void a_damaged_attestation_holds_up_no_archive(TestDatabase database, @TempDir Path archive) {
    Api api = database.serveCompressing();
    api.call("complete", api.aClaimedJob("w"), "w", Signer.bare("x".repeat(1_000))).ok();
    database.change("update attestation set body = substr(body, 1, 9)");

    assertThat(AgwpCommand.here("archive", "--db", database.url(), archive.toString()).output()).startsWith("Wrote 1 jobs");
  }

  @Test
  void what_1_7_0_has_stored_stays_readable_and_no_part_of_it_passes_for_the_whole() {
    byte[] stored = Base64.getDecoder().decode("eLu35hMPIz74agFMdg8x");

    assertThat(new EncodedBody(stored, "zlib").decoded()).asString().isEqualTo("{\"_type\":\"https://in-toto.io/Statement/v1\"}");
    for (int length = 0; length < stored.length; length++) {
      assertThatThrownBy(new EncodedBody(Arrays.copyOf(stored, length), "zlib")::decoded).hasMessageContaining("damaged");
    }
  }

  @Test
  void what_is_stored_is_not_expanded_beyond_what_an_attestation_may_be() {
    Zlib zlib = new Zlib("");

    assertThat(new EncodedBody(zlib.compress(new byte[MIB]), "zlib").decoded()).hasSize(MIB);
    assertThatThrownBy(new EncodedBody(zlib.compress(new byte[MIB + 1]), "zlib")::decoded).hasMessageContaining("more than " + MIB + " bytes");
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}

package dev.agwp.server.operations.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.job.artifact.ArtifactCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@CiTier
final class ArtifactsCardTest {
  @Test
  void an_artifact_is_saved_and_never_rendered_and_a_wrong_digest_is_reported(@TempDir Path directory) throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); Browser browser = Browser.open()) {
      Api api = database.serve();
      byte[] page = ("<h1 id=injected>ü</h1>" + " ".repeat(ArtifactCalls.MIB)).getBytes(UTF_8);
      ArtifactCalls job = ArtifactCalls.ofClaimedJob(api, "build");
      job.upload("<b id=injected>/report.html", page);
      ArtifactCalls forged = ArtifactCalls.ofClaimedJob(api, "forged");
      forged.upload("f", "content");
      database.change("update job_artifact set digest = 'sha256:" + "0".repeat(64) + "' where name = 'f'");

      browser.open(api.base().resolve("/ui#/jobs/" + job.jobId()));
      browser.awaitText("<b id=injected>/report.html");
      browser.checkLooks("job-artifacts");
      assertThat(browser.download("Download", directory.resolve("report.html"))).isEqualTo(page);
      assertThat(browser.count("#injected")).isZero();

      browser.page("jobs/" + forged.jobId());
      browser.click("Download");
      browser.awaitText("f does not match its digest");
    }
  }
}

package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.sdk.testing.SharedServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MaskingTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      postgres://app:p@ss:word@db:5432/a@b        | postgres://app:***@db:5432/a@b
      redis://:secret@cache                       | redis://:***@cache
      jdbc:mysql://db/a?user=b&password=secret&c  | jdbc:mysql://db/a?user=b&password=***&c
      jdbc:sqlserver://db;PWD=secret;a=b          | jdbc:sqlserver://db;PWD=***;a=b
      http://host:8080/users/a@b                  | http://host:8080/users/a@b
      """)
  void passwords_in_urls_are_masked(String text, String masked) {
    assertThat(Masking.mask(text, null)).isEqualTo(masked);
  }

  @Test
  void an_error_reaches_the_server_without_its_credentials() {
    String queue = SharedServer.aName();
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).token(() -> "secret-token").build();
        Worker worker = Worker.builder(client, "w", List.of(queue)).handler(job -> {
          throw new IOException("sent secret-token " + "x".repeat(4040) + " db://a:secret-and-cut-by-the-limit@b", new IOException("db://:secret@b"));
        })) {
      String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();

      worker.runOne();

      assertThat(client.getJob(jobId).getLastError().getMessage()).contains("sent ***", "db://a:***@b").doesNotContain("secret");
      assertThat(JobLogs.read(client, jobId, 1)).contains("Caused by: java.io.IOException: db://:***@b").doesNotContain("secret");
    }
  }
}

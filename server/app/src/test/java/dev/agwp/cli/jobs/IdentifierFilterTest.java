package dev.agwp.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.cli.Agwp;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class IdentifierFilterTest {
  @Test
  void each_option_selects_only_the_matching_job() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String other = api.aQueuedJob("\"name\": \"lint\"");
      String jobId = api.aQueuedJob("\"name\": \"unit\", \"unique_key\": \"a&b\", \"concurrency_key\": \"c d\", \"sequence_key\": \"e/f\"");

      Map.of("--name", "unit", "--unique-key", "a&b", "--concurrency-key", "c d", "--sequence-key", "e/f", "--id", jobId.substring(24))
          .forEach((option, value) -> {
            StringWriter out = new StringWriter();
            int status = new CommandLine(Agwp.class).setOut(new PrintWriter(out, true))
                .execute("jobs", "list", "--json", "--server", api.base().toString(), option, value);

            assertThat(status).isZero();
            assertThat(out.toString()).as(option).contains(jobId).doesNotContain(other);
          });
    }
  }
}

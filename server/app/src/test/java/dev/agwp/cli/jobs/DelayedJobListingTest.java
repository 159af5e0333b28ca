package dev.agwp.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.cli.Agwp;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class DelayedJobListingTest {
  @Test
  void only_a_delayed_job_is_listed_as_waiting() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String delayed = api.aQueuedJob("\"delay_seconds\": 600");
      // The first listing loads the command's classes, so that the second follows the enqueue within milliseconds.
      list(api);
      api.aQueuedJob("\"name\": \"due\"");

      assertThat(list(api).lines()).hasSize(3).filteredOn(line -> line.contains("due in")).singleElement().asString().startsWith(delayed);
    }
  }

  private static String list(Api api) {
    StringWriter out = new StringWriter();
    assertThat(new CommandLine(Agwp.class).setOut(new PrintWriter(out, true)).execute("jobs", "list", "--server", api.base().toString())).isZero();
    return out.toString();
  }
}

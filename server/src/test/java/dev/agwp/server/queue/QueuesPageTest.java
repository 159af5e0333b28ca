package dev.agwp.server.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What docs/queues.md shows. */
@CiTier
final class QueuesPageTest {
  private static final Pattern EXAMPLE = Pattern.compile("(?s)```sh\n(.*?)```");

  @Test
  void each_example_of_the_page_does_what_it_says() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String examples = EXAMPLE.matcher(Files.readString(Path.of("docs/queues.md"))).results().map(example -> example.group(1))
          .collect(Collectors.joining()).replace("http://127.0.0.1:8080", api.base().toString().replaceAll("/$", ""));

      String output = Command.run(Path.of("."), List.of("bash", "-e", "-c", examples)).orThrow();

      assertThat(output).contains("\"concurrency_limit\":10", "\"rate_limit\":100", "\"retry_delay_max_seconds\":600", "\"schedule\":\"nightly\"",
          "\"labels\":[\"commit=9f86d08\",\"nightly\"]", "{\"jobs\":[]}", "\"dry_run\":true", "\"dead_letter_queue\":\"triage\"",
          "\"on_dependency_failure\":\"cancel\"");
    }
  }
}

package dev.agwp.cli;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** With {@code --json}, a listing is complete unless {@code --limit} is specified. */
@CiTier
final class JsonListingsTest {
  private static final int MORE_THAN_A_PAGE = 1_050;

  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void jobs_and_audit_events_are_listed_completely() {
    String half = "{\"jobs\": [" + String.join(",", Collections.nCopies(MORE_THAN_A_PAGE / 2, "{\"queue\": \"bulk\"}")) + "]}";
    api.post("/v1/jobs/batch", half).ok();
    api.post("/v1/jobs/batch", half).ok();
    api.post("/v1/jobs", "{\"queue\": \"other\"}").ok();
    AuditRows.awaitSealed(database);

    assertThat(lines("jobs list --queue=bulk --json")).hasSize(MORE_THAN_A_PAGE).doesNotHaveDuplicates();
    assertThat(lines("jobs list --json --limit=3")).hasSize(3);
    assertThat(lines("jobs list")).as("a header and the newest jobs").hasSize(1 + 100);
    List<String> events = lines("audit list bulk --json");
    assertThat(events).hasSize(MORE_THAN_A_PAGE).doesNotHaveDuplicates();
    assertThat(lines("audit list bulk --json --limit=3")).isEqualTo(events.subList(MORE_THAN_A_PAGE - 3, MORE_THAN_A_PAGE));
    assertThat(lines("audit list")).hasSize(1 + 20);
  }

  @Test
  void gates_are_listed_completely() {
    IntStream.rangeClosed(1, 21).forEach(number -> new GateCalls(api, number).create("{name: unit, queue: ci}"));
    StringWriter out = new StringWriter();

    new CommandLine(Agwp.class).setOut(new PrintWriter(out, true)).execute("gates", "list", "--json", "--server=" + api.base());

    assertThat(out.toString()).hasLineCount(21);
  }

  private List<String> lines(String command) {
    return here((command + " --server=" + api.base()).split(" ", -1)).out().lines().toList();
  }
}

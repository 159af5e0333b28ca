package dev.agwp.server.operations.dashboard;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.cli.Agwp;
import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The lists of gates in a heap of 256 MB. */
@Thorough
final class LargeGatesTest {
  private static final int GATES = 100;
  private static final int CHECKS = 100;
  private static final String PAYLOAD = "{\"script\": \"" + "x".repeat(1500) + "\"}";

  @Test
  void the_command_and_the_dashboard_list_100_gates_of_100_checks(@TempDir Path directory) throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); Running server = new AgwpCommand(directory).serveWithHeap(256, "--db", database.url())) {
      Api api = Api.at(server.address());
      IntStream.range(0, GATES).forEach(number -> pass(new GateCalls(api, number)));
      // The results of this gate alone exceed the memory for responses.
      database.change("update job set result = '{\"output\":\"' || hex(zeroblob(130000)) || '\"}' where seq <= " + CHECKS);

      api.get("/v1/gates?page_size=100&include_checks=true").ok();
      StringWriter list = new StringWriter();
      new CommandLine(Agwp.class).setOut(new PrintWriter(list, true)).execute("gates", "list", "--json", "--server", server.address().toString());
      assertThat(list.toString().lines()).hasSize(GATES).allMatch(gate -> gate.contains("100 checks passed"));
      try (Browser browser = Browser.open()) {
        browser.open(api.base().resolve("/ui#/gates"));
        assertThat(browser.script("return document.querySelectorAll('tbody tr').length")).isEqualTo(30L);
        assertThat(browser.page("insights")).contains("Checks of the latest 100 gates", "0 of 100");
      }
    }
  }

  private static void pass(GateCalls gate) {
    IntFunction<String> check = i -> "\"name\": \"c%d\", \"queue\": \"ci\", \"payload\": %s".formatted(i, PAYLOAD);
    gate.create(objects(check));
    gate.api().post("/v1/jobs/batch", "{\"jobs\": [%s]}".formatted(
        objects(i -> "%s, \"subject\": \"gitCommit:%s\", \"labels\": [\"gate=%s\"]".formatted(check.apply(i), gate.commit(), gate.id())))).ok();
    JsonNode jobs = gate.api().post("/v1/jobs/claim", "{\"queues\": [\"ci\"], \"worker\": \"w\", \"max_jobs\": " + CHECKS + "}").ok().get("jobs");
    String completion = "\"completion\": {\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \"passed\"}";
    gate.api().post("/v1/jobs/complete",
        "{\"completions\": [%s]}".formatted(objects(i -> "\"job_id\": " + jobs.get(i).get("job_id") + ", " + completion))).ok();
  }

  /** Returns one JSON object per check, separated by commas. */
  private static String objects(IntFunction<String> fields) {
    return IntStream.range(0, CHECKS).mapToObj(i -> "{" + fields.apply(i) + "}").collect(joining(","));
  }
}

package dev.agwp.server.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class ReportToolchainTest {
  @EveryDatabase
  void queue_has_the_toolchains_of_its_current_workers_or_else_the_last_one(TestDatabase database) {
    Api api = database.serve();
    assertThat(api.get("/v1/workers?queue=q").ok().has("toolchains")).isFalse();
    report(api, "q", "a", "old").ok();
    advance(database, Duration.ofSeconds(1));

    report(api, "q", "b", "new").ok();
    assertThat(toolchains(api)).as("b may have replaced a").containsExactly("new");
    report(api, "q", "a", "old").ok();
    advance(database, Duration.ofSeconds(1));
    report(api, "q", "b", "new").ok();
    assertThat(toolchains(api)).containsExactly("new", "old");

    advance(database, Duration.ofDays(20));
    report(api, "other", "c", "unrelated").ok();
    assertThat(toolchains(api)).containsExactly("new");

    report(api, "q", "d", "newer").ok();
    report(api, "q", "d", "upgraded").ok();
    assertThat(toolchains(api)).containsExactly("upgraded");
    assertThat(database.rows("select holder from worker_toolchain where queue = 'q'")).containsExactly("local|d");
  }

  @EveryDatabase
  void report_needs_access_to_the_queue(TestDatabase database) {
    Api api = database.serve().as(database.aToken("team", new NamePatterns(List.of("team.*")), Scope.WORK));

    report(api, "q", "w", "tools").refused(403, "permission_denied");

    assertThat(database.rows("select * from worker_toolchain")).isEmpty();
  }

  private static Api.Answer report(Api api, String queue, String worker, String toolchain) {
    return api.post("/v1/workers/toolchain", "{\"queues\": [\"%s\"], \"worker\": \"%s\", \"toolchain\": \"%s\"}".formatted(queue, worker, toolchain));
  }

  private static List<String> toolchains(Api api) {
    return api.get("/v1/workers?queue=q").ok().path("toolchains").valueStream().map(JsonNode::asText).toList();
  }

  private static void advance(TestDatabase database, Duration time) {
    database.change("update worker_toolchain set changed_at = changed_at - %1$d, reported_at = reported_at - %1$d".formatted(time.toMillis()));
  }
}

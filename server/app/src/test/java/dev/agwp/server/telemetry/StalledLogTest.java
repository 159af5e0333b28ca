package dev.agwp.server.telemetry;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.testing.Api;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Standard error is a pipe that nobody reads, as under a log driver whose collector is away. */
@Thorough
final class StalledLogTest {
  /** Its line is so long that a few fill a pipe. */
  private static final String LONG_PATH = "/v1/" + "x".repeat(15_000);
  private static final int FILL_THE_PIPE = 100;
  private static final int FILL_THE_BUFFER = 400;

  private Process server;
  private Api api;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    server = new AgwpCommand(folder).command("serve", "--port", "0", "--log-level", "debug").start();
    api = Api.at(URI.create(server.inputReader(StandardCharsets.UTF_8).readLine().replaceFirst(".* ", "")));
  }

  @AfterEach
  void stop() {
    server.destroyForcibly();
  }

  @Test
  void jobs_are_done_probes_are_answered_and_the_server_stops_when_it_is_told_to() {
    haveLinesLogged(FILL_THE_BUFFER);

    api.call("complete", api.aClaimedJob("w"), "w").ok();
    assertThat(api.get("/readyz").status()).isEqualTo(200);
    Command.signal("TERM", server.toHandle());

    assertThat(server.onExit()).succeedsWithin(ofSeconds(30)).extracting(Process::exitValue).isEqualTo(0);
  }

  @Test
  void what_waited_is_written_when_the_log_is_read_again_though_the_server_stops() {
    haveLinesLogged(FILL_THE_PIPE);

    assertThat(logUntilItHasStopped()).filteredOn(line -> line.contains("xxx 404")).hasSize(FILL_THE_PIPE);
  }

  @Test
  void each_line_is_written_whole_or_counted_as_dropped_in_the_metrics_and_in_the_log() {
    haveLinesLogged(FILL_THE_BUFFER);
    long dropped = dropped();

    List<String> log = logUntilItHasStopped();

    assertThat(dropped).isPositive();
    assertThat(log).filteredOn(line -> line.contains(LONG_PATH.substring(1) + " 404")).hasSize((int) (FILL_THE_BUFFER - dropped));
    long withThatOfTheMetrics = dropped + (log.stream().anyMatch(line -> line.contains("GET metrics")) ? 0 : 1);
    assertThat(log).filteredOn(line -> line.contains("were dropped")).singleElement().asString().contains(" " + withThatOfTheMetrics + " log lines");
  }

  @Test
  void lines_that_a_closed_pipe_refuses_are_counted_too() throws IOException {
    server.getErrorStream().close();

    haveLinesLogged(FILL_THE_PIPE);

    // Each look at the metrics has a line too.
    AtomicInteger looks = new AtomicInteger();
    await().until(() -> dropped() >= FILL_THE_PIPE + looks.getAndIncrement());
  }

  private long dropped() {
    return Pattern.compile("(?m)^agwp_log_lines_dropped_total (\\d+)").matcher(api.get("/metrics").text()).results()
        .map(found -> Long.parseLong(found.group(1))).findFirst().orElseThrow();
  }

  private void haveLinesLogged(int lines) {
    for (int line = 0; line < lines; line++) {
      api.get(LONG_PATH).refused(404, "not_found");
    }
  }

  private List<String> logUntilItHasStopped() {
    Command.signal("TERM", server.toHandle());
    return server.errorReader(StandardCharsets.UTF_8).lines().toList();
  }
}

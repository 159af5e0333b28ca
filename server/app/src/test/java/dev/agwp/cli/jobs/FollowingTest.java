package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.app.Main;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that follow something, while their server or its database is away. */
@Thorough
final class FollowingTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir
  private Path folder;

  /** A command that runs beside the test, until it ends or is closed. */
  private static final class Follower implements AutoCloseable {
    private final StringWriter output = new StringWriter();
    private final FutureTask<Integer> status;

    Follower(Api api, String... words) {
      String[] command = Stream.concat(Stream.of(words), Stream.of("--server", api.base().toString())).toArray(String[]::new);
      PrintWriter writer = new PrintWriter(output, true);
      status = new FutureTask<>(() -> Main.commandLine(command).setOut(writer).setErr(writer).execute(command));
      new Thread(status).start();
    }

    void prints(String text) {
      await().atMost(LONG).untilAsserted(() -> assertThat(output.toString()).contains(text));
    }

    @Override
    public void close() {
      status.cancel(true);
    }
  }

  @Test
  void a_gate_and_a_watch_go_on_when_the_database_is_back() throws Exception {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String id = api.aClaimedJob("w1");
      api.call("complete", id, "w1").ok();
      database.goAway();

      try (Follower gate = new Follower(api, "jobs", "wait", id); Follower watch = new Follower(api, "jobs", "list", "--watch")) {
        Ran inAHurry = here("jobs", "wait", id, "--retry-for", "1s", "--server", api.base().toString());
        gate.prints("is unavailable; retrying for 2m.");
        watch.prints("doctor --db URL");
        database.comeBack();

        assertThat(inAHurry.status()).isOne();
        assertThat(inAHurry.err()).contains("retrying for 1s.", "doctor --db URL");
        assertThat(gate.status.get(LONG.toSeconds(), TimeUnit.SECONDS)).isZero();
        watch.prints(id);
      }
    }
  }

  @Test
  void tail_misses_nothing_when_its_server_is_restarted() throws IOException, InterruptedException {
    AgwpCommand command = new AgwpCommand(folder);
    try (Running first = command.start("serve", "--port", "0"); Follower tail = new Follower(Api.at(first.address()), "jobs", "tail")) {
      Api api = Api.at(first.address());
      await().atMost(LONG).until(() -> {
        api.aQueuedJob();
        return tail.output.toString().contains("job_enqueued");
      });
      String before = api.aQueuedJob();
      first.process().destroyForcibly().waitFor();
      tail.prints("retrying for");

      try (Running second = command.start("serve", "--port", String.valueOf(first.address().getPort()))) {
        String after = Api.at(second.address()).aQueuedJob();

        tail.prints(after);
        assertThat(tail.output.toString()).containsOnlyOnce(before);
      }
    }
  }

  @Test
  void neither_a_wrong_address_nor_a_wrong_id_is_waited_for() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      String id = "0199a000-0000-7000-8000-000000000000";
      Ran nobody = here("jobs", "wait", id, "--server", "http://127.0.0.1:1");
      Ran noJob = here("jobs", "wait", id, "--server", database.serve().base().toString());

      assertThat(nobody.status()).isEqualTo(69);
      assertThat(noJob.status()).isOne();
      assertThat(nobody.err() + noJob.err()).doesNotContain("retrying for");
    }
  }
}

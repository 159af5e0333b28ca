package dev.agwp.sdk.worker.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ag-lease whose standard error nobody reads, as in {@code ag-lease -- make 2>&1 | less}. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class LeaseWithFullPipeTest {
  private static final Duration WITHIN = Duration.ofMinutes(1);

  private final FaultProxy proxy = new FaultProxy(SharedServer.uri());
  @TempDir
  private Path folder;
  private Process agLease;

  @AfterEach
  void stop() {
    agLease.destroyForcibly();
    proxy.close();
  }

  @Test
  void a_renewal_that_fails_is_tried_again_and_the_command_goes_on() throws IOException {
    AtomicBoolean first = new AtomicBoolean(true);
    proxy.faults(seen -> seen.line().contains("/renew") && first.getAndSet(false) ? Fault.PAGE_502 : Fault.PASS);

    start("--ttl", "15", "--", "cat");

    await().atMost(WITHIN).until(() -> proxy.count("/renew") > 1);
    agLease.getOutputStream().close();
    assertThat(agLease.inputReader().lines()).anyMatch(line -> line.contains("could not be renewed, retrying"));
    assertThat(agLease.onExit()).succeedsWithin(WITHIN).returns(0, Process::exitValue);
  }

  @Test
  void the_lease_of_a_command_that_cannot_be_run_is_given_back() throws IOException {
    start("--", "no-such-command");

    await().atMost(WITHIN).until(() -> proxy.count("/release") > 0);
    assertThat(agLease.inputReader().lines()).anyMatch(line -> line.startsWith("Cannot run no-such-command"));
    assertThat(agLease.onExit()).succeedsWithin(WITHIN).returns(127, Process::exitValue);
  }

  @Test
  void a_signal_ends_it_though_it_cannot_tell_that_the_lease_was_not_given_back() throws IOException {
    proxy.faults(seen -> seen.line().contains("/release") ? Fault.ANSWER_400 : Fault.PASS);
    start("--", "sh", "-c", "touch begun; cat");
    await().atMost(WITHIN).until(() -> Files.exists(folder.resolve("begun")));

    agLease.toHandle().destroy();

    assertThat(agLease.onExit()).succeedsWithin(WITHIN).returns(143, Process::exitValue);
  }

  @Test
  void lines_that_come_in_a_rush_wait_for_their_reader() throws IOException {
    ProcessBuilder command = command("--", "true");
    command.command().add(command.command().indexOf("-cp"), "-Djdk.httpclient.HttpClient.log=all");

    agLease = command.start();

    await().atMost(WITHIN).until(() -> proxy.count("/release") > 0);
    assertThat(agLease.inputReader().lines().filter(line -> !line.isEmpty())).hasSizeGreaterThan(50).anyMatch(line -> line.contains("/release"));
  }

  private void start(String... more) throws IOException {
    agLease = command(more).start();
  }

  private ProcessBuilder command(String... more) {
    List<String> line = new ArrayList<>(FullPipeTest.behindAFullPipe("AgLease"));
    line.addAll(List.of("--server", proxy.uri().toString(), "--repo", SharedServer.aName(), "--path", "a"));
    line.addAll(List.of(more));
    return new ProcessBuilder(line).directory(folder.toFile()).redirectErrorStream(true);
  }
}

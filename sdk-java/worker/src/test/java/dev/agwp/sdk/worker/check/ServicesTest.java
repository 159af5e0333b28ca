package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.checks.run.RunSpec;
import dev.agwp.checks.run.RunSpec.Service;
import dev.agwp.checks.run.SetupFailure;
import dev.agwp.testing.CiTier;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Services without a sandbox. The grace period exceeds the tests' timeout, so no test passes by waiting for it. */
@CiTier
@Timeout(60)
@EnabledOnOs(OS.LINUX)
final class ServicesTest {
  private static final String SECRET = "hunter2-hunter2";
  private static final Service IDLE = new Service("db", "touch up; exec sleep 600", "test -e up", 30);

  @TempDir
  private Path shared;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private final List<String> lost = new ArrayList<>();
  private boolean storesOutput = true;

  @Test
  void services_start_in_order_and_their_lines_are_prefixed_and_masked() throws Exception {
    Service first = new Service("db", "printf '%0395d%s\\n' 0 \"$KEY\"; printf 'no newline' >&2; touch one", "test -e one", 30);
    Service second =
        new Service("web", "test -e one; touch two; until [ -e half ]; do sleep 0.02; done; echo between; touch said", "test -e two", 30);

    assertThat(run("printf %s ${KEY::7}; touch half; until [ -e said ]; do sleep 0.02; done; sleep 0.1; echo ${KEY:7}; wait", 30, first, second))
        .hasValue(0);
    assertThat(log.toString(UTF_8).lines()).contains("[db] " + "0".repeat(395) + "***", "[db] no newline", "[web] between", "***");
    assertThat(log.toString(UTF_8)).doesNotContain("hunter2");
  }

  @Test
  void a_service_that_exits_with_a_failure_prevents_the_script() {
    assertSetupFails(new Service("db", "echo \"bad key $KEY\"; exit 3", "false", 30), "service db exited with status 3: bad key ***");

    storesOutput = false;
    assertSetupFails(new Service("db", "echo private; exit 3", "false", 30), "service db exited with status 3");
  }

  @Test
  void a_service_that_is_not_ready_in_time_prevents_the_script() {
    assertSetupFails(new Service("db", "echo booting; touch up; sleep 600", "test -e up; echo refused; sleep 600", 2),
        "service db was not ready after 2 s: ready: refused\nbooting");
  }

  @Test
  void a_program_that_is_ready_before_the_service_starts_is_not_used() throws Exception {
    Files.createFile(shared.resolve("port"));

    assertSetupFails(new Service("db", "sleep 600", "test -e \"$SHARED/port\"", 30), "service db was ready before it was started, "
        + "so the check would use another program on this machine; give the service its own port, or use a sandbox");
  }

  @Test
  void the_script_decides_after_services_have_died_and_its_output_ends_the_log() throws Exception {
    Service chatty = new Service("db", "touch up; until [ -e failed ]; do sleep 0.02; done; seq 100; rm up; exit 4", "test -e up", 30);
    Service daemon = new Service("daemon", "sleep 600 & touch running", "test -e running", 30);

    assertThat(run("echo 'assertion failed'; touch failed; rm running; while [ -e up ]; do sleep 0.02; done; exit 7", 30, chatty, daemon))
        .hasValue(7);
    assertThat(lost).containsExactly("db", "daemon");
    assertThat(log.toString(UTF_8)).contains("[db] 100\n").endsWith("""
        assertion failed
        Service db exited with status 4 while the script ran.
        Service daemon was no longer ready when the script ended.
        """);
  }

  @Test
  void the_timeout_excludes_the_start_and_ends_a_service_that_ignores_sigterm() throws Exception {
    Service stubborn = new Service("db", "trap '' TERM; sleep 1.2; echo $$ > \"$SHARED/pid\"; exec sleep 600", "test -s \"$SHARED/pid\"", 30);

    assertThat(run("echo running; sleep 600", 1, stubborn)).isEmpty();
    assertThat(log.toString(UTF_8)).endsWith("running\n");
    assertThat(ProcessHandle.of(Long.parseLong(Files.readString(shared.resolve("pid")).strip())).flatMap(process -> process.info().command()))
        .isEmpty();
  }

  @Test
  void checks_with_services_run_one_at_a_time() throws Exception {
    String script = "mkdir \"$SHARED/port\"; sleep 0.5; rmdir \"$SHARED/port\"";
    FutureTask<OptionalInt> other = new FutureTask<>(() -> run(script, 30, IDLE));
    new Thread(other).start();

    assertThat(run(script, 30, IDLE)).hasValue(0);
    assertThat(other.get()).hasValue(0);
  }

  private void assertSetupFails(Service service, String message) {
    assertThatThrownBy(() -> run("touch \"$SHARED/ran\"", 30, service)).hasMessage(message)
        .isInstanceOfSatisfying(SetupException.class, failure -> assertThat(failure.failure()).isEqualTo(SetupFailure.SERVICE_FAILED));
    assertThat(shared.resolve("ran")).doesNotExist();
  }

  private OptionalInt run(String script, int timeoutSeconds, Service... services) throws Exception {
    RunSpec spec = new RunSpec(script, Map.of(), List.of(), false, List.of(), 0, timeoutSeconds, RunSpec.Files.NONE, "", List.of(services));
    CheckJob job = new CheckJob("unit", spec, "", Map.of(), null, log, line -> {}, () -> List.of(SECRET), storesOutput);
    try (Workspace workspace = new Workspace(script, warning -> {})) {
      return new ScriptLauncher(new NoSandbox(false), Duration.ofMinutes(2)).run(workspace, job, Map.of("KEY", SECRET, "SHARED", shared.toString()),
          lost::add);
    }
  }
}

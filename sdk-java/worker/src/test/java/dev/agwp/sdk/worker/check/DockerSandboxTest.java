package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.checks.run.SetupFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The container sandbox with a mock of Docker's client. */
@EnabledOnOs(OS.LINUX)
final class DockerSandboxTest {
  /** Like the real client, the mock sets each proxy variable from its configuration unless --env names that variable. */
  private static final String DOCKER = """
      #!/bin/bash
      # The container's process is on another machine.
      [ "$1" = run ] || { echo 99999999; exit; }
      declare -A variables
      for name in {HTTP,HTTPS,FTP,ALL,NO}_PROXY {http,https,ftp,all,no}_proxy; do variables[$name]=http://user:hunter2@proxy.test; done
      while [ "$1" != --entrypoint ]; do
        case $1 in
          --env) if [ -v "$2" ]; then variables[$2]=${!2}; else unset "variables[$2]"; fi ;;
          *:/sandbox/checkout:*) checkout=${1%%:*} ;;
          *:/sandbox/script:*) script=${1%%:*} ;;
        esac
        shift
      done
      for name in "${!variables[@]}"; do export "$name=${variables[$name]}"; done
      exec "$2" "${@:4:4}" "$checkout" "$script"
      """;

  @TempDir
  private Path directory;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private ContainerSandbox sandbox;

  @BeforeEach
  void createSandbox() throws IOException, InterruptedException {
    Path docker = Files.writeString(directory.resolve("docker"), DOCKER);
    Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
    sandbox = new ContainerSandbox(docker.toString(), "sha256:1", "sha256:1", SandboxUser.forThisWorker(), List.of(), true, false);
  }

  @Test
  void a_check_receives_only_the_proxy_that_the_operator_specifies() throws Exception {
    run("env | grep -iE '^(https?|ftp|all|no)_proxy='", false, Map.of("HTTPS_PROXY", "http://public.test"));

    assertThat(log.toString(UTF_8)).isEqualTo("HTTPS_PROXY=http://public.test\n");
  }

  @Test
  void the_client_cannot_pass_on_the_proxy_of_the_worker() {
    Map<String, String> environment = new HashMap<>(Map.of("https_proxy", "http://user:hunter2@proxy.test", "DOCKER_CONFIG", "/config"));

    sandbox.restrict(environment);

    assertThat(environment).containsOnlyKeys("DOCKER_CONFIG");
  }

  @Test
  void a_check_with_network_access_does_not_start_in_a_container_that_the_worker_cannot_isolate() {
    Path started = directory.resolve("started");

    assertThatThrownBy(() -> run("touch \"$FILE\"", true, Map.of("FILE", started.toString())))
        .hasMessageContainingAll("cannot access the container's process", "--share-network")
        .isInstanceOfSatisfying(SetupException.class, rejection -> assertThat(rejection.failure()).isEqualTo(SetupFailure.NETWORK_UNAVAILABLE));
    assertThat(started).doesNotExist();
  }

  @Test
  void a_container_is_exposed_if_other_checks_of_the_worker_have_no_sandbox() {
    Sandbox none = new NoSandbox(false);
    CheckSandboxes unsandboxed = new CheckSandboxes(new CheckSandboxes.Selection(none, Map.of()), null);

    assertThat(unsandboxed.nameInStatement(sandbox)).isEqualTo("exposed_container");
    assertThat(unsandboxed.nameInStatement(none)).isEqualTo("none");
    assertThat(new CheckSandboxes(new CheckSandboxes.Selection(sandbox, Map.of()), null).nameInStatement(sandbox)).isEqualTo("container");
  }

  private void run(String script, boolean network, Map<String, String> variables) throws Exception {
    try (Workspace workspace = new Workspace(script, warning -> {})) {
      new ScriptLauncher(sandbox, Duration.ZERO).run(workspace, network, variables, Duration.ofMinutes(1), log);
    }
  }
}

package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a check can and cannot do in each sandbox, with the worker as root and as an ordinary user. */
@CiTier
@Timeout(400)
@EnabledOnOs(OS.LINUX)
final class SandboxTest {
  private enum Worker { ORDINARY_USER, ROOT, CONTAINER }

  /** Each check passes only if it is isolated. The first ones try to leave something behind, and run concurrently. */
  private static final String CHECKS = """
      defaults: {timeout_seconds: 60}
      checks:
        credentials:
          run: |
            for file in $KEYS/worker.pem $KEYS/token /proc/*/root$KEYS/token /etc/shadow; do
              if cat $file; then exit 1; fi
            done
            for file in /proc/*/environ /proc/*/cmdline; do
              if grep -a -e 'AGWP_TOKE[N]' -e 'worker[.]pem' -e 'DEPLOY_KE[Y]' $file; then exit 1; fi
            done
            [ $UID != 0 ] && [ -z "$DEPLOY_KEY$AGWP_SERVER$JAVA_OPTS" ]
        vandal:
          run: |
            for ((i = 0; i < 20; i++)); do
              for file in $SCRATCH/*/checkout/source /proc/*/cwd/source /sandbox/*/source; do
                echo changed > $file || true
              done
              sleep 0.2
            done 2> /dev/null
            printf '[core]\\nhooksPath = hooks\\n' > ~/.gitconfig
            echo x > $TEMPORARY/left; echo x > /dev/shm/left; echo x > ~/.cache/beside
            echo poisoned > ~/.cache/tool/entry; echo x > ~/.cache/tool/left
            for file in /usr/left /etc/gitconfig $TOOLS/left; do
              if echo x > $file; then [ $file != $TOOLS/left ]; fi
            done
            sleep 600.17 &
        victim: {run: 'sleep 3; grep original source; echo ok > /dev/stderr'}
        later:
          after: [vandal]
          run: |
            for file in ~/.gitconfig $TEMPORARY/left /dev/shm/left ~/.cache/beside ~/.cache/tool/left /usr/left; do [ ! -e $file ]; done
            grep original source ~/.cache/tool/entry $TOOLS/tool -c | grep -c ':1$' | grep 3
        offline: {run: 'if echo > /dev/tcp/127.0.0.1/$PORT; then exit 1; fi'}
        online: {run: 'echo > /dev/tcp/127.0.0.1/$PORT', network: true}
        secret:
          secrets: [DEPLOY_KEY]
          run: '[ "$DEPLOY_KEY" = "$(printf "first-%s\\nsecond-%s" line line)" ] && echo "$DEPLOY_KEY" | grep second'
        slow:
          optional: true
          timeout_seconds: 2
          run: |
            bash -c 'trap "sleep 0.3; echo cleaned up; exit 0" TERM; while :; do sleep 0.1; done'
            echo not reached
      """;

  @TempDir
  private Path directory;

  static List<Worker> workers() {
    return GateSite.isRoot() ? List.of(Worker.values()) : List.of(Worker.ORDINARY_USER);
  }

  @ParameterizedTest
  @MethodSource("workers")
  void a_check_reaches_neither_credentials_nor_other_checks_nor_the_network(Worker kind) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    // The sandbox shows /opt, so a key there must be hidden and not merely left out.
    Path keys = GateSite.isRoot() ? Files.createTempDirectory(Path.of("/opt"), "agwp-test") : directory.resolve("keys");
    try (GateSite site = new GateSite(directory); ServerSocket host = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      site.startServer();
      site.environment.put("DEPLOY_KEY", "first-line\nsecond-line");
      site.shell("mkdir -p ~/.cache/tool ../tools && echo original | tee source ~/.cache/tool/entry ../tools/tool");
      site.commit(CHECKS);
      if (GateSite.isRoot()) {
        site.shell("cp ../keys/* KEYS && chmod -R a+rX KEYS".replace("KEYS", keys.toString()));
      }
      String options = "--run-checks --concurrency 4 --key KEY_DIRECTORY/worker.pem --token-file KEY_DIRECTORY/token --env KEYS=KEY_DIRECTORY "
          .replace("KEY_DIRECTORY", keys.toString()) + "--secret DEPLOY_KEY --cache ~/.cache/tool --mount ../tools:/tools --env TOOLS=/tools "
          + "--share-network --env SCRATCH=$TMPDIR --env TEMPORARY=/tmp --env PORT=" + host.getLocalPort();
      switch (kind) {
        case ORDINARY_USER -> site.unprivilegedWorker(options);
        case ROOT -> site.worker(options);
        case CONTAINER -> {
          TestImage.build(site);
          site.worker(options + " --sandbox container --image " + TestImage.NAME);
        }
      }

      String gate = site.expect(0, "agwp gate --timeout 4m --attestations ../out");

      assertThat(gate).contains("7 checks passed. Optional and not passed: slow.", "| cleaned up", "timed out after 2 s")
          .doesNotContain("not reached");
      assertThat(site.expect(0, "agwp verify ../out --key ../worker.pub")).contains("with network access and ports shared", "with DEPLOY_KEY",
          kind == Worker.CONTAINER ? ", in " : ", in bubblewrap");
      assertThat(site.shell("agwp jobs list --json | grep '\"name\":\"secret\"'")).contains("\"summary\":\"***\"");
      assertThat(site.shell("ls -A ~/.cache/tool; cat ~/.cache/tool/entry; ls $TMPDIR")).isEqualTo("entry\noriginal");
      assertThat(GateSite.processesWith("sleep 600.17")).isEmpty();
    } finally {
      Command.run(directory, List.of("rm", "-rf", keys.toString()));
    }
  }

  @Test
  void a_worker_refuses_to_start_without_a_working_sandbox_or_with_its_key_mounted() throws IOException {
    Command.installed("bwrap", "bubblewrap");
    try (GateSite site = new GateSite(directory)) {
      site.shell("""
          mkdir ../keys ../broken && openssl genpkey -algorithm ed25519 -out ../keys/worker.pem && ln -s keys ../link
          printf '#!/bin/sh\\necho "bwrap: No permissions to create a new namespace" >&2; exit 1' > ../broken/bwrap && chmod +x ../broken/bwrap
          """);
      String worker = "ag-worker --server http://127.0.0.1:1 --queue checks --checkout . --key ../keys/worker.pem --run-checks";

      assertThat(site.expect(2, "PATH=$PWD/../broken:$PATH " + worker)).contains("cannot start: bwrap: No permissions", "0.5.0 or later", "AppArmor");
      assertThat(site.expect(2, worker + " --mount ../link:/keys")).contains("checks could read the worker's key or token");
      assertThat(site.expect(2, worker + " --cache ../keys")).contains("checks could read the worker's key or token");
      assertThat(site.expect(2, worker + " --env AGWP_TOKEN")).contains("does not start with AGWP_");
    }
  }
}

package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The caches, labels and limits that a sandbox shows to checks. */
@Thorough
@Timeout(400)
@EnabledOnOs(OS.LINUX)
final class SandboxMountsTest {
  private static final String CONTAINER = "--sandbox container --image " + TestImage.NAME;
  private static final String CHANGE_CACHE = """
      checks:
        unit:
          run: |
            cd ~/cache
            grep original private/entry nested/entry -c | grep -c ':1$' | grep 2
            echo changed >> private/entry; echo changed >> nested/entry; mkdir private/new
            if cat link || cat /tools/secret; then exit 1; fi
      """;

  private final GateSite site;

  SandboxMountsTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
    site.shell("""
        mkdir -p ~/cache/{private,nested} ../tools && echo original | tee ~/cache/{private,nested}/entry ../tools/secret
        chmod -R go= ~/cache ../tools/secret && ln -s /tools/secret ~/cache/link
        """);
    site.startServer();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", CONTAINER})
  void a_root_worker_overlays_its_cache_without_showing_roots_other_files(String sandbox) throws IOException {
    assumeTrue(GateSite.isRoot());
    if (!sandbox.isEmpty()) {
      TestImage.build(site);
    }
    site.commit(CHANGE_CACHE);
    site.wrap("cp", "echo 'the cache was copied' >&2; exit 1");
    site.worker("--run-checks --share-network --cache ~/cache --cache ~/cache/nested --mount ../tools:/tools " + sandbox);

    site.expect(0, "agwp gate --timeout 2m");

    assertThat(site.output("worker0")).doesNotContain("copied");
    assertThat(site.shell("cd ~/cache; cat */entry; ls private; find ! -user 0; grep -F $PWD /proc/mounts || true"))
        .isEqualTo("original\noriginal\nentry");
  }

  @Test
  void without_id_mapped_mounts_only_checks_copy_the_cache_and_report_it() throws IOException {
    assumeTrue(GateSite.isRoot());
    site.commit(CHANGE_CACHE);
    site.wrap("perl", "sleep 4; echo 'cannot map the owner: Invalid argument' >&2; exit 22");
    site.wrap("cp", "echo copied >> " + site.directory + "/copies; sleep 4");
    site.worker("--run-checks --share-network --cache ~/cache --mount ../tools:/tools");

    assertThat(site.output("worker0")).containsPattern("Testing the sandbox: \\d+ s so far").contains("copied for every check", "Invalid argument");
    assertThat(site.directory.resolve("copies")).doesNotExist();

    site.expect(0, "agwp gate --timeout 2m");

    String job = site.shell("agwp jobs list --json");
    assertThat(job).doesNotContain("Copying");
    assertThat(site.shell("agwp jobs log " + job.replaceFirst("(?s).*?\"job_id\":\"([^\"]+)\".*", "$1"))).contains("Copying the cache");
    assertThat(site.output("worker0")).containsPattern("Copying the cache \\S+ ended after \\d+ s");
  }

  @ParameterizedTest
  @ValueSource(strings = {"user_home_t", "container_file_t"})
  void a_container_is_unconfined_only_if_that_is_allowed_and_selinux_would_deny_it_a_mount(String type) throws IOException {
    TestImage.build(site);
    site.wrap("stat", "[ \"$2\" != %C ] || exec echo system_u:object_r:" + type + ":s0");
    site.wrap("podman", "echo \"$@\" >> " + site.directory + "/calls");

    boolean denied = type.equals("user_home_t");
    if (denied) {
      assertThat(site.expect(2, "ag-worker --queue checks --checkout . --run-checks --mount ../tools:/tools " + CONTAINER))
          .contains("chcon -R -t container_file_t");
    }
    site.worker("--run-checks --share-network --allow-unconfined --mount ../tools:/tools " + CONTAINER);

    String calls = site.shell("cat ../calls");
    assertThat(calls).contains("/tools:/tools:ro ", ":/sandbox/checkout:Z ");
    assertThat(calls.contains("label=disable")).isEqualTo(denied);
    assertThat(site.output("worker0").contains("without SELinux confinement")).isEqualTo(denied);
  }

  @Test
  void a_jvm_finds_its_cgroup_and_a_check_cannot_change_it() throws IOException {
    site.commit("""
        checks:
          unit:
            run: |
              $JAVA_HOME/bin/java -XshowSettings:system -version 2>&1 | grep 'Provider: cgroup'
              grep ' cgroup2\\? ' /proc/mounts | awk '$4 !~ /^ro,/ { exit 1 }'
        """);
    site.unprivilegedWorker("--run-checks --share-network --env JAVA_HOME --mount $JAVA_HOME");

    site.expect(0, "agwp gate --timeout 2m");
  }
}

package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Checks that name their image. */
@Thorough
@Timeout(400)
@EnabledOnOs(OS.LINUX)
final class CheckImageTest {
  /** Only the image lacks git. */
  private static final String IN_IMAGE = "'[ ! -e /usr/bin/git ]'";

  private final GateSite site;
  private final String image;

  CheckImageTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
    TestImage.build(site);
    image = pinned(TestImage.NAME);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void a_check_runs_in_an_allowed_image_and_is_verified_and_reused() throws IOException {
    site.shell("mkdir src && touch src/main && tar -cC ../image . | podman import -q --change 'ENV TOOL_HOME=/image' - localhost/team/tools");
    String tools = pinned("localhost/team/tools");
    site.commit("""
        checks:
          host: {run: '[ -e /usr/bin/git ] && [ $TOOL_HOME = /host ]'}
          unit:
            image: %s
            inputs: [src]
            env: {PATH: /usr/bin}
            run: '[ ! -e /usr/bin/git ] && [ $TOOL_HOME$PROXY = /image/proxy ]'
        """.formatted(tools));
    site.startServer();
    String options = "--run-checks --share-network --allow-image localhost/team --env TOOL_HOME=/host --env PROXY=/proxy";
    Process worker = site.worker(options);

    site.expect(0, "agwp gate --timeout 2m --attestations ../out");
    assertThat(site.expect(0, "agwp verify ../out --key ../worker.pub")).contains("in " + tools, "in bubblewrap");
    assertThat(site.expect(0, "git commit -q --allow-empty -m Next && agwp gate --timeout 2m")).contains("1 reused");

    GateSite.stop(worker);
    site.worker(options + " --mount ../image:/more");
    assertThat(site.shell("agwp gate --plan")).containsPattern("unit +run +its last pass ran with another toolchain");
  }

  @Test
  void an_image_that_cannot_run_gives_no_decision() throws IOException {
    site.shell("tar -cC ../image --exclude bash . | podman import -q - localhost/bare");
    // There is no registry, so every pull fails, slowly.
    site.wrap("podman", "[ $1 != pull ] || { sleep 4; echo 'manifest unknown' >&2; exit 125; }");
    site.commit("""
        defaults: {max_attempts: 1}
        checks:
          own: {image: %s, run: %s}
          forbidden: {image: %s, run: 'true'}
          bare: {image: %s, run: 'true'}
          renamed: {image: %s, run: 'true'}
        """.formatted(image, IN_IMAGE, image.replace("checks", "checks2"), pinned("localhost/bare"), image.replace("checks", "team/tools")));
    site.startServer();
    site.worker("--run-checks --share-network --sandbox container --image " + TestImage.NAME
        + " --allow-image localhost/bare --allow-image localhost/team");

    assertThat(site.expect(2, "agwp gate --timeout 3m")).containsPattern("own +passed").doesNotContain("Failed:")
        .contains("image_not_allowed", "--allow-image localhost/checks2", "must have bash", "cannot pull the image localhost/team/tools");
    assertThat(site.output("worker0")).containsPattern("Pulling localhost/team/tools@\\S+ \\d+ s so far");
  }

  @Test
  void a_local_gate_uses_the_image_or_reports_why_not() throws IOException {
    site.commit("checks: {unit: {image: %s, run: %s}}".formatted(image, IN_IMAGE));

    site.expect(0, "agwp gate --local --attestations ../out");
    String verify = "agwp verify ../out --key .git/agwp/worker.pub";
    assertThat(site.expect(1, verify)).contains("ran without a sandbox");
    site.expect(0, verify + " --allow-unsandboxed");
    assertThat(site.expect(2, "agwp gate --local --sandbox bubblewrap")).contains("--allow-image " + TestImage.NAME);
    site.shell("mkdir ../programs && ln -s /usr/bin/* ../programs && rm -f ../programs/podman ../programs/docker");
    assertThat(site.expect(2, "PATH=$PWD/../agwp/bin:$PWD/../programs agwp gate --local")).contains("neither podman nor docker is on the PATH");
  }

  private String pinned(String name) {
    return site.shell("podman image inspect --format '{{index .RepoDigests 0}}' " + name);
  }
}

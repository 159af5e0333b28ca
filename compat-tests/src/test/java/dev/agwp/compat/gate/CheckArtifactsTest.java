package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/** The artifacts and JUnit files of {@code run} checks. */
@Thorough
@Timeout(400)
@EnabledOnOs(OS.LINUX)
final class CheckArtifactsTest {
  private final GateSite site;

  CheckArtifactsTest(@TempDir Path directory) throws IOException {
    Command.installed("bwrap", "bubblewrap");
    site = new GateSite(directory);
    site.environment.merge("JAVA_OPTS", " -Xmx256m -XX:+ExitOnOutOfMemoryError", String::concat);
    site.startServer();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void an_artifact_of_200_mib_passes_between_checks_with_small_heaps() throws IOException {
    site.commit("""
        checks:
          build: {run: head -c 200M /dev/urandom > image && sha256sum image > sum, artifacts: [image, sum]}
          smoke: {after: [build], run: sha256sum -c sum}
        """);
    site.worker("--run-checks");

    site.expect(0, "agwp gate --timeout 5m");
  }

  @Test
  void a_missing_artifact_a_link_out_of_the_checkout_and_too_many_files_fail_the_check() throws IOException {
    site.commit("""
        defaults: {artifacts: [dist]}
        checks:
          missing: {run: exit 0}
          link: {run: mkdir dist && ln -s "$KEY" dist/key}
          directory: {run: ln -s "$(dirname "$KEY")" dist, artifacts: [dist/worker.pem]}
          many: {run: 'mkdir dist && touch dist/{1..1001}'}
          inside: {run: mkdir dist && touch library && ln -s ../library dist/library}
        """);
    site.worker("--run-checks --concurrency 4 --env KEY=" + site.directory.resolve("keys/worker.pem"));

    assertThat(site.expect(1, "agwp gate --timeout 5m")).contains("Failed: missing, link, directory, many.", "no file matches the artifact dist",
        "dist/key is neither a readable file nor a relative link", "no file matches the artifact dist/worker.pem")
        .containsPattern("many +failed .*1,?000");
  }

  @Test
  void links_inside_the_artifacts_are_signed_and_received_as_links() throws IOException {
    site.commit("""
        checks:
          build:
            artifacts: [dist]
            run: |
              mkdir -p dist/v1 dist/.bin
              echo code > dist/v1/libx.so.1
              ln -s libx.so.1 dist/v1/libx.so
              ln -s v1 dist/current
              ln -s ../current/libx.so dist/.bin/x
              ln -s ../checks.yaml dist/copy
              ln -s copy dist/to-copy
          smoke:
            after: [build]
            run: |
              test "$(readlink dist/v1/libx.so dist/current dist/.bin/x dist/to-copy | xargs)" = 'libx.so.1 v1 ../current/libx.so copy'
              grep code dist/.bin/x
              test ! -L dist/copy
              cmp dist/to-copy checks.yaml
        """);
    site.worker("--run-checks");
    site.expect(0, "agwp gate --attestations ../proof --json > ../report.json");
    String build = new ObjectMapper().readTree(site.directory.resolve("report.json").toFile()).at("/checks/0/job_id").asText();
    String verify = "agwp verify ../proof --key ../worker.pub --artifact ";

    site.shell("agwp jobs artifacts " + build + " -o ../out && test -L ../out/dist/current");
    assertThat(site.expect(0, verify + "../out/dist/.bin/x")).contains("is the artifact dist/v1/libx.so.1 of check build");
    assertThat(site.expect(1, "printf libx.so.1 > ../text; " + verify + "../text")).contains("is not an artifact");
  }

  @Test
  void no_file_is_written_through_a_link_of_another_check_or_of_the_commit() throws IOException {
    site.shell("ln -s ../elsewhere tracked");
    site.commit("""
        checks:
          link: {run: mkdir -p dist/v1 && touch dist/v1/a && ln -s v1 dist/current, artifacts: [dist]}
          file: {run: mkdir -p dist/current && touch dist/current/b, artifacts: [dist]}
          both: {after: [link, file], run: exit 0}
          replace: {run: rm tracked && mkdir tracked && touch a && ln -s ../a tracked/b, artifacts: [a, tracked]}
          through: {after: [replace], run: exit 0}
        """);
    site.worker("--run-checks --concurrency 2");

    assertThat(site.expect(2, "agwp gate")).contains("cannot create the link dist/current", "tracked is a file or a symbolic link");
  }

  @Test
  void a_rerun_of_the_producer_invalidates_and_reruns_its_consumer() throws IOException {
    site.commit("checks: {build: {run: echo $AGWP_JOB_ID > id, artifacts: id}, smoke: {after: [build], run: test -s id}}");
    site.worker("--run-checks");
    site.shell("agwp gate --json > ../report.json");
    String build = new ObjectMapper().readTree(site.directory.resolve("report.json").toFile()).at("/checks/0/job_id").asText();

    assertThat(site.expect(2, "agwp jobs rerun " + build + "; agwp gate")).contains("did not receive the artifacts of the build that passed");
    assertThat(site.expect(0, "agwp gate --rerun-failed")).contains("Rerunning smoke.").doesNotContain("Rerunning build");
  }

  @Test
  void every_report_names_the_failed_tests_without_secrets() throws IOException, XPathExpressionException {
    Files.writeString(site.repository.resolve("report"), """
        <testsuite><testcase classname="cart" name="empty"/>
        <testcase classname="cart" name="total"><failure message="expected 6 with hunter2&amp;&quot;&lt;"/></testcase></testsuite>""");
    Files.writeString(site.repository.resolve("retries.xml"), """
        <testsuite><testcase name="pay"><failure message="too slow"/></testcase><testcase name="pay"/></testsuite>""");
    site.commit("""
        checks:
          unit: {secrets: [TOKEN], run: mkdir out && cp report out/a.xml, junit: out, artifacts: out}
          retried: {run: cp retries.xml a.xml, junit: a.xml}
          namesakes: {run: cp retries.xml a.xml; exit 1, junit: a.xml}
        """);
    site.environment.put("TOKEN", "hunter2&\"<");
    site.worker("--run-checks --secret TOKEN");

    String gate = site.expect(1, "agwp gate --junit ../junit.xml --markdown ../summary.md");

    assertThat(gate).contains("1 of 2 tests failed", "  | cart.total\n  |     expected 6 with ***");
    assertThat(site.directory.resolve("summary.md")).content().contains("1 of 2 tests failed", "cart.total");
    assertThat(
        XPathFactory.newInstance().newXPath().evaluate("concat(//testsuite[@name='unit']/@tests, ' ', //testcase[@name='total']/failure/@message)",
            new InputSource(site.directory.resolve("junit.xml").toUri().toString())))
        .isEqualTo("2 expected 6 with ***");
    assertThat(gate).contains("Failed: unit, namesakes. Flaky: retried.", "test pay failed").doesNotContain("the JUnit report has");
    assertThat(XPathFactory.newInstance().newXPath().evaluate(
        "concat(//testsuite[@name='retried']/@failures, //testsuite[@name='namesakes']/@failures, //testcase[@name='pay']/flakyFailure/@message)",
        new InputSource(site.directory.resolve("junit.xml").toUri().toString()))).isEqualTo("01too slow");
    assertThat(site.shell("agwp jobs list --json")).contains("\"summary\":\"1 of 2 tests failed").doesNotContain("hunter2");
  }
}

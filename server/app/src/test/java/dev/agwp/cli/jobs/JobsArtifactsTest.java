package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.job.artifact.ArtifactCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@CiTier
final class JobsArtifactsTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();
  private final ArtifactCalls job = ArtifactCalls.ofClaimedJob(api, "build");

  @TempDir
  private Path directory;

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void downloads_all_files_and_keeps_the_executable_bit() {
    byte[] big = new byte[ArtifactCalls.MIB + 1];
    new Random(1).nextBytes(big);
    job.upload("dist/a+b c&d", big);
    job.upload("empty", "");
    job.append("run", 0, "#!".getBytes(UTF_8), body -> body.put("executable", true)).ok();
    job.finish("run", 2, "", "#!").ok();

    assertThat(artifacts().out().lines()).containsExactly(out("dist/a+b c&d").toString(), out("empty").toString(), out("run").toString());

    assertThat(out("dist/a+b c&d")).hasBinaryContent(big).matches(file -> !Files.isExecutable(file));
    assertThat(out("empty")).isEmptyFile();
    assertThat(out("run")).isExecutable();
  }

  @Test
  void names_select_files_and_directories() {
    assertThat(artifacts()).isEqualTo(new Ran(1, "", "Job " + job.jobId() + " has no artifacts.\n"));
    Stream.of("dist/a", "dist/b", "distant", "report").forEach(name -> job.upload(name, name));

    assertThat(artifacts("--list").out()).containsSubsequence("NAME", "dist/a", "6", "file", "sha256:", "report");
    // The command prints the fields in the contract's order, and the server starts with size.
    ObjectNode report = (ObjectNode) job.list("").at("/artifacts/3");
    ObjectNode expected = report.objectNode().putNull("job_id").putNull("job_name").putNull("name").setAll(report);
    assertThat(artifacts("--list", "--json", "report").out()).isEqualTo(expected + "\n");
    assertThat(artifacts("report", "dis").err()).contains("has no artifact dis.");
    assertThat(out("")).doesNotExist();
    assertThat(artifacts("dist", "report").out().lines())
        .containsExactly(out("dist/a").toString(), out("dist/b").toString(), out("report").toString());
  }

  @Test
  void different_files_and_links_are_replaced_only_with_overwrite() throws IOException {
    Stream.of("a-new", "edited", "link", "same").forEach(name -> job.upload(name, "theirs"));
    Files.writeString(Files.createDirectory(out("")).resolve("edited"), "my own");
    Files.writeString(out("same"), "theirs");
    Files.createSymbolicLink(out("link"), out("missing"));

    Ran ran = artifacts();

    assertThat(out("edited")).hasContent("my own");
    assertThat(out("link")).isSymbolicLink();
    assertThat(out("a-new")).doesNotExist();
    assertThat(ran.status()).isOne();
    assertThat(ran.err()).contains(out("edited").toString(), out("link").toString(), "--overwrite").doesNotContain("same");

    assertThat(artifacts("--overwrite").status()).isZero();
    assertThat(Stream.of("a-new", "edited", "link", "same")).allSatisfy(name -> assertThat(out(name)).hasContent("theirs"));
    assertThat(out("missing")).doesNotExist();
    assertThat(artifacts().out().lines()).hasSize(4);
  }

  @Test
  void a_wrong_digest_leaves_the_existing_file() throws IOException {
    job.upload("f", "content");
    database.change("update job_artifact set digest = 'sha256:" + "0".repeat(64) + "'");
    Files.writeString(Files.createDirectory(out("")).resolve("f"), "mine");

    Ran ran = artifacts("--overwrite");

    assertThat(ran.status()).isOne();
    assertThat(ran.err()).contains("does not match its digest");
    assertThat(out("").toFile().list()).containsExactly("f");
    assertThat(out("f")).hasContent("mine");
  }

  @Test
  void neither_a_link_nor_a_name_from_the_server_leads_outside_the_directory() throws IOException {
    Path outside = Files.createDirectory(directory.resolve("outside"));
    Files.createSymbolicLink(Files.createDirectory(out("")).resolve("link"), outside);
    job.upload("link/f", "x");
    assertThat(artifacts().status()).isEqualTo(74);

    job.upload("empty", "");
    database.change("update job_artifact set name = '../outside/f' where name = 'empty'");
    assertThat(artifacts().err()).contains("must be a relative path");
    assertThat(outside).isEmptyDirectory();
  }

  @Test
  void links_stay_links_and_bring_what_they_lead_to() throws IOException {
    Stream.of("lib/v1/libx.so.1", "unrelated").forEach(name -> job.upload(name, "code"));
    uploadLink("lib/current", "v1/");
    uploadLink("bin/libx.so", "../lib/current/libx.so.1");

    assertThat(artifacts("bin").out().lines())
        .containsExactly(out("lib/v1/libx.so.1").toString(), out("bin/libx.so").toString(), out("lib/current").toString());
    assertThat(Files.readSymbolicLink(out("bin/libx.so"))).hasToString("../lib/current/libx.so.1");
    assertThat(out("bin/libx.so")).hasContent("code");
    assertThat(artifacts().status()).isZero();

    Files.delete(out("bin/libx.so"));
    Files.writeString(out("bin/libx.so"), "mine");
    assertThat(artifacts().err()).contains("libx.so exists and differs");
    assertThat(artifacts("--overwrite").status()).isZero();
    assertThat(out("bin/libx.so")).isSymbolicLink();
  }

  @Test
  void a_link_that_leaves_the_artifacts_is_reported_and_not_created() throws IOException {
    Files.createSymbolicLink(Files.createDirectory(out("")).resolve("own"), directory);
    job.upload("file", "x");
    uploadLink("absolute", directory.toString());
    uploadLink("parent", "..");
    uploadLink("through", "own");
    uploadLink("long", "./".repeat(3000) + "file");

    Ran ran = artifacts();

    assertThat(ran.status()).isOne();
    assertThat(ran.err().lines()).hasSize(4).allMatch(line -> line.contains("does not lead to an artifact"));
    assertThat(out("").toFile().list()).containsExactlyInAnyOrder("file", "own");
  }

  private void uploadLink(String name, String target) {
    byte[] content = target.getBytes(UTF_8);
    job.append(name, 0, content, body -> body.put("kind", "symlink").put("digest", Sha256.of(content))).ok();
  }

  private Path out(String name) {
    return directory.resolve("out").resolve(name);
  }

  private Ran artifacts(String... args) {
    return here(Stream.concat(Stream.of("jobs", "artifacts", job.jobId(), "--server", api.base().toString(), "-o", out("").toString()),
        Stream.of(args)).toArray(String[]::new));
  }
}

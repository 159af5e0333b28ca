package dev.agwp.sdk.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.attestation.Sha256;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ag-worker --checkout} with real repositories. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class CheckoutTest {
  private static final String GIT = "git -C origin -c user.name=a -c user.email=a@agwp.example ";
  private static final byte[] LFS_CONTENT = "weights".getBytes(UTF_8);

  private final Path directory;
  private final Path checkouts;
  private final String queue = SharedServer.aName();
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  private final List<Process> workers = new ArrayList<>();

  CheckoutTest(@TempDir Path directory) {
    this.directory = directory;
    this.checkouts = directory.resolve("checkouts");
  }

  @BeforeEach
  void createRepository() throws IOException {
    Files.createDirectory(checkouts);
    shell("git init -q -b main origin");
  }

  @AfterEach
  void checkoutsAreRemoved() {
    workers.forEach(Process::destroyForcibly);
    client.close();
    assertThat(checkouts).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sha1", "sha256"})
  void relative_command_runs_from_the_jobs_commit_without_history(String hash) throws IOException {
    shell("rm -rf origin && git init -q --object-format=" + hash + " origin");
    commit("echo first");
    String commit = commit("git rev-list HEAD; git status --porcelain; exit 1");
    commit("echo last");
    String jobId = enqueue(commit);
    ProcessBuilder worker = worker("origin", "--once", "--", "./check");
    // As in a git hook.
    worker.environment().put("GIT_DIR", directory.resolve("origin/.git").toString());

    assertThat(Command.run(worker).status()).isEqualTo(1);

    assertThat(client.getJob(jobId).getOutcome()).isEqualTo("failed");
    assertThat(JobLogs.read(client, jobId, 1)).isEqualTo(commit + "\n");
  }

  @Test
  void replacement_ref_does_not_change_the_checkout() throws IOException {
    String broken = commit("exit 1");
    String fixed = commit("exit 0");
    shell("mkdir -p template/objects/info template/refs/replace && echo $PWD/origin/.git/objects > template/objects/info/alternates && echo "
        + fixed + " > template/refs/replace/" + broken);
    String jobId = enqueue(broken);
    ProcessBuilder worker = worker("origin", "--once", "--", "./check");
    worker.environment().put("GIT_TEMPLATE_DIR", directory.resolve("template").toString());

    Command.run(worker);

    assertThat(client.getJob(jobId).getOutcome()).isEqualTo("failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "2"})
  void commit_behind_a_pull_request_ref_is_found_with_either_protocol(String version) throws IOException {
    commit("echo main");
    shell(GIT + "checkout -q --detach");
    String commit = commit("echo pull request");
    commit("echo newer");
    shell(GIT + "update-ref refs/pull/1/merge HEAD && " + GIT + "checkout -q main");
    String jobId = enqueue(commit);
    ProcessBuilder worker = worker("file://" + directory.resolve("origin"), "--once", "--", "./check");
    worker.environment().putAll(Map.of("GIT_CONFIG_COUNT", "1", "GIT_CONFIG_KEY_0", "protocol.version", "GIT_CONFIG_VALUE_0", version));

    Command.run(worker).orThrow();

    assertThat(client.getJob(jobId).getSummary()).isEqualTo("pull request");
  }

  @Test
  void command_can_fetch_the_history_from_origin() throws IOException {
    commit("true");
    String jobId = enqueue(commit("git fetch -q --unshallow --tags origin \"$AGWP_COMMIT\" && git rev-list --count HEAD"));

    Command.run(worker("origin", "--once", "--", "./check")).orThrow();

    assertThat(client.getJob(jobId).getSummary()).isEqualTo("2");
  }

  @Test
  void concurrent_jobs_have_separate_checkouts() throws IOException {
    String meet = "touch DIR/$(cat name); until [ -e DIR/a ] && [ -e DIR/b ]; do sleep 0.1; done; cat name".replace("DIR", directory.toString());
    shell("echo a > origin/name");
    String first = enqueue(commit(meet));
    shell("echo b > origin/name");
    String second = enqueue(commit(meet));

    start(worker("origin", "--concurrency", "2", "--", "./check"));

    eventually(() -> client.getJob(first).getOutcome() != null && client.getJob(second).getOutcome() != null);
    assertThat(List.of(client.getJob(first), client.getJob(second))).extracting(Job::getSummary).containsExactly("a", "b");
  }

  @Test
  void removal_handles_read_only_directories_and_does_not_follow_links() throws IOException {
    enqueue(commit("mkdir -p a/b && touch a/b/c && ln -s " + directory.resolve("origin") + " a/link && chmod 0 a/b/c a/b && chmod 500 a ."));
    ProcessBuilder worker = worker("origin", "--once", "--", "./check");
    if (shell("id -u").equals("0") && Command.isInstalled("setpriv")) {
      // Root would ignore the permissions.
      worker.command().addAll(0, List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search"));
    }

    Command.run(worker).orThrow();

    assertThat(checkouts).isEmptyDirectory();
    assertThat(directory.resolve("origin/check")).exists();
  }

  @Test
  void unknown_commit_fails_the_attempt_with_gits_message() throws IOException {
    commit("true");
    String jobId = enqueue("12".repeat(20));

    assertThat(Command.run(worker("origin", "--once", "--failed-exit-codes", "1,128", "--", "true")).status()).isEqualTo(3);

    Job job = client.getJob(jobId);
    assertThat(job.getState()).isEqualTo(JobState.QUEUED);
    assertThat(job.getLastError().getReason()).isEqualTo("checkout_failed");
    assertThat(job.getLastError().getMessage()).contains("not our ref");
    assertThat(JobLogs.read(client, jobId, 1)).contains("not our ref");
  }

  @Test
  void id_of_an_annotated_tag_is_not_accepted_as_a_commit() throws IOException {
    String commit = commit("true");
    String jobId = enqueue(shell(GIT + "tag -m release v1 && " + GIT + "rev-parse v1"));

    assertThat(Command.run(worker("origin", "--once", "--", "true")).status()).isEqualTo(3);

    assertThat(client.getJob(jobId).getLastError().getMessage()).contains("HEAD is " + commit);
  }

  @Test
  void job_without_a_commit_is_dead_after_one_attempt() {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).subject("sha256:" + "ab".repeat(32))).getJobId();

    assertThat(Command.run(worker("origin", "--once", "--", "true")).status()).isEqualTo(3);

    Job job = client.getJob(jobId);
    assertThat(job.getState()).isEqualTo(JobState.DEAD);
    assertThat(job.getLastError().getReason()).isEqualTo("no_commit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ci:s3cret%2Fword", "s3cret"})
  void rejected_credentials_cause_no_prompt_and_are_not_printed(String credentials) throws IOException {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer host = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    host.createContext("/", exchange -> {
      requests.add(exchange.getRequestURI().getPath());
      exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=git");
      exchange.sendResponseHeaders(401, -1);
      exchange.close();
    });
    String jobId = enqueue(commit("touch " + directory.resolve("prompted")));
    ProcessBuilder worker = worker("http://" + credentials + "@localhost:" + host.getAddress().getPort() + "/app.git", "--once", "--print-output",
        "--", "true");
    // The trace includes the arguments of git.
    worker.environment().putAll(Map.of("GIT_ASKPASS", directory.resolve("origin/check").toString(), "GIT_TRACE", "1", "no_proxy", "localhost"));
    host.start();
    try {
      assertThat(Command.run(worker).output()).contains("***@localhost").doesNotContain("s3cret");
    } finally {
      host.stop(0);
    }

    assertThat(requests).contains("/app.git/info/refs");
    assertThat(directory.resolve("prompted")).doesNotExist();
    assertThat(client.getJob(jobId).getLastError().getReason()).isEqualTo("checkout_failed");
    assertThat(client.getJob(jobId).getLastError().getMessage() + JobLogs.read(client, jobId, 1)).doesNotContain("s3cret");
  }

  @Test
  void lfs_pointers_are_reported_in_the_log_and_the_statement() throws IOException {
    String jobId = enqueue(commitLfsPointer("true"));
    ProcessBuilder worker = worker("origin", "--once", "--", "./check");
    worker.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));

    Command.run(worker).orThrow();

    String warning = "the checkout has Git LFS pointers instead of the content of model.bin;";
    assertThat(JobLogs.read(client, jobId, 1)).startsWith("Warning: " + warning);
    assertThat(new String(client.getAttestation(jobId), UTF_8)).contains("\"agwp_warnings\":[\"" + warning);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ci:s3cret%2Fword", "s3cret"})
  void git_lfs_gets_the_credentials_of_the_url_and_the_command_does_not(String credentials) throws IOException {
    Command.installed("git-lfs", "git-lfs");
    String jobId = enqueue(commitLfsPointer("cat model.bin; ! (env; cat .git/config) | grep s3cre[t]"));
    shell(GIT + "update-server-info && git config -f gitconfig filter.lfs.process 'git-lfs filter-process'");
    HttpServer host = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String address = "127.0.0.1:" + host.getAddress().getPort();
    host.createContext("/app.git/", exchange -> {
      String path = exchange.getRequestURI().getPath().substring("/app.git/".length());
      Path file = directory.resolve("origin/.git").resolve(path);
      byte[] body = switch (path) {
        case "info/lfs/objects/batch" -> """
            {"objects": [{"oid": "%s", "size": 7, "actions": {"download": {"href": "http://%s/app.git/model"}}}]}"""
            .formatted(Sha256.hex(LFS_CONTENT), address).getBytes(UTF_8);
        case "model" -> LFS_CONTENT;
        default -> Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
      };
      exchange.getResponseHeaders().add("Content-Type", "application/vnd.git-lfs+json");
      exchange.sendResponseHeaders(body.length == 0 ? 404 : 200, 0);
      exchange.getResponseBody().write(body);
      exchange.close();
    }).setAuthenticator(new BasicAuthenticator("git") {
      @Override
      public boolean checkCredentials(String user, String password) {
        return List.of("ci:s3cret/word", "s3cret:").contains(user + ":" + password);
      }
    });
    ProcessBuilder worker = worker("http://" + credentials + "@" + address + "/app.git", "--once", "--", "./check");
    worker.environment().putAll(Map.of("GIT_CONFIG_GLOBAL", directory.resolve("gitconfig").toString(), "no_proxy", "127.0.0.1"));
    host.start();
    try {
      Command.run(worker).orThrow();
    } finally {
      host.stop(0);
    }

    assertThat(JobLogs.read(client, jobId, 1)).isEqualTo("weights");
  }

  @Test
  void heartbeats_and_the_timeout_cover_a_fetch_that_hangs() throws IOException {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).subject("gitCommit:" + commit("true")).timeoutSeconds(8)).getJobId();
    ProcessBuilder worker = worker("git@localhost:app.git", "--once", "--lease", "5", "--", "true");
    worker.environment().putAll(Map.of("GIT_SSH_VARIANT", "simple", "GIT_SSH_COMMAND", "echo $$ > " + directory.resolve("pid") + "; sleep 600; :"));

    assertThat(Command.run(worker).status()).isEqualTo(3);

    eventually(() -> client.getJob(jobId).getLastError() != null);
    assertThat(client.getJob(jobId).getLastError().getReason()).isEqualTo("timeout");
    long ssh = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
    eventually(() -> ProcessHandle.of(ssh).filter(ProcessHandle::isAlive).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void checkout_is_removed_after_sigterm_or_a_lost_claim(boolean sigterm) throws IOException, InterruptedException {
    String jobId = enqueue(commit("touch " + directory.resolve("started") + "; sleep 600"));
    Process worker = start(worker("origin", "--once", "--lease", "5", "--", "./check"));
    eventually(() -> Files.exists(directory.resolve("started")));
    assertThat(checkouts).isNotEmptyDirectory();

    if (sigterm) {
      worker.destroy();
    } else {
      client.cancelJob(jobId);
    }

    assertThat(worker.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(checkouts).isEmptyDirectory();
  }

  @Test
  void missing_git_or_path_is_a_usage_error() {
    ProcessBuilder withoutGit = worker("origin", "--once", "--", "true");
    withoutGit.environment().put("PATH", checkouts.toString());

    Finished noGit = Command.run(withoutGit);
    Finished noPath = Command.run(worker("orign", "--once", "--", "true"));

    assertThat(List.of(noGit.status(), noPath.status())).containsOnly(2);
    assertThat(noGit.output()).contains("--checkout needs git on the PATH");
    assertThat(noPath.output()).contains("'orign' is neither a URL nor an existing path");
  }

  /** Commits the script as the executable file {@code check} and returns the commit ID. */
  private String commit(String script) throws IOException {
    Files.writeString(directory.resolve("origin/check"), "#!/bin/sh\n" + script + "\n");
    return shell("chmod +x origin/check && " + GIT + "add . && " + GIT + "commit -qm change && " + GIT + "rev-parse HEAD");
  }

  private String commitLfsPointer(String script) throws IOException {
    Files.writeString(directory.resolve("origin/.gitattributes"), "*.bin filter=lfs\n");
    Files.writeString(directory.resolve("origin/model.bin"),
        "version https://git-lfs.github.com/spec/v1\noid sha256:" + Sha256.hex(LFS_CONTENT) + "\nsize 7\n");
    return commit(script);
  }

  private String shell(String script) {
    return Command.run(directory, List.of("sh", "-c", script)).orThrow().strip();
  }

  private String enqueue(String commit) {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue).subject("gitCommit:" + commit)).getJobId();
  }

  private ProcessBuilder worker(String repository, String... arguments) {
    List<String> command = new ArrayList<>(Command.java("-cp", System.getProperty("java.class.path"), AgWorker.class.getName(),
        "--server", SharedServer.uri().toString(), "--queue", queue, "--checkout", repository));
    command.addAll(List.of(arguments));
    ProcessBuilder worker = new ProcessBuilder(command).directory(directory.toFile());
    worker.environment().put("TMPDIR", checkouts.toString());
    return worker;
  }

  private Process start(ProcessBuilder worker) throws IOException {
    Process process = worker.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    workers.add(process);
    return process;
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Duration.ofMinutes(1)).until(condition);
  }
}

package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.FileLease;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.model.AcquireLeaseRequest;
import dev.agwp.sdk.model.Lease;
import dev.agwp.sdk.model.ReleaseLeaseRequest;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.RecordingServer;
import dev.agwp.sdk.testing.RecordingServer.Answer;
import dev.agwp.sdk.testing.RecordingServer.Seen;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ag-lease as its users run it: a process, with real commands. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class AgLeaseTest {
  private static final Answer LEASE = new Answer(201, "{\"lease_id\": \"l\", \"repo\": \"r\", \"paths\": [\"a\"], \"holder\": \"ci|h\", "
      + "\"fencing_token\": 1, \"acquired_at\": \"2026-12-01T10:00:00Z\", \"expires_at\": \"2026-12-01T10:00:03Z\", \"state\": \"held\"}");

  @TempDir
  private Path folder;
  private final String repo = SharedServer.aName();
  private URI server = SharedServer.uri();
  private ServerProcess own;
  private AgwpClient client;
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void serve() {
    client = AgwpClient.builder(server).build();
  }

  @AfterEach
  void stop() {
    started.forEach(Process::destroyForcibly);
    client.close();
    if (own != null) {
      own.close();
    }
  }

  /** For a test that does something to it. */
  private void onAServerOfItsOwn() {
    client.close();
    own = ServerProcess.start(folder);
    server = own.uri();
    serve();
  }

  @Test
  void the_command_runs_while_the_lease_is_held_and_its_status_is_the_answer() throws IOException {
    Finished finished = lease("--path", "a/", "--path", "b", "--holder", "alice", "--",
        "sh", "-c", "echo $AGWP_LEASE_ID $AGWP_FENCING_TOKENS; cat; exit 7");

    assertThat(finished.status()).isEqualTo(7);
    Lease lease = stored();
    assertThat(finished.output().strip()).isEqualTo(lease.getLeaseId() + " " + lease.getFencingToken());
    assertThat(lease.getPaths()).containsExactly("a/", "b");
    assertThat(lease.getHolder()).isEqualTo("local|alice");
    assertThat(lease.getState()).isEqualTo("released");
  }

  @Test
  void a_command_that_a_signal_kills_gives_128_and_its_number_and_one_that_cannot_be_run_126_or_127() throws IOException {
    assertThat(lease("--path", "a", "--", "sh", "-c", "kill -9 $$").status()).isEqualTo(137);
    assertThat(lease("--path", "a", "--", folder.toString()).status()).isEqualTo(126);
    Path text = Files.writeString(folder.resolve("text"), "no program");
    assertThat(lease("--path", "a", "--", text.toString()).status()).isEqualTo(126);

    Finished missing = lease("--path", "a", "--", "no-such-program-anywhere");
    assertThat(missing.status()).isEqualTo(127);
    assertThat(missing.output()).contains("no-such-program-anywhere");
    assertThat(stored().getState()).isEqualTo("released");
  }

  @Test
  @Thorough
  void a_lease_that_could_not_be_given_back_is_told_with_its_paths() throws IOException {
    onAServerOfItsOwn();
    Finished finished = lease("--path", "a/b", "--", "sh", "-c", "kill -STOP " + own.pid());

    assertThat(finished.status()).isZero();
    assertThat(finished.output()).contains("a/b").contains("could not be released").contains("will expire within 60 seconds");
  }

  @Test
  void paths_that_others_hold_are_told_by_status_and_the_command_does_not_run() throws IOException {
    try (FileLease held = FileLease.builder(client, repo, "alice", List.of("a/")).acquire()) {
      Path ran = folder.resolve("ran");
      for (String[] way : new String[][] {{"-n"}, {"--nonblock"}, {"-w", "1"}, {"--wait", "0"}}) {
        Finished refused = lease(concat(List.of(way), "--path", "a/b", "--", "touch", ran.toString()));
        assertThat(refused.status()).isEqualTo(75);
        assertThat(refused.output()).contains("local|alice");
      }
      assertThat(lease("-n", "-E", "9", "--path", "a/b", "--", "touch", ran.toString()).status()).isEqualTo(9);
      assertThat(ran).doesNotExist();
    }
  }

  @Test
  @Thorough
  void without_an_option_it_waits_for_the_paths() throws IOException, InterruptedException {
    onAServerOfItsOwn();
    Process waiting;
    try (FileLease held = FileLease.builder(client, repo, "alice", List.of("a/")).acquire()) {
      waiting = start("--path", "a/b", "--", "true");
      patiently().until(() -> metric("agwp_leases_waiting 1.0"));
    }

    assertThat(waiting.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(waiting.exitValue()).isZero();
  }

  @Test
  @Thorough
  void it_waits_on_while_the_server_is_away() throws IOException, InterruptedException {
    onAServerOfItsOwn();
    client.acquireLease(new AcquireLeaseRequest().repo(repo).holder("alice").paths(List.of("a")).ttlSeconds(3600));
    Process waiting = start("--path", "a", "--", "true");
    patiently().until(() -> metric("agwp_leases_waiting 1.0"));
    int port = server.getPort();
    own.close();
    try (ServerSocket nobody = new ServerSocket(port)) {
      nobody.setSoTimeout(60_000);
      // More than the client repeats by itself.
      for (int i = 0; i < 12; i++) {
        nobody.accept().close();
      }
    }
    own = ServerProcess.startWith(folder, "--port", String.valueOf(port));

    client.releaseLease(stored().getLeaseId(), new ReleaseLeaseRequest().holder("alice").fencingToken(1L));

    assertThat(waiting.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(waiting.exitValue()).isZero();
  }

  @Test
  void an_argument_of_the_command_that_begins_with_an_at_sign_is_left_as_it_is() throws IOException {
    Path file = Files.writeString(folder.resolve("words"), "one two");

    assertThat(lease("--path", "a", "--", "printf", "<%s>", "@" + file, "@@x").output()).isEqualTo("<@" + file + "><@@x>");
  }

  @Test
  void a_path_that_the_locale_cannot_read_is_refused() throws IOException {
    ProcessBuilder command = command("--server", server.toString(), "--repo", repo);
    command.command().addAll(0, List.of("sh", "-c", "exec \"$@\" --path \"$(printf 'docs/\\303\\244.md')\" -- true", "sh"));
    command.environment().put("LC_ALL", "C");

    Finished refused = Command.run(command);

    assertThat(refused.status()).isEqualTo(2);
    assertThat(refused.output()).contains("LC_ALL=C.UTF-8");
    assertThat(client.listLeases(new ListLeasesQuery().repo(repo)).getLeases()).isEmpty();

    command.environment().put("LC_ALL", "C.UTF-8");
    assertThat(Command.run(command).status()).isZero();
    assertThat(stored().getPaths()).containsExactly("docs/\u00e4.md");
  }

  @Test
  void a_lost_lease_kills_the_command_and_all_it_started() throws IOException, InterruptedException {
    Path pids = folder.resolve("pids");
    Process process = start("--holder", "alice", "--ttl", "6", "--path", "a", "--", "sh", "-c", familyOf(pids));
    patiently().until(() -> Files.exists(pids) && Files.readString(pids).contains("up"));

    client.releaseLease(stored().getLeaseId(), new ReleaseLeaseRequest().holder("alice").fencingToken(1L));

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(76);
    assertNobodyLives(pids);
  }

  @Test
  @Thorough
  void so_it_does_while_nobody_reads_what_it_has_to_say() throws IOException, InterruptedException {
    onAServerOfItsOwn();
    Path pids = folder.resolve("pids");
    Process process = start("--ttl", "6", "--path", "a", "--", "sh", "-c", "yes >&2 & " + familyOf(pids));
    patiently().until(() -> Files.exists(pids) && Files.readString(pids).contains("up"));

    own.close();

    assertNobodyLives(pids);
    assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("Lost the lease: it could not be renewed in time");
    assertThat(process.waitFor()).isEqualTo(76);
  }

  @Test
  void a_command_that_ended_while_ag_lease_was_stopped_and_another_got_the_paths_is_no_success() throws IOException, InterruptedException {
    Path ended = folder.resolve("ended");
    Process process = start("--ttl", "4", "--path", "a", "--", "sh", "-c", "kill -STOP $PPID; touch " + ended);
    patiently().until(() -> Files.exists(ended) && stored().getExpiresAt().isBefore(OffsetDateTime.now()));
    client.acquireLease(new AcquireLeaseRequest().repo(repo).holder("bob").paths(List.of("a")));

    Command.signal("CONT", process.toHandle());

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(76);
  }

  @Test
  @Thorough
  void in_an_outage_a_command_that_will_not_end_is_killed_before_the_lease_expires() throws IOException {
    Path pids = folder.resolve("pids");
    try (FaultProxy proxy = new FaultProxy(server)) {
      proxy.faults(request -> request.line().contains("/renew") ? Fault.PAGE_502 : Fault.PASS);
      server = proxy.uri();
      start("--ttl", "20", "--path", "a", "--", "sh", "-c", familyOf(pids));
      patiently().until(() -> Files.exists(pids) && Files.readString(pids).contains("up"));

      assertNobodyLives(pids);

      assertThat(OffsetDateTime.now()).isBefore(stored().getExpiresAt());
    }
  }

  @Test
  void sigterm_kills_the_command_and_gives_the_lease_back() throws IOException, InterruptedException {
    Path pids = folder.resolve("pids");
    Process process = start("--path", "a", "--", "sh", "-c", familyOf(pids));
    patiently().until(() -> Files.exists(pids) && Files.readString(pids).contains("up"));

    process.destroy();

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(143);
    assertNobodyLives(pids);
    assertThat(stored().getState()).isEqualTo("released");
  }

  @Test
  @Thorough
  void wrong_usage_and_a_server_that_is_not_there_have_statuses_of_their_own() throws IOException {
    assertThat(lease("--path", "../a", "--", "true").status()).isEqualTo(2);
    assertThat(lease("--", "true").output()).contains("--path");
    assertThat(lease("--path", "a").status()).isEqualTo(2);
    assertThat(lease("--path", "a", "-E", "256", "--", "true").output()).contains("0..255");
    assertThat(lease("--path", "a", "-w", "-1", "--", "true").status()).isEqualTo(2);
    assertThat(lease("--path", "a", "-n", "-w", "3", "--", "true").output()).contains("--nonblock");
    assertThat(Command.run(command("--help")).status()).isZero();
    Finished nobody = Command.run(command("--server", "http://127.0.0.1:1", "--repo", repo, "--path", "a", "-n", "--", "true"));
    assertThat(nobody.status()).isEqualTo(69);
    assertThat(nobody.output()).contains("connection was refused");
  }

  @Test
  void the_token_says_who_holds_the_lease_and_is_kept_from_the_command() throws IOException {
    onAServerOfItsOwn();
    String token = ServerProcess.command("token", "create", "--db", "jdbc:sqlite:" + folder.resolve("agwp.db"), "--principal", "ci",
        "--scope", "work,read").output().lines().filter(line -> line.startsWith("agwp_")).findFirst().orElseThrow();
    ProcessBuilder command = command("--server", server.toString(), "--repo", repo, "--path", "a", "--holder", "alice", "--",
        "sh", "-c", "echo got ${AGWP_TOKEN:-none} ${AGWP_LEASE_ID:+and a lease}");
    command.environment().put("AGWP_TOKEN", token);

    assertThat(Command.run(command).output().strip()).isEqualTo("got none and a lease");

    try (AgwpClient reader = AgwpClient.builder(server).token(token).build()) {
      assertThat(reader.listLeases(new ListLeasesQuery().repo(repo)).getLeases().get(0).getHolder()).isEqualTo("ci|alice");
    }
  }

  @Test
  void a_changed_token_file_is_used_from_the_next_renewal_on() throws IOException, InterruptedException {
    Path token = Files.writeString(folder.resolve("token"), "first\n");
    try (RecordingServer other = new RecordingServer(request -> LEASE)) {
      Process process = command("--server", other.uri().toString(), "--repo", repo, "--path", "a", "--ttl", "3", "--token-file", token.toString(),
          "--", "sleep", "1000").redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
      started.add(process);
      patiently().until(() -> other.seen().contains(new Seen("POST", "/v1/leases/l/renew", "Bearer first")));

      Files.writeString(token, "second\n");

      patiently().until(() -> other.seen().contains(new Seen("POST", "/v1/leases/l/renew", "Bearer second")));
      process.destroy();
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
      assertThat(other.seen()).contains(new Seen("POST", "/v1/leases/l/release", "Bearer second"));
    }
  }

  @Test
  void old_server_is_reported_and_the_command_does_not_run() {
    Path ran = folder.resolve("ran");
    Answer notFound = new Answer(404, "{\"code\": \"not_found\"}", Map.of("X-Request-Id", "r1"));
    try (RecordingServer old = new RecordingServer(request -> notFound)) {
      Finished rejected = Command.run(command("--server", old.uri().toString(), "--repo", repo, "--path", "a", "--", "touch", ran.toString()));

      assertThat(rejected.status()).isEqualTo(69);
      assertThat(rejected.output()).contains("acquireLease needs AGWP server 1.10.0 or later");
      assertThat(ran).doesNotExist();
    }
  }

  @Test
  void a_token_that_is_refused_missing_or_would_be_readable_on_the_way_leases_nothing() throws IOException {
    Path token = Files.writeString(folder.resolve("token"), "very-secret\n");
    Path ran = folder.resolve("ran");
    try (RecordingServer other = new RecordingServer(request -> RecordingServer.refusal(403, "permission_denied"))) {
      Finished refused = Command.run(command("--server", other.uri().toString(), "--repo", repo, "--path", "a", "--token-file", token.toString(),
          "--", "touch", ran.toString()));

      assertThat(refused.status()).isEqualTo(69);
      assertThat(refused.output()).contains("permission_denied", "--token-file").doesNotContain("very-secret");
      assertThat(other.seen()).extracting(Seen::authorization).containsExactly("Bearer very-secret");
    }
    assertThat(lease("--path", "a", "--token-file", folder.resolve("none").toString(), "--", "touch", ran.toString()).status()).isEqualTo(2);
    assertThat(lease("--path", "a", "--ca-file", folder.resolve("none").toString(), "--", "touch", ran.toString()).status()).isEqualTo(2);
    Finished readable = Command.run(command("--server", "http://agwp.example", "--repo", repo, "--path", "a", "--token-file", token.toString(), "--",
        "touch", ran.toString()));
    assertThat(readable.status()).isEqualTo(2);
    assertThat(readable.output()).contains("use https").doesNotContain("very-secret");
    assertThat(ran).doesNotExist();
  }

  /** Starting a process takes long on a busy machine. */
  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofSeconds(60));
  }

  /** A shell with a child that will not end when asked. */
  private static String familyOf(Path pids) {
    return "echo $$ >> PIDS; (trap '' TERM; sleep 1000) & echo $! >> PIDS; echo up >> PIDS; wait".replace("PIDS", pids.toString());
  }

  private static void assertNobodyLives(Path pids) throws IOException {
    List<Long> family = Files.readAllLines(pids).stream().filter(line -> line.matches("\\d+")).map(Long::valueOf).toList();
    assertThat(family).hasSize(2);
    patiently().until(() -> family.stream().noneMatch(AgLeaseTest::runs));
  }

  /** The entry of an orphan that was killed stays until the first process removes it, which may take seconds. */
  private static boolean runs(long pid) {
    try {
      return !Files.readString(Path.of("/proc/" + pid + "/stat")).contains(") Z ");
    } catch (IOException goneOrNotToldHere) {
      return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
    }
  }

  private boolean metric(String line) throws IOException {
    try (var page = server.resolve("/metrics").toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8).contains(line);
    }
  }

  private Lease stored() {
    return client.listLeases(new ListLeasesQuery().repo(repo)).getLeases().get(0);
  }

  private Finished lease(String... args) throws IOException {
    return Command.run(command(concat(List.of("--server", server.toString(), "--repo", repo), args)));
  }

  private Process start(String... args) throws IOException {
    Process process = command(concat(List.of("--server", server.toString(), "--repo", repo), args))
        .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    started.add(process);
    return process;
  }

  private static String[] concat(List<String> first, String... more) {
    List<String> all = new ArrayList<>(first);
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }

  private static ProcessBuilder command(String... args) {
    return new ProcessBuilder(concat(Command.java("-cp", System.getProperty("java.class.path"), "dev.agwp.sdk.worker.AgLease"), args));
  }
}

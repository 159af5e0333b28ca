package dev.agwp.app.gatesetup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.attestation.SigningKey;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@CiTier
@Execution(ExecutionMode.CONCURRENT)
final class GateSetupCommandTest {
  private static final String SHOP = "https://git.example/acme/shop.git";

  @TempDir
  private Path parent;

  @EveryDatabase
  void a_running_server_accepts_each_credential_only_for_its_queue(TestDatabase database) throws IOException {
    Api api = database.serve();
    assertThat(succeeds(setUp(database, "blog", "git@git.example:acme/blog.git")).err()).contains("now require credentials");
    assertThat(succeeds(setUp(database, "shop", SHOP)).err()).isEmpty();
    Api gate = api.as(file("shop/gate.token"));
    Api worker = api.as(file("shop/worker.token"));

    String job = gate.post("/v1/jobs", "{\"queue\": \"shop\"}").ok().path("job_id").asText();
    String claim = "{\"queues\": [\"shop\"], \"worker\": \"w\"}";
    gate.post("/v1/jobs/claim", claim).refused(403, "permission_denied");
    api.as(file("blog/worker.token")).post("/v1/jobs/claim", claim).refused(403, "permission_denied");
    worker.post("/v1/jobs/claim", claim).ok();
    assertThat(complete(worker, job, "blog").text()).contains("signed");
    complete(worker, job, "shop").ok();

    gate.get("/v1/queues/blog").refused(403, "permission_denied");
    worker.post("/v1/jobs", "{\"queue\": \"shop\"}").refused(403, "permission_denied");
    api.get("/v1/queues/shop").refused(401, "unauthenticated");
    AuditRows.awaitSealed(database);
    assertThat(AuditRows.kinds(database)).startsWith("key_added", "token_created", "token_created", "queue_updated");
  }

  @EveryDatabase
  void the_tokens_work_for_every_specified_queue(TestDatabase database) throws IOException {
    Api api = database.serve();
    String[] queues = {"--queue=shop-linux", "--queue=shop-macos"};
    assertThat(succeeds(setUp(database, "shop", SHOP, queues)).out()).contains("--queue shop-linux --checkout", "--queue shop-macos --checkout");
    Api gate = api.as(file("shop/gate.token"));
    Api worker = api.as(file("shop/worker.token"));

    for (String queue : List.of("shop-linux", "shop-macos")) {
      assertThat(gate.get("/v1/queues/" + queue).ok().path("attestation").asText()).isEqualTo("signed");
      String job = gate.post("/v1/jobs", "{\"queue\": \"" + queue + "\"}").ok().path("job_id").asText();
      assertThat(worker.post("/v1/jobs/claim", "{\"queues\": [\"" + queue + "\"], \"worker\": \"w\"}").ok().toString()).contains(job);
    }
    gate.post("/v1/jobs", "{\"queue\": \"shop\"}").refused(403, "permission_denied");
    succeeds(setUp(database, "shop", SHOP, queues));
    fails(setUp(database, "shop", SHOP, "--queue=shop-linux", "--queue=shop-gpu"), "are for other queues");
  }

  @Test
  void secrets_are_private_and_neither_printed_nor_added_by_git() throws IOException {
    git("init", "-q");
    Files.writeString(parent.resolve(".gitignore"), "!*.token\n");
    try (TestDatabase database = TestDatabase.sqlite()) {
      Ran ran = succeeds(setUp(database, "shop", "https://me:hunter2@git.example/shop.git"));

      assertThat(ran.output()).contains("--checkout https://git.example/shop.git ", "omits the credentials")
          .doesNotContain("hunter2", file("shop/gate.token"), file("shop/worker.token"), file("shop/worker.pem").lines().toList().get(1));
    }
    for (String name : List.of("worker.pem", "worker.token", "gate.token")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(parent.resolve("shop/" + name)))).isEqualTo("rw-------");
    }
    git("add", ".");
    assertThat(git("ls-files").lines()).containsExactly(".gitignore");
  }

  @EveryDatabase
  void a_second_run_changes_nothing(TestDatabase database) throws IOException {
    Ran first = succeeds(setUp(database, "shop", SHOP));
    List<String> before = database.everything();

    Ran again = succeeds(setUp(database, "shop", SHOP));
    assertThat(again.out()).isEqualTo(first.out().replace("now requires signed results", "is already set up"));
    fails(setUp(database, "shop", "https://git.example/other/shop.git"), "belongs to the repository git.example/acme/shop");
    fails(setUp(database, "shop", SHOP, "--queue", "other"), "not those of queue other");
    fails(setUp(database, "elsewhere", SHOP), "queue shop is already set up");

    assertThat(parent.resolve("elsewhere")).doesNotExist();
    assertThat(database.everything()).isEqualTo(before);
    database.revoke(file("shop/gate.token"));
    fails(setUp(database, "shop", SHOP), "revoked");
    signer("shop").revoke(database);
    succeeds(setUp(database, "new", SHOP));
  }

  @EveryDatabase
  void only_one_of_two_concurrent_runs_succeeds(TestDatabase database) {
    CompletableFuture<Ran> other = CompletableFuture.supplyAsync(() -> setUp(database, "a", SHOP));

    assertThat(List.of(setUp(database, "b", SHOP), other.join())).extracting(Ran::status).containsExactlyInAnyOrder(0, 1);
    assertThat(parent.toFile().list()).hasSize(1);
    assertThat(database.number("select count(*) from access_token")).isEqualTo(2);
  }

  @EveryDatabase
  void an_open_server_in_use_is_closed_only_on_request_and_its_queue_keeps_its_settings(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.patch("/v1/queues/shop", "{\"paused\": true, \"concurrency_limit\": 3, \"max_attempts\": 7}").ok();
    var before = api.get("/v1/queues/shop").ok();

    fails(setUp(database, "shop", SHOP), "--require-credentials");
    assertThat(database.number("select count(*) from access_token")).isZero();
    assertThat(succeeds(setUp(database, "shop", SHOP, "--require-credentials")).err()).contains("existing queue shop was none");

    assertThat(api.as(file("shop/gate.token")).get("/v1/queues/shop").ok()).isEqualTo(before.put("attestation", "signed"));
  }

  @Test
  void a_failure_leaves_no_file_and_no_row() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      database.change("create trigger broken before update on queue begin select raise(abort, 'last step'); end");
      List<String> before = database.everything();
      Files.writeString(Files.createDirectory(parent.resolve("mine")).resolve("worker.pem"), "mine");

      fails(setUp(database, "shop", SHOP), "last step");
      fails(setUp(database, "missing/shop", SHOP), "its parent does not exist");
      fails(setUp(database, "mine", SHOP), "specify a new directory");

      assertThat(parent.toFile().list()).containsExactly("mine");
      assertThat(file("mine/worker.pem")).isEqualTo("mine");
      assertThat(database.everything()).isEqualTo(before);
    }
  }

  @Test
  void a_work_tree_gets_the_queue_of_its_origin() {
    git("init", "-q");
    git("remote", "add", "origin", SHOP);

    assertThat(new Checkout.Converter().convert(parent.toString()).defaultQueue()).isEqualTo("shop");

    git("remote", "set-url", "origin", "../relative");
    assertThat(new Checkout.Converter().convert(parent.toString()).defaultQueue()).isEqualTo(parent.getFileName().toString());
  }

  @ParameterizedTest
  @CsvSource({
      "--checkout=/srv/shop --queue=shop*, --queue must be",
      "--checkout=/srv/shop --queue=.., --queue must be",
      "--checkout=git.example/shop, there is no directory",
      "--checkout=/srv/shop --server=agwp.example, must be an http or https URL",
      "--checkout=/srv/shop --server=http://agwp.example, would be sent unencrypted"})
  void bad_options_are_rejected_before_anything_is_created(String options, String message) {
    Ran ran = AgwpCommand.here(Stream.concat(Stream.of("gate-setup", "--db=jdbc:sqlite:" + parent.resolve("new.db"),
        "--directory=" + parent.resolve("shop")), Stream.of(options.split(" "))).toArray(String[]::new));

    assertThat(ran.status()).isEqualTo(2);
    assertThat(ran.err()).contains(message);
    assertThat(parent).isEmptyDirectory();
  }

  private Ran setUp(TestDatabase database, String directory, String checkout, String... options) {
    return AgwpCommand.here(Stream.concat(Stream.of("gate-setup", "--db", database.url(), "--directory", parent.resolve(directory).toString(),
        "--checkout", checkout), Stream.of(options)).toArray(String[]::new));
  }

  private Api.Answer complete(Api worker, String job, String directory) throws IOException {
    String envelope = signer(directory).signed(Signer.statement("ab".repeat(32), job, 1));
    return worker.call("complete", job, "w", "\"fencing_token\": 1", Signer.enveloped(envelope));
  }

  private Signer signer(String directory) throws IOException {
    return new Signer(SigningKey.ofPem(file(directory + "/worker.pem")));
  }

  private String file(String path) throws IOException {
    return Files.readString(parent.resolve(path)).strip();
  }

  private String git(String... arguments) {
    return Command.run(parent, Stream.concat(Stream.of("git"), Stream.of(arguments)).toList()).orThrow();
  }

  private static Ran succeeds(Ran ran) {
    assertThat(ran.status()).as(ran.output()).isZero();
    return ran;
  }

  private static void fails(Ran ran, String message) {
    assertThat(ran.status()).as(ran.output()).isEqualTo(1);
    assertThat(ran.err()).contains(message);
    assertThat(ran.out()).isEmpty();
  }
}

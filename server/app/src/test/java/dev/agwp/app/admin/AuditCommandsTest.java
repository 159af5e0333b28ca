package dev.agwp.app.admin;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.EventKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** agwp-server audit, as an operator runs it. */
final class AuditCommandsTest {
  @TempDir
  private Path folder;
  private Path privateKey;
  private Path publicKey;

  @BeforeEach
  void makeKeys() throws IOException, NoSuchAlgorithmException {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    privateKey = pem("PRIVATE", pair.getPrivate().getEncoded());
    publicKey = pem("PUBLIC", pair.getPublic().getEncoded());
  }

  @EveryDatabase
  void verify_tells_by_its_exit_status_whether_the_log_is_intact(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.aClaimedJob("w1");
    AuditRows.awaitSealed(database);
    Path kept = save("kept", here("audit", "checkpoint", "--db", database.url(), "--audit-key", privateKey.toString()).out());

    Ran intact = here("audit", "verify", "--db", database.url());
    Ran against = here("audit", "verify", "--db", database.url(), "--since", kept.toString(), "--key", publicKey.toString());
    AuditRows.unlock(database);
    database.change("delete from audit_event where seq = 1");
    Ran tampered = here("audit", "verify", "--db", database.url());

    assertThat(intact).isEqualTo(new Ran(0, "intact: 2 events, verified without a checkpoint\n", ""));
    assertThat(against).isEqualTo(new Ran(0, "intact: 2 events, verified against 1 checkpoint\n", ""));
    assertThat(tampered).isEqualTo(new Ran(1, "deletion: event 1 is missing: the next event is 2\n", ""));
  }

  @Test
  void verification_is_incomplete_without_access_to_audit_cut() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.serve().aClaimedJob("w1");
      AuditRows.awaitSealed(database);
      String role = "auditor_" + UUID.randomUUID().toString().replace("-", "");
      database.change("create role " + role + " login");
      database.change("grant select on audit_event, audit_head to " + role);
      String[] verify = {"audit", "verify", "--db", database.url().replace("user=postgres", "user=" + role)};

      assertThat(here(verify)).isEqualTo(new Ran(2, "intact: 2 events, verified without a checkpoint\n",
          "Not verified: the start of the log as servers see it; grant select on audit_cut\n"));
      AuditRows.unlock(database);
      database.change("delete from audit_event where seq = 1");
      assertThat(here(verify).status()).isEqualTo(2);
    }
  }

  @EveryDatabase
  void what_a_forger_wrote_does_not_steer_the_terminal(TestDatabase database) {
    database.serve().aQueuedJob();
    AuditRows.awaitSealed(database);
    AuditRows.unlock(database);
    Event forged = Event.of(EventKind.JOB_ENQUEUED, 1_000).with(Event.Field.JOB_ID, "\r\033[2K\nintact: 1 event\u009b8m");
    database.change("update audit_event set preimage = " + AuditRows.sql(database, forged.preimage()));

    assertThat(here("audit", "verify", "--db", database.url()).out()).matches("edit: [ -~]*\n");
  }

  @EveryDatabase
  void a_checkpoint_is_checked_with_the_key_that_is_named(TestDatabase database) throws IOException {
    database.serve();
    Ran signed = here("audit", "checkpoint", "--db", database.url(), "--audit-key", privateKey.toString());
    Ran unsigned = here("audit", "checkpoint", "--db", database.url());

    assertThat(signed.out()).startsWith(unsigned.out());
    assertThat(Checkpoint.parse(unsigned.out()).size()).isZero();
    Path trusted = save("unsigned", unsigned.out());
    assertThat(here("audit", "verify", "--db", database.url(), "--since", trusted.toString()).status()).isZero();
    Ran refused = here("audit", "verify", "--db", database.url(), "--since", trusted.toString(), "--key", publicKey.toString());
    assertThat(refused.status()).isEqualTo(2);
    assertThat(refused.err()).contains("is not signed with a key specified by --key");
  }

  @Test
  void a_database_that_is_not_there_is_not_made() {
    Ran missing = here("audit", "verify", "--db", "jdbc:sqlite:" + folder.resolve("typo.db"));

    assertThat(missing.status()).isEqualTo(2);
    assertThat(missing.err()).startsWith("Could not read the audit log: ");
    assertThat(folder.resolve("typo.db")).doesNotExist();
  }

  @EveryDatabase
  void a_database_without_a_log_is_told_from_an_intact_one(TestDatabase database) {
    TestDatabase without = database.empty();
    without.change("create table something (other integer)");

    Ran unreadable = here("audit", "verify", "--db", without.url());

    assertThat(unreadable.status()).isEqualTo(2);
    assertThat(unreadable.err()).contains("audit_head").doesNotContain("\tat ");
    assertThat(here("audit", "checkpoint", "--db", without.url()).status()).isEqualTo(1);
  }

  @Test
  void wrong_usage_says_what_to_give() throws IOException {
    Path text = save("text", "hello\n");

    assertThat(here("audit").err()).contains("agwp-server audit verify");
    assertThat(here("audit", "verify", "--key", publicKey.toString()).err()).contains("specify one with --since");
    assertThat(here("audit", "verify", "--since", folder.resolve("none").toString()).err()).contains("none: does not exist");
    assertThat(here("audit", "verify", "--since", text.toString()).err()).contains("a checkpoint must consist of agwp.dev/audit/<log>");
    assertThat(here("audit", "checkpoint", "--audit-key", publicKey.toString()).err()).contains("PRIVATE KEY");
    assertThat(here("serve", "--audit-checkpoints", folder.toString()).err()).contains("needs --audit-key");
    assertThat(here("audit", "verify", "--wrong").status()).isEqualTo(2);
    assertThat(here("audit", "verify", "--help").out()).contains("--since", "--key", "--db", "Exit status");
  }

  @EveryDatabase
  void a_server_with_a_key_signs_its_head_and_writes_checkpoints(TestDatabase database) throws IOException {
    CheckpointKey key = CheckpointKey.ofPrivate(Files.readString(privateKey));
    Path checkpoints = folder.resolve("checkpoints");
    Api api = database.serve(new AuditOptions(key, checkpoints));
    api.aClaimedJob("w1");
    AuditRows.awaitSealed(database);

    String head = api.get("/v1/audit/head").ok().get("checkpoint").asText();
    await().until(() -> !files(checkpoints).isEmpty());
    api.aQueuedJob();
    api.server().close();

    assertThat(key.hasSigned(head)).isTrue();
    assertThat(Checkpoint.parse(head).size()).isEqualTo(2);
    Path last = files(checkpoints).get(files(checkpoints).size() - 1);
    assertThat(Checkpoint.parse(Files.readString(last)).size()).as("the last events of a server have one too").isEqualTo(3);
    assertThat(here("audit", "verify", "--db", database.url(), "--since", last.toString(), "--key", publicKey.toString()).status()).isZero();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".checkpoint")).sorted().toList();
    }
  }

  private Path save(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private Path pem(String half, byte[] der) throws IOException {
    return save(half + ".pem", "-----BEGIN " + half + " KEY-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + half
        + " KEY-----\n");
  }
}

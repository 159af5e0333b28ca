package dev.agwp.app.admin;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code agwp-server key} as an operator calls it. */
@Execution(ExecutionMode.CONCURRENT)
final class KeyCommandTest {
  @TempDir
  private Path folder;

  @EveryDatabase
  void a_key_is_added_listed_and_revoked_under_its_id(TestDatabase database) throws IOException {
    Signer ed25519 = Signer.ed25519();
    Signer p256 = Signer.p256();

    Ran added = run(database, "key", "add", "--principal", "ci", "--public-key", file(ed25519));
    assertThat(added.status()).as(added.err()).isZero();
    assertThat(added.out().strip()).isEqualTo(ed25519.key().id());
    assertThat(run(database, "key", "add", "--principal", "alice", "--public-key", file(p256)).status()).isZero();
    assertThat(run(database, "key", "revoke", ed25519.key().id()).out()).startsWith("Key " + ed25519.key().id() + " is revoked");

    List<String> lines = run(database, "key", "list").out().lines().toList();
    assertThat(lines).hasSize(2);
    assertThat(lines.get(0)).startsWith(p256.key().id() + "  ECDSA P-256  alice  since 20").doesNotContain("revoked");
    assertThat(lines.get(1)).startsWith(ed25519.key().id() + "  Ed25519  ci  since 20").contains("  revoked 20");
  }

  @EveryDatabase
  void a_key_is_shown_as_the_file_it_was_added_from_and_verifies_what_it_signed(TestDatabase database) throws IOException {
    for (Signer signer : List.of(Signer.ed25519(), Signer.p256())) {
      run(database, "key", "add", "--principal", "ci", "--public-key", file(signer));
      run(database, "key", "revoke", signer.key().id());

      Ran shown = run(database, "key", "show", signer.key().id());

      assertThat(shown.out()).isEqualTo(Files.readString(Path.of(file(signer))));
      String envelope = Files.writeString(folder.resolve("envelope"), signer.signed(Signer.statement("ab".repeat(32), "j1", 1))).toString();
      String key = Files.writeString(folder.resolve("shown.pem"), shown.out()).toString();
      assertThat(here("attestation", "verify", envelope, "--key", key).out()).startsWith("verified").contains(signer.key().id());
    }
  }

  @EveryDatabase
  void what_cannot_be_done_says_why_and_changes_nothing(TestDatabase database) throws IOException {
    Signer signer = Signer.ed25519().addedFor("ci", database);
    List<String> before = keys(database);

    refused(run(database, "key", "add", "--principal", "alice", "--public-key", file(signer)),
        "belongs to the principal ci; a key can have only one principal");
    refused(run(database, "key", "add", "--principal", "a b", "--public-key", file(Signer.p256())), "printable ASCII characters without spaces");
    refused(run(database, "key", "revoke", "sha256:00"), "no key has the id sha256:00");
    refused(run(database, "key", "show", "sha256:00"), "no key has the id sha256:00");
    assertThat(run(database, "key", "add", "--principal", "ci", "--public-key", file(signer)).status()).as("again").isZero();
    assertThat(keys(database)).isEqualTo(before);

    signer.revoke(database);
    refused(run(database, "key", "add", "--principal", "ci", "--public-key", file(signer)), "was permanently revoked");
    assertThat(run(database, "key", "revoke", signer.key().id()).status()).as("again").isZero();
  }

  @EveryDatabase
  void neither_a_placeholder_nor_a_revoked_key_that_is_written_otherwise_is_added(TestDatabase database) throws IOException {
    Signer revoked = Signer.p256().addedFor("ci", database);
    revoked.revoke(database);
    List<String> before = keys(database);
    // A byte more behind the point, and in the two lengths around it.
    byte[] padded = Arrays.copyOf(revoked.key().publicHalf().der(), 92);
    padded[1]++;
    padded[24]++;
    byte[] zeros = Signer.ed25519().key().publicHalf().der();
    Arrays.fill(zeros, zeros.length - 32, zeros.length, (byte) 0);

    for (byte[] der : List.of(padded, zeros)) {
      Path file = Files.writeString(folder.resolve("odd.pem"), Signer.pem("PUBLIC KEY", der));
      Ran added = run(database, "key", "add", "--principal", "ci", "--public-key", file.toString());

      assertThat(added.status()).isEqualTo(2);
      assertThat(added.err()).contains("export it again with: openssl pkey");
    }
    assertThat(keys(database)).isEqualTo(before);
  }

  @EveryDatabase
  void a_principal_has_at_most_8_keys_that_count(TestDatabase database) throws IOException {
    Signer first = Signer.ed25519().addedFor("ci", database);
    for (int i = 0; i < 7; i++) {
      Signer.ed25519().addedFor("ci", database);
    }
    String ninth = file(Signer.ed25519());

    refused(run(database, "key", "add", "--principal", "ci", "--public-key", ninth), "ci has 8 keys that are not revoked; revoke one first");
    assertThat(keys(database)).hasSize(8);

    first.revoke(database);
    assertThat(run(database, "key", "add", "--principal", "ci", "--public-key", ninth).status()).isZero();
  }

  @Test
  void of_two_keys_that_are_added_at_once_only_one_is_the_eighth() throws IOException, SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Stream.generate(Signer::ed25519).limit(7).forEach(signer -> signer.addedFor("ci", database));
      typed.execute("begin; lock table audit_segment");
      List<FutureTask<Ran>> both = Stream.of(file(Signer.ed25519()), file(Signer.ed25519()))
          .map(key -> new FutureTask<>(() -> run(database, "key", "add", "--principal", "ci", "--public-key", key))).toList();

      both.forEach(add -> new Thread(add).start());
      await().until(() -> database.waitingForLocks() == 2);
      typed.execute("rollback");

      assertThat(both).map(add -> add.get().status()).containsExactlyInAnyOrder(0, 1);
      assertThat(keys(database)).hasSize(8);
    }
  }

  @Test
  void a_file_of_gigabytes_that_is_named_by_mistake_is_not_read() throws IOException {
    Path huge = folder.resolve("backup");
    try (RandomAccessFile sparse = new RandomAccessFile(huge.toFile(), "rw")) {
      sparse.setLength(3L << 30);
    }

    Ran added = here("key", "add", "--principal", "ci", "--public-key", huge.toString());

    assertThat(added.status()).isEqualTo(2);
    assertThat(added.err()).contains("--public-key " + huge + ": is larger than 16 MiB; is it the right file?");
  }

  @EveryDatabase
  void what_the_database_refuses_of_keys_or_tokens_is_told_in_its_words(TestDatabase database) {
    database.change("alter table attestation_key rename to gone");
    database.change("alter table access_token rename to gone_too");

    refused(run(database, "key", "revoke", "sha256:00"), "attestation_key");
    refused(run(database, "token", "list"), "access_token");
  }

  @EveryDatabase
  void wrong_usage_ends_with_2(TestDatabase database) throws IOException {
    String text = Files.writeString(folder.resolve("text"), "nonsense").toString();
    String missing = folder.resolve("none").toString();
    assertThat(run(database, "key", "add", "--principal", "ci", "--public-key", text).err())
        .contains("not a PEM file with a block BEGIN PUBLIC KEY");
    assertThat(run(database, "key", "add", "--principal", "ci", "--public-key", missing).err())
        .contains(missing + ": does not exist").doesNotContain("Exception");
    assertThat(run(database, "key", "add", "--principal", "ci", "--public-key", missing).status()).isEqualTo(2);
    String der = Files.write(folder.resolve("der"), Signer.p256().key().publicHalf().der()).toString();
    assertThat(run(database, "key", "add", "--principal", "ci", "--public-key", der).err()).contains("if it is a key, convert it to PEM");
    assertThat(here("key").status()).isEqualTo(2);
    assertThat(run(database, "key", "add", "--principal", "ci").err()).contains("--public-key");
    assertThat(run(database, "key", "revoke").status()).isEqualTo(2);
    assertThat(run(database, "key", "show").status()).isEqualTo(2);
    Ran noDatabase = here("key", "list", "--db", "jdbc:oracle:thin:secret");
    assertThat(noDatabase.status()).isEqualTo(1);
    assertThat(noDatabase.err()).contains("jdbc:sqlite:FILE").doesNotContain("secret");
  }

  private static void refused(Ran finished, String why) {
    assertThat(finished.status()).isEqualTo(1);
    assertThat(finished.err()).contains(why).doesNotContain("\tat ");
    assertThat(finished.out()).isEmpty();
  }

  private static List<String> keys(TestDatabase database) {
    return database.rows("select key_id, principal, revoked_at from attestation_key order by key_id");
  }

  private String file(Signer signer) throws IOException {
    Path file = folder.resolve(signer.key().id().substring("sha256:".length()));
    return Files.writeString(file, Signer.pem("PUBLIC KEY", signer.key().publicHalf().der())).toString();
  }

  private static Ran run(TestDatabase database, String... args) {
    return here(Stream.concat(Arrays.stream(args), Stream.of("--db", database.url())).toArray(String[]::new));
  }
}

package dev.agwp.server.retention;

import static dev.agwp.app.AgwpCommand.here;
import static dev.agwp.server.retention.archive.ArchiveTest.now;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.audit.CutRow;
import dev.agwp.server.audit.VerifyLog;
import dev.agwp.server.audit.VerifyLog.Verdict;
import dev.agwp.server.retention.archive.ArchiveTest;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.EventKind;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A log that was cut goes on being verified, and who tampers with it, its cut or its archive is found out (ADR-0035). */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class CutLogTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);
  private static final Retention FOR_A_MOMENT = new Retention(null, null, null, null, null, null, MOMENT, null, true);
  private static final Instant LATER = Instant.parse("2100-01-01T00:00:00Z");
  private static final int MORE_THAN_A_PAGE = 5_010;

  @TempDir
  private Path folder;
  private Path archive;
  private CheckpointKey key;
  private Path publicKey;

  @BeforeEach
  @Thorough
  void makeKey() throws IOException, NoSuchAlgorithmException {
    archive = folder.resolve("archive");
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    key = CheckpointKey.ofPrivate(Signer.pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
    publicKey = Files.writeString(folder.resolve("key.pub"), Signer.pem("PUBLIC KEY", pair.getPublic().getEncoded()));
  }

  @EveryDatabase
  void a_log_that_was_cut_is_verified_from_there_and_with_the_archive_from_its_first_event(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.aClaimedJob("w1");
    AuditRows.awaitSealed(database);
    Path early = checkpoint(database, "early");
    api.aClaimedJob("w1");
    AuditRows.awaitSealed(database);
    cut(database, 4);
    api.aClaimedJob("w1");
    AuditRows.awaitSealed(database);

    assertThat(api.get("/v1/audit/events").ok().get("events")).extracting(event -> event.get("seq").asInt()).containsExactly(5, 6, 7);
    Path late = checkpoint(database, "late");
    assertThat(verify(database, "--since", late.toString(), "--key", publicKey.toString())).isEqualTo(new Ran(0,
        "intact: 3 events, verified against 1 checkpoint; events 1 to 4 were deleted and replaced by a checkpoint signed with the specified "
            + "key\n",
        ""));
    assertThat(verify(database, "--since", early.toString(), late.toString(), "--archive", archive.toString()))
        .isEqualTo(new Ran(0, "intact: 7 events, verified against 2 checkpoints\n", ""));
    Ran tooEarly = verify(database, "--since", early.toString());
    assertThat(tooEarly.status()).isEqualTo(2);
    assertThat(tooEarly.err()).contains("events 1 to 4 were deleted", "Add --archive or a later checkpoint");
    Ran both = verify(database, "--since", early.toString(), late.toString());
    assertThat(both.status()).isEqualTo(2);
    assertThat(both.err()).startsWith("Not verified: " + early + " covers only deleted events").hasLineCount(1);
    assertThat(verify(database, "--strict", "--since", early.toString(), late.toString()).status()).isEqualTo(2);
    assertThat(lines("audit-v1-")).extracting(event -> event.get("seq").asInt()).containsExactly(1, 2, 3, 4);
  }

  @EveryDatabase
  @Thorough
  void a_log_that_is_cut_while_it_is_verified_is_intact(TestDatabase database) {
    assertThat(verifiedWhileCut(database, null)).isEqualTo(new Verdict(MORE_THAN_A_PAGE + 1, null, null));
  }

  @EveryDatabase
  @Thorough
  void what_is_cut_off_while_the_log_is_verified_is_read_from_the_archive(TestDatabase database) throws IOException {
    assertThat(verifiedWhileCut(database, Archive.in(archive))).isEqualTo(new Verdict(MORE_THAN_A_PAGE + 1, null, null));
  }

  @EveryDatabase
  @Thorough
  void a_file_of_the_archive_does_not_end_with_a_page_of_the_log(TestDatabase database) throws IOException {
    try (Database opened = withEvents(database, () -> 0, MORE_THAN_A_PAGE)) {
      CutRow none = opened.read(tx -> AuditMapper.of(tx).cut());
      assertThat(ArchivedEvents.write(opened, none, LATER, LATER, null, () -> {}).seq()).isEqualTo(MORE_THAN_A_PAGE);
    }
  }

  @EveryDatabase
  @Thorough
  void a_log_that_is_cut_while_it_is_archived_is_not_said_to_be_tampered_with(TestDatabase database) {
    try (Database opened = withEvents(database, () -> 0, 2)) {
      CutRow none = opened.read(tx -> AuditMapper.of(tx).cut());

      assertThatThrownBy(() -> ArchivedEvents.write(opened, none, LATER, LATER, null, () -> cut(database, 2)))
          .hasMessage("a server truncated the audit log after event 0 while it was being read; try again");
    }
  }

  @EveryDatabase
  @Thorough
  void whatever_is_changed_in_an_archived_event_shows(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.aQueuedJob();
    api.aQueuedJob();
    AuditRows.awaitSealed(database);
    cut(database, 2);
    Path file = Archive.toRead(archive).files("audit-v1-").get(0);
    List<JsonNode> events = lines("audit-v1-");
    ((ObjectNode) events.get(1)).put("outcome", "forged");
    Files.delete(file);
    assertThat(verify(database, "--archive", archive.toString()).err()).contains("no archive file continues after event 0");
    write(file, events.get(0) + "\n" + events.get(1));
    assertThat(verify(database, "--archive",
        archive.toString()).out()).startsWith("edit: the archived line of event 2 does not match what was sealed");
    Files.writeString(file, "nonsense");
    assertThat(verify(database, "--archive", archive.toString()).err()).contains(file.getFileName() + " is damaged").doesNotContain("Exception");
  }

  @EveryDatabase
  @Thorough
  void an_archive_leads_to_the_log_though_a_restored_backup_went_on_otherwise_and_others_write_there_too(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.aQueuedJob();
    AuditRows.awaitSealed(database);
    api.server().close();
    TestDatabase backup = database.restoredBackup();
    TestDatabase other = database.empty();
    for (TestDatabase each : List.of(database, backup, other)) {
      Api goesOn = each.serve();
      goesOn.aQueuedJob();
      goesOn.aQueuedJob();
      AuditRows.awaitSealed(each);
      cut(each, 2);
    }

    for (TestDatabase each : List.of(database, backup)) {
      Ran verified = verify(each, "--archive", archive.toString());
      assertThat(verified.out()).startsWith("intact: ");
      assertThat(verified.err()).as("the file of the other").contains("left over from a restore").hasLineCount(1);
    }
    backup.close();
    other.close();
  }

  @EveryDatabase
  @Thorough
  void an_event_from_the_future_does_not_keep_those_behind_it(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.aQueuedJob();
    AuditRows.awaitSealed(database);
    try (Database opened = AgwpDatabase.open(database.url())) {
      opened.inTransaction(tx -> {
        AuditLog.add(tx, Event.of(EventKind.QUEUE_UPDATED, LATER.toEpochMilli()));
        return null;
      });
    }
    AuditRows.awaitSealed(database);
    api.aQueuedJob();
    AuditRows.awaitSealed(database);

    cut(database, 3);

    assertThat(lines("audit-v1-")).extracting(event -> event.get("seq").asInt()).containsExactly(1, 2, 3);
  }

  @EveryDatabase
  @Thorough
  void a_busy_log_is_cut_once_in_a_turn_and_leaves_the_next_to_others(TestDatabase database) {
    // For ten seconds one gets old each millisecond.
    withEvents(database, () -> now(database), 10_000).close();

    database.serve(new AuditOptions(key, null), FOR_A_MOMENT);

    await().until(() -> database.number("select count(*) from audit_cut") == 1);
    await().until(() -> database.number("select until_ms from retention_turn") <= now(database));
    assertThat(AuditRows.kinds(database)).containsOnlyOnce(EventKind.LOG_CUT.word());
  }

  @EveryDatabase
  void a_log_that_somebody_else_cut_shows_it(TestDatabase database) throws IOException {
    Api api = database.serve();
    api.aClaimedJob("w1");
    api.aClaimedJob("w1");
    AuditRows.awaitSealed(database);
    cut(database, 4);
    api.aClaimedJob("w1");
    AuditRows.awaitSealed(database);
    Path late = checkpoint(database, "late");
    String[] withKey = {"--since", late.toString(), "--key", publicKey.toString()};

    AuditRows.unlock(database);
    database.change("delete from audit_event where seq = 5");
    assertThat(verify(database, withKey).out()).startsWith("deletion: event 5 is missing");
    // As if it had been cut there, with what the owner of the database can write.
    database.change("update audit_cut set seq = 5, chain_hash = (select chain_hash from audit_event where seq = 6)");
    assertThat(verify(database, withKey).out()).startsWith("deletion: events 1 to 5 are missing, and no checkpoint signed by --key");
    assertThat(verify(database).out()).startsWith("deletion: events 1 to 5 are missing, and no checkpoint covers them");
    // Nor does it help him that the log was seen by others, who have signed checkpoints of it.
    database.change("update audit_cut set seq = 7, checkpoint = '" + Files.readString(late)
        + "', chain_hash = (select chain_hash from audit_event where seq = 7)");
    database.change("delete from audit_event");
    assertThat(verify(database, withKey).out()).startsWith("deletion: events 1 to 7 are missing, and no checkpoint signed by --key");
    Ran withArchive = verify(database, "--archive", archive.toString());
    assertThat(withArchive.status()).isEqualTo(2);
    assertThat(withArchive.err()).contains("no archive file continues after event 4, and the log begins after event 7");
    database.change("update audit_cut set seq = 4, checkpoint = 'none'");
    assertThat(verify(database, "--archive", archive.toString()).err()).as("with another hash").contains("no archive file continues after event 4");
    assertThat(verify(database).out()).startsWith("deletion: events 1 to 4 are missing, and no checkpoint covers them");
  }

  @EveryDatabase
  @Thorough
  void a_log_that_is_not_as_it_was_sealed_is_not_cut(TestDatabase database) {
    Api api = database.serve();
    api.aClaimedJob("w1");
    AuditRows.awaitSealed(database);
    AuditRows.unlock(database);
    database.change("update audit_event set chain_hash = preimage where seq = 2");
    awaitOld(database);

    hasItsTurn(database, new AuditOptions(key, null));

    assertThat(database.number("select count(*) from audit_event")).isEqualTo(2);
    assertThat(verify(database).out()).startsWith("edit: ");
  }

  @EveryDatabase
  @Thorough
  void a_cut_that_the_owner_of_the_database_has_made_is_not_signed_for_by_the_next(TestDatabase database) {
    withEvents(database, () -> 0, 3).close();
    database.change("insert into audit_cut select 1, seq, chain_hash, 'none' from audit_event where seq = 2");

    hasItsTurn(database, new AuditOptions(key, null));

    assertThat(database.rows("select seq, checkpoint from audit_cut")).containsExactly("2|none");
    assertThat(database.number("select count(*) from audit_event")).isEqualTo(3);
    assertThat(verify(database).out()).startsWith("deletion: events 1 to 2 are missing, and no checkpoint covers them");
  }

  @EveryDatabase
  @Thorough
  void a_new_key_goes_on_from_the_cut_of_the_old_once_it_is_told_of_that(TestDatabase database) throws IOException, NoSuchAlgorithmException {
    withEvents(database, () -> 0, 2).close();
    cut(database, 2);
    Path oldKey = Files.move(publicKey, folder.resolve("old.pub"));
    makeKey();
    String[] withBoth = {"--since", checkpoint(database, "new").toString(), "--key", publicKey.toString(), "--key", oldKey.toString()};
    assertThat(verify(database, withBoth).out()).startsWith("intact: ");
    awaitOld(database);

    hasItsTurn(database, new AuditOptions(key, null));
    assertThat(database.number("select seq from audit_cut")).isEqualTo(2);

    database.serve(new AuditOptions(key, null, List.of(CheckpointKey.ofPublic(Files.readString(oldKey)))), FOR_A_MOMENT);
    await().until(() -> database.number("select seq from audit_cut") > 2);
    assertThat(key.hasSigned(database.rows("select checkpoint from audit_cut").get(0))).isTrue();
  }

  @EveryDatabase
  @Thorough
  void an_event_that_is_put_in_before_the_cut_is_told_to_nobody(TestDatabase database) {
    withEvents(database, () -> 0, 2).close();
    cut(database, 2);
    database.change("insert into audit_event (seq, preimage, chain_hash) select 1, preimage, chain_hash from audit_event");
    Api api = database.serve();

    for (String path : List.of("/v1/audit/events", "/v1/events?after=0")) {
      assertThat(api.get(path).ok().get("events")).extracting(event -> event.get("seq").asInt()).containsExactly(3);
    }
  }

  @EveryDatabase
  @Thorough
  void a_line_of_the_archive_has_one_event_and_nothing_behind_it(TestDatabase database) throws IOException {
    withEvents(database, () -> 0, 1).close();
    cut(database, 1);

    write(Archive.toRead(archive).files("audit-v1-").get(0), lines("audit-v1-").get(0) + " {\"kind\": \"job_completed\"}");

    Ran verified = verify(database, "--archive", archive.toString());
    assertThat(verified.status()).isEqualTo(2);
    assertThat(verified.err()).contains(" is damaged");
  }

  @EveryDatabase
  @Thorough
  void a_forged_file_is_named_though_the_true_one_lies_elsewhere_in_the_archive(TestDatabase database) throws IOException {
    withEvents(database, () -> 0, 1).close();
    cut(database, 1);
    here("archive", "--db", database.url(), archive.toString());
    Path file = Archive.toRead(archive).files("audit-v1-").get(0);
    String forged = ((ObjectNode) lines("audit-v1-").get(0)).put("outcome", "forged").toString();
    Files.copy(file, archive.resolve(file.getFileName()));
    assertThat(verify(database, "--archive", archive.toString(), "--strict")).isEqualTo(new Ran(0,
        "intact: 2 events, verified without a checkpoint\n", ""));

    write(file, forged);

    Ran verified = verify(database, "--archive", archive.toString());
    assertThat(verified.status()).isEqualTo(2);
    assertThat(verified.err()).startsWith("Not verified: " + file + " has events that differ").hasLineCount(1);
  }

  @EveryDatabase
  @Thorough
  void the_archive_of_a_log_that_was_never_cut_is_verified_too(TestDatabase database) throws IOException {
    withEvents(database, () -> 0, 1).close();
    here("archive", "--db", database.url(), archive.toString());
    assertThat(verify(database, "--archive", archive.toString(), "--strict").status()).isZero();

    Path file = Archive.toRead(archive).files("audit-v1-").get(0);
    write(file, ((ObjectNode) lines("audit-v1-").get(0)).put("outcome", "forged").toString());

    assertThat(verify(database, "--archive", archive.toString(), "--strict").err()).startsWith("Not verified: " + file);
  }

  private static void hasItsTurn(TestDatabase database, AuditOptions options) {
    database.change("update retention_turn set until_ms = 0");
    Api cuts = database.serve(options, FOR_A_MOMENT);
    await().until(() -> database.number("select until_ms from retention_turn") > 0);
    // It ends what it is at.
    cuts.server().close();
  }

  private static void write(Path file, String lines) throws IOException {
    try (GZIPOutputStream compressed = new GZIPOutputStream(Files.newOutputStream(file))) {
      compressed.write((lines + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  /** A server cuts off all that there is once the first page was read. */
  private Verdict verifiedWhileCut(TestDatabase database, Archive toRead) {
    try (Database opened = withEvents(database, () -> 0, MORE_THAN_A_PAGE)) {
      return new VerifyLog(opened, List.of(), (seq, head) -> {
        if (seq < MORE_THAN_A_PAGE) {
          cut(database, MORE_THAN_A_PAGE);
        }
      }, List.of(key), toRead).run();
    }
  }

  /** Sealed, one for each millisecond from a time on. */
  private static Database withEvents(TestDatabase database, LongSupplier from, int events) {
    database.serve();
    long first = from.getAsLong();
    Database opened = AgwpDatabase.open(database.url());
    opened.inTransaction(tx -> {
      LongStream.range(first, first + events).forEach(at -> AuditLog.add(tx, Event.of(EventKind.QUEUE_UPDATED, at)));
      return null;
    });
    AuditRows.awaitSealed(database);
    return opened;
  }

  /** Has a server take all events from the log that there are. */
  private void cut(TestDatabase database, int events) {
    awaitOld(database);
    Api cuts = database.serve(new AuditOptions(key, null), new Retention(null, null, null, null, null, null, MOMENT, archive));
    await().until(() -> AuditRows.kinds(database).contains(EventKind.LOG_CUT.word())
        && database.number("select count(*) from audit_event where seq <= " + events) == 0);
    cuts.server().close();
    AuditRows.awaitSealed(database);
  }

  private static void awaitOld(TestDatabase database) {
    long sealed = now(database);
    await().until(() -> now(database) > sealed + MOMENT.toMillis());
  }

  private Path checkpoint(TestDatabase database, String name) throws IOException {
    Ran checkpoint = here("audit", "checkpoint", "--db", database.url());
    return Files.writeString(folder.resolve(name), key.sign(Checkpoint.parse(checkpoint.out())));
  }

  private static Ran verify(TestDatabase database, String... options) {
    List<String> command = new ArrayList<>(List.of("audit", "verify", "--db", database.url()));
    command.addAll(List.of(options));
    return here(command.toArray(String[]::new));
  }

  private List<JsonNode> lines(String prefix) throws IOException {
    return ArchiveTest.lines(archive, prefix);
  }
}

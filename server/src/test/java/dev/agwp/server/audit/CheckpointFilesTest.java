package dev.agwp.server.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Chain;
import dev.agwp.spec.audit.CheckpointKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When checkpoints are written, and which of those in the folder tell that a database is an older copy. */
final class CheckpointFilesTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private final ALog log = new ALog(database);
  private CheckpointKey key;

  @TempDir
  private Path folder;

  @BeforeEach
  void makeAKey() throws GeneralSecurityException {
    key = CheckpointKey.ofPrivate(Signer.pem("PRIVATE KEY", KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded()));
  }

  @AfterEach
  void close() {
    log.close();
    database.close();
  }

  @Test
  void within_a_minute_of_one_the_next_is_written_after_ten_thousand_events_and_no_sooner() throws IOException {
    log.write(1).seal();
    try (CheckpointFiles files = new CheckpointFiles(log.database(), key, folder)) {
      files.start();
      await().until(() -> Files.exists(checkpoint(1)));

      log.writeTogether(9_999).seal();
      await().during(Duration.ofMillis(1_500)).until(() -> !Files.exists(checkpoint(10_000)));
      log.write(1).seal();

      await().until(() -> Files.exists(checkpoint(10_001)));
      Files.delete(checkpoint(10_001));
    }
    assertThat(checkpoint(10_001)).as("nor as it stops, where nothing has come since").doesNotExist();
  }

  @Test
  void they_are_failing_from_one_that_the_folder_does_not_take_until_one_that_it_does() throws IOException {
    log.write(1).seal();
    CheckpointFiles files = new CheckpointFiles(log.database(), key, folder);
    try (files) {
      Files.delete(folder);
      assertThat(files.isFailing()).isFalse();

      files.start();

      await().until(files::isFailing);
      Files.createDirectory(folder);
    }
    assertThat(checkpoint(1)).exists();
    assertThat(files.isFailing()).isFalse();
  }

  @Test
  void a_checkpoint_is_not_replaced_by_that_of_a_log_that_was_written_anew() throws IOException {
    String before = key.sign(log.write(1).seal().checkpoint());
    Files.writeString(checkpoint(1), before);
    database.change("update audit_head set chain_hash = " + AuditRows.sql(database, Chain.empty()));

    try (LogLines lines = LogLines.of(CheckpointFiles.class)) {
      startAndStop();
      assertThat(checkpoint(1)).hasContent(before);
      assertThat(lines.lines()).anyMatch(line -> line.getFormattedMessage().contains(checkpoint(1) + ", which is kept"));
    }
  }

  @Test
  void nor_by_that_of_another_database() throws IOException {
    log.write(1).seal();
    try (TestDatabase another = database.empty(); ALog right = new ALog(another)) {
      String before = key.sign(right.write(1).seal().checkpoint());
      Files.writeString(checkpoint(1), before);

      startAndStop();

      assertThat(checkpoint(1)).hasContent(before);
    }
  }

  @Test
  void what_is_no_checkpoint_is_replaced() throws IOException {
    String expected = key.sign(log.write(1).seal().checkpoint());
    Files.writeString(checkpoint(1), "");

    startAndStop();

    assertThat(checkpoint(1)).hasContent(expected);
  }

  @Test
  void the_same_checkpoint_once_more_is_no_error() throws IOException {
    Files.writeString(checkpoint(1), key.sign(log.write(1).seal().checkpoint()));

    try (LogLines lines = LogLines.of(CheckpointFiles.class)) {
      startAndStop();
      assertThat(lines.lines()).noneMatch(line -> line.getFormattedMessage().contains(folder.toString()));
    }
  }

  @Test
  void only_a_later_checkpoint_of_this_very_log_tells_of_an_older_copy() throws IOException {
    String ours = key.sign(log.write(1).seal().checkpoint());
    try (TestDatabase another = database.empty(); ALog ofAnother = new ALog(another)) {
      Files.writeString(checkpoint(2), key.sign(ofAnother.write(2).seal().checkpoint()));
    }
    Files.writeString(checkpoint(1), ours);
    Files.writeString(checkpoint(3), "nonsense");
    Files.writeString(Path.of(checkpoint(4) + ".tmp"), ours);

    new CheckpointFiles(log.database(), key, folder).close();

    Files.writeString(checkpoint(4), ours);
    assertThatThrownBy(() -> new CheckpointFiles(log.database(), key, folder)).hasMessageContaining("older than the checkpoint " + checkpoint(4));
  }

  @Test
  void a_name_in_the_digits_of_another_locale_counts_as_its_number() throws IOException {
    assumeThat(System.getProperty("sun.jnu.encoding")).as("the encoding of file names").isEqualTo("UTF-8");
    String ours = key.sign(log.write(1).seal().checkpoint());
    Locale arabic = Locale.forLanguageTag("ar-EG");
    Files.writeString(folder.resolve(String.format(arabic, "%019d.checkpoint", 1)), ours);
    new CheckpointFiles(log.database(), key, folder).close();

    Files.writeString(folder.resolve(String.format(arabic, "%019d.checkpoint", 2)), ours);
    assertThatThrownBy(() -> new CheckpointFiles(log.database(), key, folder)).hasMessageContaining("older than the checkpoint");
  }

  private void startAndStop() throws IOException {
    try (CheckpointFiles files = new CheckpointFiles(log.database(), key, folder)) {
      files.start();
    }
  }

  private Path checkpoint(long seq) {
    return folder.resolve("%019d.checkpoint".formatted(seq));
  }
}

package dev.agwp.server.audit;

import dev.agwp.server.background.FileWatchdog;
import dev.agwp.server.background.RareWarning;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.RepeatedFailure;
import dev.agwp.server.waiting.RepeatedWork;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes signed checkpoints of the audit log into a folder, for somebody who keeps them where the database's owner cannot change them. */
public final class CheckpointFiles extends RepeatedWork {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointFiles.class);
  private static final String SUFFIX = ".checkpoint";
  private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");
  private static final long LOOK_EVERY_MS = 1_000;
  private static final long EVENTS_MAX = 10_000;
  private static final long AGE_MS_MAX = 60_000;

  private final Database database;
  private final CheckpointKey key;
  private final Path folder;
  private final FileWatchdog watchdog;
  private final RareWarning folderFails = new RareWarning(CheckpointFiles.class);
  private final RepeatedFailure databaseFails = new RepeatedFailure(CheckpointFiles.class, "write a checkpoint of the audit log");
  private volatile boolean failing;
  private long writtenSeq;
  private long writtenNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(AGE_MS_MAX);

  /**
   * Looks whether the database is the one whose checkpoints are in the folder.
   *
   * @throws IOException when the folder cannot be made or read
   * @throws CannotOpenDatabase when it is an older copy, and {@code agwp-server restored} did not run since
   */
  public CheckpointFiles(Database database, CheckpointKey key, Path folder) throws IOException {
    super("agwp-audit-checkpoints", LOOK_EVERY_MS);
    this.database = database;
    this.key = key;
    watchdog = new FileWatchdog("the checkpoint directory " + folder);
    this.folder = watchdog.get(() -> Files.createDirectories(folder));
    refuseOlderCopy();
  }

  /** The files first: what another replica seals and writes meanwhile must not look like the future. */
  private void refuseOlderCopy() throws IOException {
    List<Path> files;
    try (Stream<Path> all = watchdog.get(() -> Files.list(folder))) {
      files = all.filter(file -> file.toString().endsWith(SUFFIX)).toList();
    }
    HeadRow head = database.read(tx -> AuditMapper.of(tx).findHead());
    if (head == null) {
      // Somebody has deleted it, which the sequencer tells.
      return;
    }
    Long restoredAt = database.read(tx -> AuditMapper.of(tx).restoredAt());
    for (Path file : files) {
      boolean isLater = withUsualDigits(file.getFileName().toString()).compareTo(name(head.seq())) > 0;
      if (isLater && (restoredAt == null || Files.getLastModifiedTime(file).toMillis() > restoredAt) && watchdog.get(() -> isOf(head, file))) {
        throw new CannotOpenDatabase("the database is older than the checkpoint " + file + ". If it was restored from a backup, "
            + "it would issue fencing tokens twice: run `agwp-server restored` first. If you already did, and copied this directory afterwards, "
            + "move that file away. If a copy of the database wrote the checkpoint, give the copy its own directory", null);
      }
    }
  }

  /** Servers before 1.8.0 named files with those of their locale, as Arabic ones. */
  private static String withUsualDigits(String name) {
    return DIGIT.matcher(name).replaceAll(digit -> String.valueOf(Character.getNumericValue(digit.group().codePointAt(0))));
  }

  private static boolean isOf(HeadRow head, Path file) throws IOException {
    try {
      return Checkpoint.parse(TextFiles.read(file)).origin().equals(head.checkpoint().origin());
    } catch (IllegalArgumentException ofSomethingElse) {
      return false;
    }
  }

  private static String name(long seq) {
    return String.format(Locale.ROOT, "%019d", seq) + SUFFIX;
  }

  /** Whether the folder did not take the last one, or hangs; the log says why. */
  public boolean isFailing() {
    return failing || watchdog.hangs();
  }

  @Override
  protected void runOnce(boolean last) {
    try {
      HeadRow head = database.read(tx -> AuditMapper.of(tx).head());
      // Once more when it stops: the last events of a server should not go without.
      if (head.seq() > writtenSeq && (last || isDue(head))) {
        watchdog.run(() -> write(head));
        failing = false;
      }
    } catch (IOException unwritable) {
      failing = true;
      // The JDK's message is often the file alone.
      folderFails.log("could not write a checkpoint of the audit log, trying again: {}. "
          + "Check that {} has free space and is writable by the user {}", unwritable, folder, System.getProperty("user.name"));
      writtenNanos = System.nanoTime();
    } catch (ApiException | PersistenceException | IllegalStateException failed) {
      databaseFails.log(failed);
    }
  }

  private boolean isDue(HeadRow head) {
    return head.seq() - writtenSeq >= EVENTS_MAX
        || System.nanoTime() - writtenNanos >= TimeUnit.MILLISECONDS.toNanos(AGE_MS_MAX);
  }

  /** Whole or not at all: who copies the folder never gets half a note, though replicas share it or the power fails. */
  private void write(HeadRow head) throws IOException {
    Path file = folder.resolve(name(head.seq()));
    Path draft = folder.resolve(file.getFileName() + "." + UUID.randomUUID() + ".tmp");
    if (Files.exists(file) && saysOtherwise(file, head)) {
      LOG.error("the audit log does not match the checkpoint {}, which is kept. Check --db, "
          + "then run `agwp-server audit verify --since` with that checkpoint", file);
    } else {
      try {
        Files.writeString(draft, key.sign(head.checkpoint()), StandardOpenOption.CREATE_NEW, StandardOpenOption.DSYNC);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      } finally {
        Files.deleteIfExists(draft);
      }
    }
    writtenSeq = head.seq();
    writtenNanos = System.nanoTime();
  }

  /** It may be the one proof that the log was written anew, or be of the right database while this server has the wrong one. */
  private static boolean saysOtherwise(Path file, HeadRow head) throws IOException {
    try {
      return !Checkpoint.parse(TextFiles.read(file)).text().equals(head.checkpoint().text());
    } catch (IllegalArgumentException noCheckpoint) {
      return false;
    }
  }
}

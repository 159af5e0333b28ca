package dev.agwp.app.admin;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.cli.input.TextFile;
import dev.agwp.cli.output.ProgressLine;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.audit.VerifyLog;
import dev.agwp.server.audit.VerifyLog.Verdict;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code agwp-server audit verify}. */
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Checks the whole audit log for tampering. Servers can keep running.",
    footer = {
        "",
        "Detects an edit (an event does not match its hash), a deletion (an event is missing), a fork (the chain is valid but does not match the "
            + "checkpoint) and a truncation (the log ends too early).",
        "Exit status: 0 intact, 1 tampered, 2 usage error, or something could not be verified: a checkpoint that covers only deleted events, an "
            + "archive file that does not match, or an unreadable table."})
final class AuditVerify implements Callable<Integer> {
  private static final int INTACT = 0;
  private static final int TAMPERED = 1;
  private static final int UNREADABLE = 2;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--since", paramLabel = "CHECKPOINT-FILE", arity = "1..*",
      description = "Checkpoints stored outside the database. The log must still contain every event they cover. Without a checkpoint, a log that "
          + "was truncated or rewritten together with its head passes.")
  private List<Path> since = List.of();

  @Option(names = "--key", paramLabel = "PUBLIC.pem",
      description = "Require every checkpoint to be signed with this Ed25519 key. Repeat the option for rotated keys (default: trust checkpoints "
          + "without checking signatures).")
  private List<Path> keys = List.of();

  @Option(names = "--archive", paramLabel = "DIRECTORY",
      description = "Start with the events that serve --archive wrote to this directory. Repeat the option for each server with its own archive "
          + "(default: start at the checkpoint that replaces deleted events).")
  private Path[] archives;

  @Option(names = "--strict", description = "Has no effect, because verification is always strict.")
  @SuppressWarnings("unused")
  private boolean strict;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    if (!keys.isEmpty() && since.isEmpty()) {
      throw new ParameterException(command.commandLine(), "--key verifies the signature of a checkpoint: specify one with --since");
    }
    List<CheckpointKey> signers = keys.stream().map(key -> TextFile.read(command, "--key", key, CheckpointKey::ofPublic)).toList();
    List<Checkpoint> checkpoints = checkpoints(signers);
    try (Database database = db.openToRead(); ProgressLine progress = ProgressLine.on(command.commandLine().getErr(), "events")) {
      VerifyLog log = new VerifyLog(database, checkpoints, progress::at, signers, archives == null ? null : Archive.toRead(archives));
      Verdict verdict = log.run();
      progress.close();
      int status = tell(verdict, checkpoints, log.cutOff());
      return status == INTACT && tellUnchecked(log, checkpoints) ? UNREADABLE : status;
    } catch (CannotOpenDatabase | ApiException | PersistenceException unreadable) {
      command.commandLine().getErr().println("Could not read the audit log: " + CannotOpenDatabase.why(unreadable));
      return UNREADABLE;
    } catch (IOException | UncheckedIOException unreadable) {
      command.commandLine().getErr().println("Could not read " + archivesAsGiven() + ": " + why(unreadable));
      return UNREADABLE;
    }
  }

  private String archivesAsGiven() {
    return Stream.of(archives).map(folder -> "--archive " + folder).collect(Collectors.joining(" "));
  }

  /** The exception of the JDK names the file alone. */
  private static String why(Exception unreadable) {
    Throwable cause = unreadable instanceof UncheckedIOException ? unreadable.getCause() : unreadable;
    if (cause instanceof AccessDeniedException) {
      return cause.getMessage() + " is not readable; only the server's user can read archive files";
    }
    return cause.getMessage()
        + (cause instanceof NoSuchFileException ? " does not exist" : cause instanceof NotDirectoryException ? " is not a directory" : "");
  }

  private List<Checkpoint> checkpoints(List<CheckpointKey> signers) {
    List<Checkpoint> checkpoints = new ArrayList<>();
    for (Path file : since) {
      checkpoints.add(TextFile.read(command, "--since", file, note -> {
        if (!signers.isEmpty() && signers.stream().noneMatch(signer -> signer.hasSigned(note))) {
          throw new IllegalArgumentException("the checkpoint is not signed with a key specified by --key");
        }
        return Checkpoint.parse(note);
      }));
    }
    return checkpoints;
  }

  private int tell(Verdict verdict, List<Checkpoint> checkpoints, long cutOff) {
    if (verdict.tampering() != null) {
      // It quotes what the forger wrote.
      command.commandLine().getOut().println(verdict.tampering().word() + ": " + DisplayText.printable(verdict.message()));
      return TAMPERED;
    }
    long against = checkpoints.stream().filter(checkpoint -> checkpoint.size() >= cutOff).count();
    if (against == 0 && !checkpoints.isEmpty()) {
      command.commandLine().getErr().println("Could not verify: events 1 to " + cutOff + " were deleted, and no --since checkpoint covers a later "
          + "event. Add --archive or a later checkpoint");
      return UNREADABLE;
    }
    command.commandLine().getOut().println("intact: " + (verdict.events() - cutOff) + " events, "
        + (against == 0 ? "verified without a checkpoint" : "verified against " + against + (against == 1 ? " checkpoint" : " checkpoints"))
        + (cutOff == 0 ? "" : "; events 1 to " + cutOff + " were deleted and replaced by "
            + (keys.isEmpty() ? "a checkpoint (use --since and --key to verify its signature)" : "a checkpoint signed with the specified key")));
    return INTACT;
  }

  /** Whether there is something. */
  private boolean tellUnchecked(VerifyLog log, List<Checkpoint> checkpoints) {
    List<String> unchecked = new ArrayList<>();
    IntStream.range(0, since.size()).filter(i -> checkpoints.get(i).size() < log.cutOff()).mapToObj(since::get).forEach(
        file -> unchecked.add(file + " covers only deleted events; if it is newer than --retain-audit, they were deleted too early. "
            + "Add --archive, or omit an older checkpoint"));
    log.filesAside().forEach(file -> unchecked.add(file + " has events that differ from this log; it is either left over from a restore or forged"));
    if (log.isCutUnread()) {
      unchecked.add("the start of the log as servers see it; grant select on audit_cut");
    }
    unchecked.forEach(line -> command.commandLine().getErr().println("Not verified: " + DisplayText.printable(line)));
    return !unchecked.isEmpty();
  }
}

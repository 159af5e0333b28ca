package dev.agwp.server.cli.upkeep;

import dev.agwp.server.archive.Archive;
import dev.agwp.server.audit.VerifyLog;
import dev.agwp.server.audit.VerifyLog.Verdict;
import dev.agwp.server.cli.DatabaseOption;
import dev.agwp.server.cli.ProgressLine;
import dev.agwp.server.cli.Table;
import dev.agwp.server.cli.TextFile;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.CheckpointKey;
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
    description = "Reads the whole audit log and tells whether it is as it was sealed; servers may write meanwhile.",
    footer = {
        "",
        "Tells apart: edit, an event does not give its hash; deletion, one is missing; fork, the chain is whole but not that of the "
            + "checkpoint; truncation, the log ends too early.",
        "Exit status: 0 intact, 1 tampered, 2 wrong usage, or something cannot be read."})
final class AuditVerify implements Callable<Integer> {
  private static final int INTACT = 0;
  private static final int TAMPERED = 1;
  private static final int UNREADABLE = 2;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--since", paramLabel = "CHECKPOINT-FILE", arity = "1..*",
      description = "A checkpoint that was kept elsewhere; more can be given. The log must still hold all that it covers. Without one, "
          + "a log that was cut or written anew together with its head passes.")
  private List<Path> since = List.of();

  @Option(names = "--key", paramLabel = "PUBLIC.pem",
      description = "Every checkpoint must be signed with this Ed25519 key; give it again for one that it has replaced. Without it, signatures "
          + "are not looked at: then the checkpoint is trusted because of where it was kept.")
  private List<Path> keys = List.of();

  @Option(names = "--archive", paramLabel = "FOLDER",
      description = "Begins with the events in this folder, to which servers with --archive write what they take from the log; give it again "
          + "for each server that has its own. Without it the log begins behind that, with the checkpoint that stands for it.")
  private Path[] archives;

  @Option(names = "--strict",
      description = "Ends with 2 where an intact log says nothing of a checkpoint that was given, since it lies before the cut, or of a file of the "
          + "archive, and where it may not read the table audit_cut. Without it these are only named.")
  private boolean strict;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    if (!keys.isEmpty() && since.isEmpty()) {
      throw new ParameterException(command.commandLine(), "--key says who signed a checkpoint: give one with --since");
    }
    List<CheckpointKey> signers = keys.stream().map(key -> TextFile.read(command, "--key", key, CheckpointKey::ofPublic)).toList();
    List<Checkpoint> checkpoints = checkpoints(signers);
    try (Database database = db.openToRead(); ProgressLine progress = ProgressLine.on(command.commandLine().getErr(), "events")) {
      VerifyLog log = new VerifyLog(database, checkpoints, progress::at, signers, archives == null ? null : Archive.toRead(archives));
      Verdict verdict = log.run();
      progress.close();
      int status = tell(verdict, checkpoints, log.cutOff());
      return status == INTACT && tellUnchecked(log, checkpoints) && strict ? UNREADABLE : status;
    } catch (CannotOpenDatabase | ApiException | PersistenceException unreadable) {
      command.commandLine().getErr().println("Could not read the audit log: " + DatabaseOption.why(unreadable));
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
      return cause.getMessage() + " may not be read; the files of an archive are for its server's user alone";
    }
    return cause.getMessage()
        + (cause instanceof NoSuchFileException ? " is not there" : cause instanceof NotDirectoryException ? " is no folder" : "");
  }

  private List<Checkpoint> checkpoints(List<CheckpointKey> signers) {
    List<Checkpoint> checkpoints = new ArrayList<>();
    for (Path file : since) {
      checkpoints.add(TextFile.read(command, "--since", file, note -> {
        if (!signers.isEmpty() && signers.stream().noneMatch(signer -> signer.hasSigned(note))) {
          throw new IllegalArgumentException("it is not signed with the key of --key");
        }
        return Checkpoint.parse(note);
      }));
    }
    return checkpoints;
  }

  private int tell(Verdict verdict, List<Checkpoint> checkpoints, long cutOff) {
    if (verdict.tampering() != null) {
      // It quotes what the forger wrote.
      command.commandLine().getOut().println(verdict.tampering().word() + ": " + Table.printable(verdict.message()));
      return TAMPERED;
    }
    long against = checkpoints.stream().filter(checkpoint -> checkpoint.size() >= cutOff).count();
    if (against == 0 && !checkpoints.isEmpty()) {
      command.commandLine().getErr().println("Could not tell: events 1 to " + cutOff + " were cut off, and what was given with --since covers none "
          + "after them. Give --archive too, or a later checkpoint");
      return UNREADABLE;
    }
    command.commandLine().getOut().println("intact: " + (verdict.events() - cutOff) + " events, "
        + (against == 0 ? "against its head alone" : "against " + against + (against == 1 ? " checkpoint" : " checkpoints"))
        + (cutOff == 0 ? "" : "; for events 1 to " + cutOff + ", which were cut off, stands "
            + (keys.isEmpty() ? "a checkpoint, of which --since and --key tell whose it is" : "a checkpoint that is signed with the key")));
    return INTACT;
  }

  /** Whether there is something. */
  private boolean tellUnchecked(VerifyLog log, List<Checkpoint> checkpoints) {
    List<String> unchecked = new ArrayList<>();
    IntStream.range(0, since.size()).filter(i -> checkpoints.get(i).size() < log.cutOff()).mapToObj(since::get).forEach(
        file -> unchecked.add(file + " covers only events that were cut off; if it is younger than --retain-audit, they were cut too soon"));
    log.filesAside().forEach(file -> unchecked.add(file + " has other events than this log; unless a restore has left it, it is forged"));
    if (log.isCutUnread()) {
      unchecked.add("where servers take the log to begin; grant select on audit_cut");
    }
    unchecked.forEach(line -> command.commandLine().getErr().println("Not vouched for: " + Table.printable(line)));
    return !unchecked.isEmpty();
  }
}

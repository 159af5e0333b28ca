package dev.agwp.app.admin;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.cli.input.TextFile;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.CheckpointKey;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.apache.ibatis.exceptions.PersistenceException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code agwp-server audit checkpoint}. */
@Command(
    name = "checkpoint",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Prints a checkpoint of the current audit log. Store it where the database owner cannot modify it.",
    footer = {"", "Exit status: 0 success, 1 unreadable database, 2 usage error."})
final class AuditCheckpoint implements Callable<Integer> {
  private static final int PRINTED = 0;
  private static final int UNREADABLE = 1;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--audit-key", paramLabel = "PRIVATE.pem",
      description = "Sign the checkpoint with this Ed25519 key (PKCS#8, from openssl genpkey -algorithm ed25519). Default: unsigned.")
  private Path key;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    CheckpointKey signer = key == null ? null : TextFile.read(command, "--audit-key", key, CheckpointKey::ofPrivate);
    try (Database database = db.openToRead()) {
      Checkpoint checkpoint = database.read(tx -> AuditMapper.of(tx).head()).checkpoint();
      command.commandLine().getOut().print(signer == null ? checkpoint.text() : signer.sign(checkpoint));
      return PRINTED;
    } catch (CannotOpenDatabase | ApiException | PersistenceException | IllegalStateException unreadable) {
      command.commandLine().getErr().println("Could not read the audit log: " + CannotOpenDatabase.why(unreadable));
      return UNREADABLE;
    }
  }
}

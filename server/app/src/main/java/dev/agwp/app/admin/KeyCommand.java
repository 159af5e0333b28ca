package dev.agwp.app.admin;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.cli.input.TextFile;
import dev.agwp.server.attestation.KeyRow;
import dev.agwp.server.attestation.RegisteredKeys;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ibatis.exceptions.PersistenceException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agwp-server key}: whose signatures of attestations count (ADR-0019). */
@Command(
    name = "key",
    mixinStandardHelpOptions = true,
    description = "Manages the public keys that verify attestations. Each key belongs to a principal.",
    footer = {"", "Exit status: 0 success, 1 failure, 2 usage error."})
public final class KeyCommand implements Runnable {
  private static final int DONE = 0;
  private static final int NOT_DONE = 1;

  @Spec
  private CommandSpec command;

  @Override
  public void run() {
    throw new ParameterException(command.commandLine(), "Specify a command: agwp-server key add, key list, key show or key revoke");
  }

  @Command(name = "add", mixinStandardHelpOptions = true, sortOptions = false,
      description = "Registers a public key for a principal and prints the key ID. Every server accepts its signatures one second later.",
      footer = {"", "To create a key pair: openssl genpkey -algorithm ed25519 -out key.pem && openssl pkey -in key.pem -pubout -out key.pub"})
  int add(
      @Mixin DatabaseOption db,
      @Option(names = "--principal", required = true, paramLabel = "NAME",
          description = "Owner of the key: the principal of the worker's credential, or 'local' if the server requires no "
              + "credentials.") String principal,
      @Option(names = "--public-key", required = true, paramLabel = "FILE",
          description = "Ed25519 or ECDSA P-256 public key as a PEM file (BEGIN PUBLIC KEY).") Path file) {
    VerificationKey key = TextFile.read(command, "--public-key", file, pem -> VerificationKey.ofPem(pem).requireSound());
    return on(db::openOrCreate, keys -> {
      keys.add(principal, key);
      say(key.id());
    });
  }

  @Command(name = "list", mixinStandardHelpOptions = true, sortOptions = false,
      description = "Lists keys with their ID, type, principal, registration time and revocation time.")
  int list(@Mixin DatabaseOption db) {
    return on(db::open, keys -> {
      for (KeyRow key : keys.list()) {
        say(key.keyId() + "  " + VerificationKey.ofDer(key.publicKey()).kind() + "  " + key.principal()
            + "  since " + Instant.ofEpochMilli(key.createdAt())
            + (key.revokedAt() == null ? "" : "  revoked " + Instant.ofEpochMilli(key.revokedAt())));
      }
    });
  }

  @Command(name = "show", mixinStandardHelpOptions = true, sortOptions = false,
      description = "Prints a public key as PEM, even if it is revoked. Use it with attestation verify --key or other tools. The key is only as "
          + "trustworthy as the database.")
  int show(@Mixin DatabaseOption db, @Parameters(paramLabel = "ID", description = "Key ID, as printed by key add and key list.") String id) {
    return on(db::open, keys -> command.commandLine().getOut().print(keys.get(id).pem()));
  }

  @Command(name = "revoke", mixinStandardHelpOptions = true, sortOptions = false,
      description = "Revokes a key immediately and permanently on every server. Jobs that are already completed are not affected.")
  int revoke(@Mixin DatabaseOption db, @Parameters(paramLabel = "ID", description = "Key ID, as printed by key add and key list.") String id) {
    return on(db::open, keys -> {
      keys.revoke(id);
      say("Key " + id + " is revoked. New attestations signed with it are rejected.");
    });
  }

  private int on(Supplier<Database> opener, Consumer<RegisteredKeys> work) {
    try (Database database = opener.get()) {
      work.accept(new RegisteredKeys(database));
      return DONE;
    } catch (CannotOpenDatabase | ApiException | PersistenceException | IllegalArgumentException refused) {
      command.commandLine().getErr().println("Failed: " + CannotOpenDatabase.why(refused));
      return NOT_DONE;
    }
  }

  private void say(String line) {
    command.commandLine().getOut().println(line);
  }
}

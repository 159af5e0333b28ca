package dev.agwp.app.serve;

import dev.agwp.attestation.SigningKey;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.cli.gate.local.LocalState;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.AgwpServer;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.access.Tokens;
import dev.agwp.server.attestation.RegisteredKeys;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.webhook.Destinations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The server of {@code agwp gate --local}. It prints its URL, and ignores all configuration. */
@Command(name = LocalState.COMMAND, hidden = true, description = "Serves the state directory of agwp gate --local on a free port.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class ServeLocalCommand implements Callable<Integer> {
  private static final String PRINCIPAL = "local";
  private static final Duration KEEP_JOBS = Duration.ofDays(7);

  @Parameters(paramLabel = "DIRECTORY", description = "A directory that only its owner can enter.")
  private Path directory;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws InterruptedException, GeneralSecurityException {
    ServeCommand.useOneLog();
    String url = "jdbc:sqlite:" + directory.resolve(LocalState.DATABASE);
    try {
      if (Stream.of(LocalState.DATABASE, LocalState.KEY, LocalState.TOKEN).anyMatch(name -> !Files.exists(directory.resolve(name)))) {
        createCredentials(url);
      }
      AgwpServer server = AgwpServer.start(new ServerOptions("127.0.0.1", 0, url, true, AccessOptions.DEFAULTS,
          Limits.of(Limits.CONNECTIONS_MAX_DEFAULT, Limits.CONNECTIONS_MAX_DEFAULT), CallLimits.DEFAULT, null, AuditOptions.NONE,
          new Retention(KEEP_JOBS, KEEP_JOBS, KEEP_JOBS, null, null, null, null, null), Destinations.NONE, false, null, AllowedOrigins.NONE));
      ProcessEnd.stopsBy(server::close);
      command.commandLine().getOut().println(server.uri());
    } catch (CannotOpenDatabase | IOException failed) {
      command.commandLine().getErr().println(failed.getMessage() + ". To start again without the earlier results, delete " + directory + ".");
      return CommandLine.ExitCode.SOFTWARE;
    }
    Thread.currentThread().join();
    return CommandLine.ExitCode.OK;
  }

  /** The token is written last, so that an interrupted run is repeated. */
  private void createCredentials(String url) throws IOException, GeneralSecurityException {
    Files.deleteIfExists(directory.resolve(LocalState.TOKEN));
    Path key = directory.resolve(LocalState.KEY);
    if (!Files.exists(key)) {
      byte[] der = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
      Files.writeString(key, "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(der) + "\n-----END PRIVATE KEY-----\n");
    }
    VerificationKey publicKey = SigningKey.ofPem(Files.readString(key)).publicHalf();
    Files.writeString(directory.resolve(LocalState.PUBLIC_KEY), publicKey.pem());
    try (Database database = AgwpDatabase.open(url)) {
      new RegisteredKeys(database).add(PRINCIPAL, publicKey);
      Files.writeString(directory.resolve(LocalState.TOKEN),
          new Tokens(database).create(PRINCIPAL, List.of(Scope.values()), NamePatterns.ALL, null) + "\n");
    }
  }
}

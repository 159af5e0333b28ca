package dev.agwp.app.serve;

import dev.agwp.attestation.SigningKey;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.cli.gate.local.LocalServer;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.AgwpServer;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.access.Tokens;
import dev.agwp.server.attestation.RegisteredKeys;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The server of {@code agwp gate --local}. It ignores all configuration, and sends the log of the whole process to a file. */
public final class EmbeddedServer implements LocalServer {
  private static final String PRINCIPAL = "local";
  private static final Duration KEEP_JOBS = Duration.ofDays(7);
  /** The gate waits for events, which are visible only once they are sealed. */
  private static final long SEAL_INTERVAL_MS = 40;

  private Optional<AgwpServer> server = Optional.empty();

  @Override
  public URI start(Path directory) throws IOException {
    ServeCommand.useOneLog();
    TelemetryOptions.standardError().setOutputStream(new FileOutputStream(directory.resolve("server.log").toFile()));
    String url = "jdbc:sqlite:" + directory.resolve(DATABASE);
    try {
      if (Stream.of(DATABASE, KEY, TOKEN).anyMatch(name -> !Files.exists(directory.resolve(name)))) {
        createCredentials(directory, url);
      }
      Retention retention = new Retention(KEEP_JOBS, KEEP_JOBS, KEEP_JOBS, null, null, null, null, null);
      server = Optional.of(AgwpServer.start(ServerOptions.forCommand(url, true, retention)));
      server.get().sealEvery(SEAL_INTERVAL_MS);
      return server.get().uri();
    } catch (CannotOpenDatabase | IOException | GeneralSecurityException failed) {
      throw new IOException(failed.getMessage() + ". To start again without the earlier results, delete " + directory + ".", failed);
    }
  }

  @Override
  public void close() {
    server.ifPresent(AgwpServer::close);
  }

  /** The token is written last, so that an interrupted run is repeated. */
  private static void createCredentials(Path directory, String url) throws IOException, GeneralSecurityException {
    Files.deleteIfExists(directory.resolve(TOKEN));
    Path key = directory.resolve(KEY);
    if (!Files.exists(key)) {
      byte[] der = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
      Files.writeString(key, "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(der) + "\n-----END PRIVATE KEY-----\n");
    }
    VerificationKey publicKey = SigningKey.ofPem(Files.readString(key)).publicHalf();
    Files.writeString(directory.resolve("worker.pub"), publicKey.pem());
    try (Database database = AgwpDatabase.open(url)) {
      new RegisteredKeys(database).add(PRINCIPAL, publicKey);
      Files.writeString(directory.resolve(TOKEN),
          new Tokens(database).create(PRINCIPAL, List.of(Scope.values()), NamePatterns.ALL, null) + "\n");
    }
  }
}

package dev.agwp.server.access;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.ParseException;

/** An issuer's JWK set in a file of this machine. */
final class KeysInFile implements JWKSetSource<SecurityContext> {
  private final Path file;
  /** Null once they were asked for. */
  private volatile JWKSet atStart;

  private KeysInFile(Path file) {
    this.file = file;
  }

  /** @throws BadAccessOptions when there is no such file, or it is no JWK set */
  static KeysInFile readable(String name) {
    try {
      KeysInFile keys = new KeysInFile(Path.of(name));
      keys.atStart = keys.read();
      return keys;
    } catch (InvalidPathException | IOException | ParseException unreadable) {
      throw new BadAccessOptions("--jwt-jwks " + name + " is neither a JWK set file nor an https URL: " + unreadable.getMessage());
    }
  }

  private JWKSet read() throws IOException, ParseException {
    return IssuerKeys.parsed(TextFiles.read(file));
  }

  @Override
  public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator evaluator, long currentTime, SecurityContext context) throws KeySourceException {
    JWKSet known = atStart;
    atStart = null;
    try {
      return known == null ? read() : known;
    } catch (IOException | ParseException unreadable) {
      throw IssuerKeys.unreadable(file, unreadable);
    }
  }

  @Override
  public void close() {}
}

package dev.agwp.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.spi.ILoggingEvent;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import dev.agwp.server.testing.LogLines;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys of an issuer that RFC 7518 forbids, and that released servers take. */
@CiTier
final class ShortKeysTest {
  private static final JWSHeader ANY = new JWSHeader(JWSAlgorithm.RS256);

  @TempDir
  private Path folder;

  @Test
  void a_short_rsa_key_is_taken_as_ever_and_warned_of_once() throws IOException, JOSEException, ParseException {
    List<JWK> all = new ArrayList<>(JWKSet.parse(new TestIssuer().jwks()).getKeys());
    all.add(new RSAKeyGenerator(1_024, true).keyID("old").generate());
    Path file = Files.writeString(folder.resolve("jwks.json"), new JWKSet(all).toString());
    try (LogLines log = LogLines.of(IssuerKeys.class)) {
      IssuerKeys keys = IssuerKeys.of(file.toString());
      await().until(() -> keys.of(ANY).size() == 2);
      assertThat(log.lines()).map(ILoggingEvent::getFormattedMessage).anyMatch(line -> line.contains("the kid old"));

      all.add(new RSAKeyGenerator(2_048).keyID("new").generate());
      Files.writeString(file, new JWKSet(all).toString());
      await().ignoreExceptions().until(() -> keys.of(ANY).size() == 3);

      assertThat(log.lines()).map(ILoggingEvent::getFormattedMessage).filteredOn(line -> line.contains(" bits"))
          .singleElement().asString().contains("the kid old has only 1024 bits");
    }
  }
}

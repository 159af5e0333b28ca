package dev.agwp.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.spi.ILoggingEvent;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys of an issuer that RFC 7518 forbids. */
@CiTier
final class ShortKeysTest {
  private static final JWSHeader ANY = new JWSHeader(JWSAlgorithm.RS256);

  @TempDir
  private Path folder;

  @ParameterizedTest
  @CsvSource({"1024, 401", "2047, 401", "2048, 200"})
  void token_needs_an_rsa_key_of_2048_bits(int bits, int status) throws IOException, JOSEException, ParseException {
    RSAKey key = new RSAKeyGenerator(bits, true).generate();
    Path file = Files.writeString(folder.resolve("jwks.json"), new JWKSet(key).toString());
    SignedJWT token = new SignedJWT(ANY, JWTClaimsSet.parse(TestIssuer.claims(Map.of())));
    token.sign(new RSASSASigner(key, Set.of(AllowWeakRSAKey.getInstance())));

    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(new AccessOptions(false, false, List.of(TestIssuer.trusted(file.toString())), 0, 0, Set.of()));

      assertThat(api.as(token.serialize()).get("/v1/queues").status()).isEqualTo(status);
    }
  }

  @Test
  void short_rsa_key_is_logged_once() throws IOException, JOSEException, ParseException {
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

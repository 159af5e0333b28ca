package dev.agwp.server.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.RsaKeys;
import dev.agwp.server.problem.Quoted;
import java.text.ParseException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the JWTs of one issuer: the signature by its configured keys, then the claims. The clock here is this machine's, since the times
 * in a JWT are of its issuer's clock and not of the database's.
 */
final class JwtCheck {
  /** Signatures of key pairs only: a shared secret could be the public key, which everybody has. */
  private static final List<JWSAlgorithm> ALGORITHMS = List.of(JWSAlgorithm.RS256, JWSAlgorithm.PS256, JWSAlgorithm.ES256, JWSAlgorithm.EdDSA);
  private static final int CLOCK_SKEW_SECONDS_MAX = 60;
  private static final String SCOPE_PREFIX = "agwp:";
  private static final int PATTERNS_MAX = 32;

  private final JwtIssuer issuer;
  private final IssuerKeys keys;
  private final Claims claims;

  JwtCheck(JwtIssuer issuer) {
    this.issuer = issuer;
    keys = issuer.jwks() == null ? IssuerKeys.discovered(issuer.issuer()) : IssuerKeys.of(issuer.jwks());
    claims = new Claims(issuer);
  }

  String issuer() {
    return issuer.issuer();
  }

  /**
   * Who holds the token.
   *
   * @throws NotBelieved when it proves nothing
   * @throws KeySourceException when the issuer's keys cannot be read
   */
  Caller caller(SignedJWT jwt) throws NotBelieved, KeySourceException {
    checkHeader(jwt.getHeader());
    checkSignature(jwt);
    try {
      JWTClaimsSet said = jwt.getJWTClaimsSet();
      claims.verify(said, null);
      issuer.requiredClaims().check(said.getClaims());
      return new Caller(principal(said), scopes(said), queues(said));
    } catch (ParseException | BadJWTException refused) {
      // The library's messages can contain text from the token.
      throw new NotBelieved("invalid claims: " + Quoted.text(refused.getMessage()));
    }
  }

  private static void checkHeader(JWSHeader header) throws NotBelieved {
    if (!ALGORITHMS.contains(header.getAlgorithm())) {
      throw new NotBelieved("the algorithm " + Quoted.text(header.getAlgorithm().getName()) + " is not one of " + ALGORITHMS);
    }
    if (header.getJWK() != null || header.getJWKURL() != null || header.getX509CertURL() != null || header.getX509CertChain() != null) {
      throw new NotBelieved("the header has jku, jwk, x5u or x5c");
    }
    if (header.getCriticalParams() != null) {
      throw new NotBelieved("the header has critical parameters");
    }
  }

  private void checkSignature(SignedJWT jwt) throws NotBelieved, KeySourceException {
    for (JWK key : keys.of(jwt.getHeader())) {
      if (isSignedBy(key, jwt)) {
        if (IssuerKeys.isTooShort(key)) {
          throw new NotBelieved("the issuer's RSA key has fewer than " + RsaKeys.MIN_BITS + " bits");
        }
        return;
      }
    }
    String kid = jwt.getHeader().getKeyID();
    throw new NotBelieved("no key of the issuer verifies the signature" + (kid == null ? "" : " with kid " + Quoted.text(kid)));
  }

  private static boolean isSignedBy(JWK key, SignedJWT jwt) {
    try {
      JWSAlgorithm algorithm = jwt.getHeader().getAlgorithm();
      if (JWSAlgorithm.Family.RSA.contains(algorithm)) {
        return jwt.verify(new RSASSAVerifier(key.toRSAKey()));
      }
      return algorithm.equals(JWSAlgorithm.ES256)
          ? jwt.verify(new ECDSAVerifier(key.toECKey()))
          : Ed25519.isSigned(key.toOctetKeyPair(), jwt.getSigningInput(), jwt.getSignature().decode());
    } catch (JOSEException unfit) {
      // Of another curve, for example.
      return false;
    }
  }

  private String principal(JWTClaimsSet said) throws ParseException, NotBelieved {
    String subject = Objects.requireNonNullElse(said.getStringClaim(issuer.principalClaim()), "");
    String principal = JwtPrincipal.of(subject).orElseThrow(
        () -> new NotBelieved("the claim " + issuer.principalClaim() + " is empty, contains a control character or is not valid Unicode"));
    if (!issuer.principals().allow(subject)) {
      throw new NotBelieved("the claim " + issuer.principalClaim() + " is " + Quoted.text(subject) + ", but --jwt-principals allows only "
          + issuer.principals());
    }
    return principal;
  }

  private Set<Scope> scopes(JWTClaimsSet said) throws NotBelieved {
    Set<Scope> scopes = EnumSet.noneOf(Scope.class);
    scopes.addAll(issuer.scopes());
    // Words of others, such as openid, give nothing.
    words(said, issuer.scopeClaim()).stream()
        .map(word -> Scope.of(word.startsWith(SCOPE_PREFIX) ? word.substring(SCOPE_PREFIX.length()) : word))
        .flatMap(Optional::stream)
        .forEach(scopes::add);
    return scopes;
  }

  private NamePatterns queues(JWTClaimsSet said) throws NotBelieved {
    if (issuer.queuesClaim() == null) {
      return NamePatterns.ALL;
    }
    List<String> patterns = words(said, issuer.queuesClaim());
    if (patterns.isEmpty() || patterns.size() > PATTERNS_MAX || !patterns.stream().allMatch(Names::isQueuePattern)) {
      throw new NotBelieved("the claim " + issuer.queuesClaim() + " must have 1 to " + PATTERNS_MAX + " valid queue patterns");
    }
    return new NamePatterns(patterns);
  }

  /** A list, or one text with a space between the words. */
  private static List<String> words(JWTClaimsSet said, String claim) throws NotBelieved {
    Object value = ClaimPath.find(said.getClaims(), claim);
    if (value instanceof String text) {
      return Arrays.stream(text.split(" ")).filter(word -> !word.isEmpty()).toList();
    }
    if (value instanceof List<?> words && words.stream().allMatch(String.class::isInstance)) {
      return words.stream().map(String.class::cast).toList();
    }
    if (value == null) {
      return List.of();
    }
    throw new NotBelieved("the claim " + claim + " must be a string or an array of strings");
  }

  /** Adds to the library's checks that a token must not be good for too long: one that was lost could not be taken back. */
  private static final class Claims extends DefaultJWTClaimsVerifier<SecurityContext> {
    private final long lifetimeMsMax;

    private Claims(JwtIssuer issuer) {
      super(issuer.audience(), new JWTClaimsSet.Builder().issuer(issuer.issuer()).build(), Set.of("exp", issuer.principalClaim()));
      setMaxClockSkew(CLOCK_SKEW_SECONDS_MAX);
      lifetimeMsMax = issuer.lifetimeMax().plusSeconds(CLOCK_SKEW_SECONDS_MAX).toMillis();
    }

    @Override
    public void verify(JWTClaimsSet said, SecurityContext context) throws BadJWTException {
      super.verify(said, context);
      // To the library a claim that is null is there.
      if (said.getExpirationTime() == null) {
        throw new BadJWTException("exp is null");
      }
      if (said.getExpirationTime().getTime() - currentTime().getTime() > lifetimeMsMax) {
        throw new BadJWTException("exp is later than --jwt-lifetime-max allows");
      }
    }
  }
}

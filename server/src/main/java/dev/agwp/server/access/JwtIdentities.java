package dev.agwp.server.access;

import static dev.agwp.server.problem.ErrorCode.UNAVAILABLE;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.problem.ApiException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whose the JWTs are that trusted issuers made. One that was checked is believed for two seconds (ADR-0017). */
final class JwtIdentities {
  static final ApiException NO_KEYS = new ApiException(UNAVAILABLE, "the keys of the token's issuer cannot be read; try again");

  private static final Logger LOG = LoggerFactory.getLogger(JwtIdentities.class);
  private static final Duration BELIEVED_FOR = Duration.ofSeconds(2);
  private static final int TOKENS_KEPT_MAX = 10_000;

  private final Map<String, JwtCheck> checks;
  private final RejectionLog rejections;
  /** By the hash of the token: what is kept is small, and no secret. */
  private final Cache<String, Caller> known =
      Caffeine.newBuilder().maximumSize(TOKENS_KEPT_MAX).expireAfterWrite(BELIEVED_FOR).build();

  JwtIdentities(List<JwtIssuer> issuers) {
    checks = issuers.stream().map(JwtCheck::new).collect(Collectors.toMap(JwtCheck::issuer, Function.identity()));
    rejections = new RejectionLog(checks.keySet());
  }

  /** @throws ApiException {@code unauthenticated}, and the log says why; {@code unavailable} when the issuer's keys cannot be read */
  Caller caller(String token) {
    if (checks.isEmpty()) {
      throw Authentication.notValid();
    }
    String hash = Sha256.hex(token.getBytes(StandardCharsets.UTF_8));
    Caller before = known.getIfPresent(hash);
    if (before != null) {
      return before;
    }
    // Outside of the cache, which would let others wait while an issuer's keys are fetched.
    Caller caller = checked(token);
    known.put(hash, caller);
    return caller;
  }

  private Caller checked(String token) {
    JWTClaimsSet claims = null;
    try {
      if (token.endsWith("=")) {
        throw new NotBelieved("the token has Base64 padding");
      }
      SignedJWT jwt = parsed(token);
      claims = jwt.getJWTClaimsSet();
      // Not believed yet: it only tells whose keys are to be asked.
      String issuer = claims.getIssuer();
      JwtCheck check = issuer == null ? null : checks.get(issuer);
      if (check == null) {
        throw new NotBelieved("iss matches no --jwt-issuer");
      }
      return check.caller(jwt);
    } catch (ParseException malformed) {
      // Not the library's words, which may repeat a part of it.
      throw refused("the token is not a well-formed signed JWT", null);
    } catch (NotBelieved disproved) {
      throw refused(disproved.getMessage(), claims);
    } catch (KeySourceException unreadable) {
      LOG.debug("a JWT could not be checked: {}", unreadable.getMessage());
      throw NO_KEYS;
    }
  }

  /** With its claims read. The library stumbles over null, and over parts that a header lacks, where it should refuse them. */
  private static SignedJWT parsed(String token) throws ParseException {
    try {
      SignedJWT jwt = SignedJWT.parse(token);
      jwt.getJWTClaimsSet();
      return jwt;
    } catch (NullPointerException | IllegalArgumentException | ClassCastException malformed) {
      throw new ParseException("a field is missing or has the wrong type", 0);
    }
  }

  /** Why is the operator's to know; whoever forges tokens learns nothing. */
  private ApiException refused(String why, JWTClaimsSet claims) {
    rejections.log(why, claims);
    return Authentication.notValid();
  }
}

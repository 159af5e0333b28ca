package dev.agwp.server.access;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSetUnavailableException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.SecurityContext;
import java.text.ParseException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of one issuer, read again now and then. A {@code kid} that is not among them lets them be read at once, but not more
 * often than the limit says, so that tokens with made-up ones cannot make this server hammer the issuer's.
 */
final class IssuerKeys {
  private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);
  private static final long FILE_IS_READ_EVERY_MS = 2_000;
  private static final long FILE_IS_READ_AT_MOST_EVERY_MS = 1_000;
  private static final long URL_IS_READ_EVERY_MS = TimeUnit.MINUTES.toMillis(5);
  private static final long URL_IS_READ_AT_MOST_EVERY_MS = TimeUnit.SECONDS.toMillis(30);
  /** A token waits so long for the keys to be read for another. */
  private static final long WAIT_MS_MAX = 10_000;
  /** So long the keys that were read last are good where they cannot be read again. */
  private static final long OUTAGE_MS_MAX = TimeUnit.HOURS.toMillis(1);

  private final JWKSource<SecurityContext> source;
  /** Whether there were keys when they were last asked for. */
  private volatile boolean areKnown;

  IssuerKeys(JWKSetSource<SecurityContext> source, long everyMs, long atMostEveryMs, long waitMsMax, long outageMsMax) {
    this.source = JWKSourceBuilder.create(source)
        .refreshAheadCache(false)
        .cache(everyMs, waitMsMax)
        .rateLimited(atMostEveryMs)
        .outageTolerant(outageMsMax)
        .build();
  }

  /**
   * The keys in a file or behind a URL.
   *
   * @throws BadAccessOptions when it is a file and holds no keys; a URL is first asked when a token comes
   */
  static IssuerKeys of(String jwks) {
    if (KeysBehindUrl.isUrl(jwks)) {
      return new IssuerKeys(new KeysBehindUrl(jwks), URL_IS_READ_EVERY_MS, URL_IS_READ_AT_MOST_EVERY_MS, WAIT_MS_MAX, OUTAGE_MS_MAX);
    }
    return new IssuerKeys(KeysInFile.readable(jwks), FILE_IS_READ_EVERY_MS, FILE_IS_READ_AT_MOST_EVERY_MS, WAIT_MS_MAX, OUTAGE_MS_MAX);
  }

  /** Those that can have made this signature: of its algorithm, and of its {@code kid} where it has one. */
  List<JWK> of(JWSHeader header) throws KeySourceException {
    try {
      List<JWK> found = source.get(new JWKSelector(JWKMatcher.forJWSHeader(header)), null);
      areKnown = true;
      return found;
    } catch (RateLimitReachedException readJustNow) {
      if (areKnown) {
        return List.of();
      }
      throw readJustNow;
    } catch (KeySourceException unreadable) {
      areKnown = false;
      throw unreadable;
    }
  }

  /** The library stumbles over null where it should refuse it. */
  static JWKSet parsed(String jwks) throws ParseException {
    try {
      return JWKSet.parse(jwks);
    } catch (NullPointerException | IllegalArgumentException | ClassCastException malformed) {
      throw new ParseException("a part of it is missing or of another type", 0);
    }
  }

  /** For a read that has failed. It is logged here and not with each token, since anybody can send those. */
  static KeySourceException unreadable(Object place, Exception why) {
    LOG.warn("the keys of an issuer cannot be read, and any that were read before are good for an hour: {}: {}", place, why.getMessage());
    return new JWKSetUnavailableException(place + ": " + why.getMessage(), why);
  }
}

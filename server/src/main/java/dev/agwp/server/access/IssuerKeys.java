package dev.agwp.server.access;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSetSourceWrapper;
import com.nimbusds.jose.jwk.source.JWKSetUnavailableException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.JSONObjectUtils;
import dev.agwp.server.http.RsaKeys;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of one issuer, read again now and then. A {@code kid} that is not among them lets them be read at once, but not more
 * often than the limit says, so that tokens with made-up ones cannot make this server hammer the issuer's.
 */
final class IssuerKeys {
  private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);
  private static final Set<String> CURVES = Set.of(Curve.P_256.getName(), Curve.Ed25519.getName());
  private static final long FILE_IS_READ_EVERY_MS = 2_000;
  private static final long FILE_IS_READ_AT_MOST_EVERY_MS = 1_000;
  private static final long URL_IS_READ_EVERY_MS = TimeUnit.MINUTES.toMillis(5);
  private static final long URL_IS_READ_AT_MOST_EVERY_MS = TimeUnit.SECONDS.toMillis(30);
  /** Tokens wait so long for the first read, which a JVM that has just started is slow at. */
  private static final long FIRST_WAIT_MS_MAX = 10_000;
  /** And until a later one has taken so long. Each holds a thread that serves calls, and anybody can send them. */
  private static final long WAIT_MS_MAX = 1_000;
  /** So much longer keys that are due are good while they are being read: the time of two reads. */
  private static final long DUE_MS_MAX = 10_000;
  /** So long the keys that were read last are good where they cannot be read again. */
  private static final long OUTAGE_MS_MAX = TimeUnit.HOURS.toMillis(1);

  private final JWKSource<SecurityContext> source;
  private final long everyMs;
  private final long dueMsMax;
  private final long outageMsMax;
  /** Who asks the source, which may then read. */
  private final Lock turn = new ReentrantLock();
  private volatile long waitMsMax = FIRST_WAIT_MS_MAX;
  /** Null while there is no read. */
  private volatile Long readingSinceNanos;
  private volatile Read last = new Read(new JWKSet(), 0);
  private volatile boolean lastReadFailed;
  /** Whether there were keys when they were last asked for. */
  private boolean areKnown;

  private record Read(JWKSet keys, long atNanos) {
    List<JWK> select(JWKSelector wanted, long ageMsMax) {
      return msSince(atNanos) < ageMsMax ? wanted.select(keys) : List.of();
    }
  }

  IssuerKeys(JWKSetSource<SecurityContext> source, long everyMs, long atMostEveryMs, long dueMsMax, long outageMsMax) {
    this.everyMs = everyMs;
    this.dueMsMax = dueMsMax;
    this.outageMsMax = outageMsMax;
    this.source = JWKSourceBuilder.create(new Noted(source))
        .refreshAheadCache(false)
        .cache(everyMs, WAIT_MS_MAX)
        .rateLimited(atMostEveryMs)
        .outageTolerant(outageMsMax)
        .build();
  }

  /** Notes when a read began, and what it brought. */
  private final class Noted extends JWKSetSourceWrapper<SecurityContext> {
    private Noted(JWKSetSource<SecurityContext> source) {
      super(source);
    }

    @Override
    public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator evaluator, long currentTime, SecurityContext context) throws KeySourceException {
      long began = System.nanoTime();
      readingSinceNanos = began;
      try {
        JWKSet keys = getSource().getJWKSet(evaluator, currentTime, context);
        warnOfShortOnes(keys, last.keys());
        last = new Read(keys, began);
        lastReadFailed = false;
        return keys;
      } catch (KeySourceException unreadable) {
        lastReadFailed = true;
        throw unreadable;
      } finally {
        readingSinceNanos = null;
        waitMsMax = WAIT_MS_MAX;
      }
    }
  }

  private static void warnOfShortOnes(JWKSet keys, JWKSet before) {
    keys.getKeys().stream().filter(key -> isTooShort(key) && !before.getKeys().contains(key))
        .forEach(key -> LOG.warn("an issuer's RSA key with the kid {} has only {} bits, so its JWTs are rejected: "
            + "have it replaced with a key of {} bits", key.getKeyID(), modulusBits(key.toRSAKey()), RsaKeys.MIN_BITS));
  }

  static boolean isTooShort(JWK key) {
    return key instanceof RSAKey rsa && modulusBits(rsa) < RsaKeys.MIN_BITS;
  }

  /** The library's {@code size()} also counts leading zeros. */
  private static int modulusBits(RSAKey key) {
    return key.getModulus().decodeToBigInteger().bitLength();
  }

  private static long msSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }

  /**
   * The keys in a file or behind a URL.
   *
   * @throws BadAccessOptions when it is a file and holds no keys; a URL is first asked when a token comes
   */
  static IssuerKeys of(String jwks) {
    if (KeysBehindUrl.isUrl(jwks)) {
      return remote(new KeysBehindUrl(jwks));
    }
    IssuerKeys keys = new IssuerKeys(KeysInFile.readable(jwks), FILE_IS_READ_EVERY_MS, FILE_IS_READ_AT_MOST_EVERY_MS, DUE_MS_MAX, OUTAGE_MS_MAX);
    try {
      // The first token may come just when the file is being written.
      keys.ask(new JWKSelector(new JWKMatcher.Builder().build()));
    } catch (KeySourceException impossible) {
      throw new IllegalStateException("the keys were just read, but cannot be read again", impossible);
    }
    return keys;
  }

  /** Returns the keys that the issuer's discovery document names. Nothing is fetched until a token arrives. */
  static IssuerKeys discovered(String issuer) {
    return remote(new DiscoveredKeys(issuer));
  }

  private static IssuerKeys remote(JWKSetSource<SecurityContext> source) {
    return new IssuerKeys(source, URL_IS_READ_EVERY_MS, URL_IS_READ_AT_MOST_EVERY_MS, DUE_MS_MAX, OUTAGE_MS_MAX);
  }

  /** Those that can have made this signature: of its algorithm, and of its {@code kid} where it has one. */
  List<JWK> of(JWSHeader header) throws KeySourceException {
    // Not by the thumbprint of a certificate, which issuers name in tokens and leave out of their keys.
    JWKSelector wanted = new JWKSelector(JWKMatcher.forJWSHeader(new JWSHeader.Builder(header).x509CertSHA256Thumbprint(null).build()));
    List<JWK> fresh = last.select(wanted, everyMs);
    if (!fresh.isEmpty()) {
      return fresh;
    }
    if (getsTurn()) {
      try {
        return ask(wanted);
      } finally {
        turn.unlock();
      }
    }
    List<JWK> older = last.select(wanted, lastReadFailed ? outageMsMax : everyMs + dueMsMax);
    if (older.isEmpty()) {
      throw new JWKSetUnavailableException("the keys of the token's issuer are still being loaded");
    }
    return older;
  }

  private boolean getsTurn() {
    Long since = readingSinceNanos;
    try {
      return turn.tryLock(waitMsMax - (since == null ? 0 : msSince(since)), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private List<JWK> ask(JWKSelector wanted) throws KeySourceException {
    try {
      List<JWK> found = source.get(wanted, null);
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

  /**
   * Without the keys of curves that sign nothing here: the library would refuse the whole set for one that it does not know (but see RFC 7517, 5).
   * It also stumbles over null where it should refuse it.
   */
  static JWKSet parsed(String jwks) throws ParseException {
    try {
      Map<String, Object> set = JSONObjectUtils.parse(jwks);
      if (!set.containsKey("keys") && set.containsKey("jwks_uri")) {
        throw new ParseException("this is the issuer's discovery document; specify the jwks_uri that it contains", 0);
      }
      if (set.get("keys") instanceof List<?> keys) {
        keys.removeIf(key -> key instanceof Map<?, ?> members && isOfAnotherCurve(members));
        // So SPIFFE calls the keys that sign tokens.
        keys.stream().filter(key -> key instanceof Map<?, ?> members && "jwt-svid".equals(members.get("use")))
            .forEach(key -> ((Map<?, ?>) key).remove("use"));
      }
      return JWKSet.parse(set);
    } catch (NullPointerException | IllegalArgumentException | ClassCastException malformed) {
      throw new ParseException("a field is missing or has the wrong type", 0);
    }
  }

  /** Some issuers give each key all members, and one of RSA an empty curve. */
  private static boolean isOfAnotherCurve(Map<?, ?> key) {
    return !"RSA".equals(key.get("kty")) && key.get("crv") instanceof String curve && !CURVES.contains(curve);
  }

  /** For a read that has failed. It is logged here and not with each token, since anybody can send those. */
  static KeySourceException unreadable(Object place, Exception why) {
    LOG.warn("the keys of an issuer cannot be read; any cached keys stay valid for an hour: {}: {}", place, why.getMessage());
    return new JWKSetUnavailableException(place + ": " + why.getMessage(), why);
  }
}

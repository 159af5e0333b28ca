package dev.agwp.server.http;

import dev.agwp.server.background.Background;
import dev.agwp.server.background.FileWatchdog;
import dev.agwp.server.tls.PemFiles;
import dev.agwp.spec.text.TextFiles;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate this server shows and the authority whose certificates it takes from clients, in PEM files. They are read again when
 * they change; what cannot be used is logged, and what was used before goes on.
 */
public final class TlsFiles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TlsFiles.class);
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
  private static final int RESUMED_WITHIN_SECONDS = 60;
  private static final char[] NO_PASSWORD = {};

  private final Options options;
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(Background.threads("agwp-tls-files"));
  // Only the thread of the clock reads and writes these, after the constructor.
  private List<byte[]> seen;
  private String told;
  private volatile SSLContext current;
  /** Of the certificates that are shown. */
  private volatile X509Certificate endsFirst;

  /**
   * Where they are.
   *
   * @param certificate of the server, followed by those of its authorities
   * @param key of the certificate; RSA or EC
   * @param clientCa authorities of clients; null to ask clients for no certificate
   * @param looksEvery how soon a change of the files is seen
   */
  public record Options(Path certificate, Path key, Path clientCa, Duration looksEvery) {}

  private TlsFiles(Options options) throws IOException {
    this.options = options;
    seen = contents();
    use(seen);
    long everyMs = options.looksEvery().toMillis();
    Background.every(everyMs, clock, this::lookAgain);
  }

  /** @throws IOException when a file cannot be read or used; the message says which and why */
  public static TlsFiles open(Options options) throws IOException {
    return new TlsFiles(options);
  }

  /** Has the metrics tell from when until when what is shown is valid. */
  public void measure(MeterRegistry metrics) {
    Gauge.builder("agwp.tls.not.before.timestamp", () -> endsFirst.getNotBefore().toInstant().getEpochSecond()).baseUnit("seconds")
        .description("Start of validity of the served certificate that expires first").register(metrics);
    Gauge.builder("agwp.tls.not.after.timestamp", () -> endsFirst.getNotAfter().toInstant().getEpochSecond()).baseUnit("seconds")
        .description("Expiry time of the served certificate that expires first").register(metrics);
  }

  public SSLEngine createSSLEngine() {
    SSLEngine engine = current.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(PROTOCOLS);
    // Wanted and not needed: a token is a credential as well, and who shows neither is refused with an answer.
    engine.setWantClientAuth(options.clientCa() != null);
    try {
      engine.beginHandshake();
    } catch (SSLException noProtocol) {
      throw new IllegalStateException("this Java runtime supports neither TLS 1.2 nor 1.3", noProtocol);
    }
    // The handshake that has begun still wants one. While the engine does too, the JDK takes the warning no_certificate behind a certificate for
    // a reason not to ask for the proof of its key, and goes on to call it verified: anybody could show that of another (ADR-0062).
    engine.setWantClientAuth(false);
    return engine;
  }

  @Override
  public void close() {
    clock.shutdownNow();
  }

  private void lookAgain() {
    try {
      List<byte[]> now = contents();
      told = null;
      if (Arrays.deepEquals(now.toArray(), seen.toArray())) {
        return;
      }
      // Once for each content, good or not: a pair is written as two files, and is whole with the second.
      seen = now;
      use(now);
      LOG.info("the TLS files have changed and were reloaded: {}", options.certificate());
    } catch (IOException unusable) {
      if (!unusable.getMessage().equals(told)) {
        told = unusable.getMessage();
        LOG.warn("the changed TLS files cannot be used, so the previous ones stay in use: {}", told);
      }
    }
  }

  private List<byte[]> contents() throws IOException {
    return List.of(read(options.certificate()), read(options.key()), options.clientCa() == null ? new byte[0] : read(options.clientCa()));
  }

  private static byte[] read(Path file) throws IOException {
    return new FileWatchdog("reading " + file).get(() -> TextFiles.bytes(file));
  }

  private void use(List<byte[]> contents) throws IOException {
    Certificate[] chain = PemFiles.certificates(options.certificate(), contents.get(0));
    RsaKeys.check(options.certificate(), chain);
    if (options.clientCa() != null) {
      RsaKeys.check(options.clientCa(), PemFiles.certificates(options.clientCa(), contents.get(2)));
    }
    current = context(chain, contents);
    endsFirst = Arrays.stream(chain).map(X509Certificate.class::cast).min(Comparator.comparing(X509Certificate::getNotAfter)).orElseThrow();
  }

  private SSLContext context(Certificate[] chain, List<byte[]> contents) throws IOException {
    PrivateKey key = key(contents.get(1), chain[0]);
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keyManagers(key, chain),
          options.clientCa() == null ? null : PemFiles.trustManagers(options.clientCa(), contents.get(2)), null);
      if (options.clientCa() != null) {
        // A session whose certificate has expired is refused. Its client would go on offering it for a day, and never show its new one.
        context.getServerSessionContext().setSessionTimeout(RESUMED_WITHIN_SECONDS);
      }
      return context;
    } catch (KeyStoreException noChain) {
      throw new IOException(options.certificate() + " must contain the server's certificate, followed by its CA chain in order, without duplicates: "
          + noChain.getMessage(), noChain);
    } catch (GeneralSecurityException unusable) {
      throw new IOException("TLS with " + options.certificate() + ": " + unusable.getMessage(), unusable);
    }
  }

  private static KeyManager[] keyManagers(PrivateKey key, Certificate[] chain) throws GeneralSecurityException, IOException {
    KeyStore store = PemFiles.emptyStore();
    store.setKeyEntry("server", key, NO_PASSWORD, chain);
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NO_PASSWORD);
    return keys.getKeyManagers();
  }

  private PrivateKey key(byte[] pem, Certificate certificate) throws IOException {
    PrivateKey key = PemFiles.privateKey(options.key(), pem, certificate.getPublicKey());
    try {
      if (isOf(key, certificate, certificate.getPublicKey().getAlgorithm())) {
        return key;
      }
    } catch (GeneralSecurityException unusable) {
      throw new IOException(options.key() + " cannot be used with " + options.certificate() + ": " + unusable.getMessage(), unusable);
    }
    throw new IOException("the key in " + options.key() + " does not belong to the certificate in " + options.certificate()
        + " (" + ((X509Certificate) certificate).getSubjectX500Principal() + ")");
  }

  private static boolean isOf(PrivateKey key, Certificate certificate, String algorithm) throws GeneralSecurityException {
    byte[] anything = {1};
    Signature signature = Signature.getInstance("SHA256with" + (algorithm.equals("EC") ? "ECDSA" : algorithm));
    signature.initSign(key);
    signature.update(anything);
    byte[] signed = signature.sign();
    signature.initVerify(certificate);
    signature.update(anything);
    return signature.verify(signed);
  }
}

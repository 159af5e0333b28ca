package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** The default TLS context, loaded on first use. An {@code HttpClient} would load the runtime's ciphers and CAs even for plain http. */
@NullMarked
final class LazyTls extends SSLContextSpi {
  static final SSLContext CONTEXT = new SSLContext(new LazyTls(), null, "TLS") {};

  private LazyTls() {}

  private static SSLContext delegate() {
    try {
      return SSLContext.getDefault();
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException(missing);
    }
  }

  @Override
  protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
    throw new UnsupportedOperationException("the default context is already initialized");
  }

  @Override
  protected SSLSocketFactory engineGetSocketFactory() {
    return delegate().getSocketFactory();
  }

  @Override
  protected SSLServerSocketFactory engineGetServerSocketFactory() {
    return delegate().getServerSocketFactory();
  }

  @Override
  protected SSLEngine engineCreateSSLEngine() {
    return delegate().createSSLEngine();
  }

  @Override
  protected SSLEngine engineCreateSSLEngine(String host, int port) {
    return delegate().createSSLEngine(host, port);
  }

  @Override
  protected SSLSessionContext engineGetServerSessionContext() {
    return delegate().getServerSessionContext();
  }

  @Override
  protected SSLSessionContext engineGetClientSessionContext() {
    return delegate().getClientSessionContext();
  }
}

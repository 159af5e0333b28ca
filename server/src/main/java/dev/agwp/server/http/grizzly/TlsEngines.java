package dev.agwp.server.http.grizzly;

import dev.agwp.server.http.TlsFiles;
import javax.net.ssl.SSLEngine;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;

/** Gives Grizzly an engine with the current certificates for each connection. */
final class TlsEngines extends SSLEngineConfigurator {
  private final TlsFiles files;

  TlsEngines(TlsFiles files) {
    this.files = files;
  }

  @Override
  public SSLEngine createSSLEngine() {
    return files.createSSLEngine();
  }

  @Override
  public SSLEngine createSSLEngine(String peerHost, int peerPort) {
    return files.createSSLEngine();
  }

  /** Grizzly copies its configuration, and an ordinary copy would not follow changes of the files. */
  @Override
  public SSLEngineConfigurator copy() {
    return this;
  }
}

package dev.agwp.sdk;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** What the options of a client must be, and the connections that they make. */
final class ClientOptions {
  private static final int TRIES_MAX_MAX = 100;

  private ClientOptions() {}

  static URI server(URI server) {
    // A user and a password were never sent, and errors would show them.
    if (server.getHost() == null || !List.of("http", "https").contains(String.valueOf(server.getScheme()))) {
      throw new IllegalArgumentException(
          "the server must be an http or https URL such as http://127.0.0.1:8080, got " + server.toString().replaceFirst("[^/]*@", "")
              + (String.valueOf(server.getRawAuthority()).contains("_") ? "; Java does not accept _ in a host name, so use another name" : ""));
    }
    if (server.getScheme().equals("https") && server.getHost().endsWith(".")) {
      throw new IllegalArgumentException("the server's host name must not end with a dot, which Java does not accept with https, got "
          + server.getHost());
    }
    return server.getRawUserInfo() == null ? server : URI.create(server.toString().replace(server.getRawUserInfo() + "@", ""));
  }

  static int tries(int tries) {
    if (tries < 1 || tries > TRIES_MAX_MAX) {
      throw new IllegalArgumentException("triesMax must be 1.." + TRIES_MAX_MAX + ", got " + tries);
    }
    return tries;
  }

  static Duration positive(String name, Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException(name + " must be more than 0, got " + timeout);
    }
    return timeout;
  }

  /**
   * @param sslContext null for what the Java runtime trusts
   * @param staysHere whether no proxy of the Java runtime may see what is sent
   */
  static Connections connections(URI server, Duration connectTimeout, SSLContext sslContext, boolean staysHere) {
    // The server speaks HTTP/1.1 only; offering more costs a header on every request.
    HttpClient.Builder http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout)
        .executor(Threads.orCaller("agwp-http"));
    if (server.getScheme().equals("http")) {
      // The client follows no redirect, so it never uses TLS.
      http.sslContext(LazyTls.CONTEXT).sslParameters(new SSLParameters());
    } else if (sslContext != null) {
      http.sslContext(sslContext);
    }
    if (staysHere) {
      http.proxy(HttpClient.Builder.NO_PROXY);
    }
    return new Connections(http::build);
  }
}

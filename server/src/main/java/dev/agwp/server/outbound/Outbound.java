package dev.agwp.server.outbound;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SchemePortResolver;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.DefaultClientConnectionReuseStrategy;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.DefaultHttpClientConnectionOperator;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.io.HttpClientConnectionOperator;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.config.Http1Config;

/** Calls of this server to others, which are not trusted to be short or quick. The JDK's clients can be limited in neither. */
public final class Outbound {
  private static final int HEADER_BYTES_MAX = 16 * 1024;
  private static final int HEADERS_MAX = 100;

  private Outbound() {}

  /** What is done with a client of {@link Outbound#client}. */
  public interface Call<T> {
    T make() throws IOException;
  }

  private static final class WithCountedSockets extends PoolingHttpClientConnectionManagerBuilder {
    @Override
    protected HttpClientConnectionOperator createConnectionOperator(SchemePortResolver ports, DnsResolver names, TlsSocketStrategy tls) {
      return new DefaultHttpClientConnectionOperator(socks -> new ReadLimit.CountedSocket(), ports, names,
          scheme -> URIScheme.HTTPS.same(scheme) ? tls : null);
    }
  }

  /**
   * One that follows no redirect and repeats nothing.
   *
   * @param silentSecondsMax for which it waits to connect, and for the next byte
   * @param asSystemSays whether it heeds Java's properties for a proxy and for a certificate of its own
   */
  public static CloseableHttpClient client(int atOnce, int silentSecondsMax, boolean asSystemSays) {
    Http1Config heads = Http1Config.custom().setMaxLineLength(HEADER_BYTES_MAX).setMaxHeaderCount(HEADERS_MAX).build();
    PoolingHttpClientConnectionManagerBuilder connections = new WithCountedSockets()
        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder().http1Config(heads).build())
        .setDefaultConnectionConfig(ConnectionConfig.custom().setConnectTimeout(silentSecondsMax, TimeUnit.SECONDS)
            .setSocketTimeout(silentSecondsMax, TimeUnit.SECONDS).build())
        .setMaxConnPerRoute(atOnce)
        .setMaxConnTotal(atOnce);
    HttpClientBuilder client = HttpClients.custom()
        .setConnectionReuseStrategy((request, response, context) -> ReadLimit.connectionHasRoom()
            && DefaultClientConnectionReuseStrategy.INSTANCE.keepAlive(request, response, context))
        .setUserAgent("agwp-server")
        .disableRedirectHandling()
        .disableAutomaticRetries()
        .disableCookieManagement()
        .disableContentCompression();
    if (asSystemSays) {
      connections.useSystemProperties();
      client.useSystemProperties();
    }
    return client.setConnectionManager(connections.build()).build();
  }

  /**
   * Makes a call that sends this request, on this thread.
   *
   * @param secondsMax for all of it: a time-out of the socket does not end an answer that comes a byte at a time
   * @param bytesMax that the other may send, its handshake included
   * @throws IOException whose message says what went wrong
   */
  public static <T> T within(int secondsMax, int bytesMax, HttpUriRequestBase request, Call<T> call) throws IOException {
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    answered.orTimeout(secondsMax, TimeUnit.SECONDS).exceptionally(late -> request.cancel());
    ReadLimit.begin(bytesMax);
    try {
      return call.make();
    } catch (IOException | IllegalStateException failed) {
      throw new IOException(request.isCancelled() ? "no answer within " + secondsMax + " seconds" : failed.getMessage(), failed);
    } finally {
      answered.complete(true);
    }
  }
}

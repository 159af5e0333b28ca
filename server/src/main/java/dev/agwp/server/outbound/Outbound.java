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
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.HttpClientConnection;
import org.apache.hc.core5.http.io.HttpResponseInformationCallback;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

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

  /** Nothing was sent, and the connection is closed. */
  private static final class SpentConnection extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /** Sends nothing where more has come since the last answer: the end of the connection, or a second answer, which would pass for the next. */
  private static final class OnSilentConnections extends HttpRequestExecutor {
    @Override
    public ClassicHttpResponse execute(ClassicHttpRequest request, HttpClientConnection connection, HttpResponseInformationCallback hints,
        HttpContext context) throws IOException, HttpException {
      if (connection.getEndpointDetails().getResponseCount() > 0 && (connection.isStale() || connection.isDataAvailable(Timeout.ONE_MILLISECOND))) {
        connection.close(CloseMode.IMMEDIATE);
        throw new SpentConnection();
      }
      return super.execute(request, connection, hints, context);
    }
  }

  /**
   * One that follows no redirect and repeats nothing.
   *
   * @param silentSecondsMax for which it waits to connect, and for the next byte
   * @param asSystemSays whether it heeds Java's properties for a proxy and for a certificate of its own
   */
  public static CloseableHttpClient client(int atOnce, int silentSecondsMax, boolean asSystemSays) {
    // Starts the thread of Java that ends a call in time: later the system may have none to give.
    new CompletableFuture<>().orTimeout(0, TimeUnit.SECONDS);
    Http1Config heads = Http1Config.custom().setMaxLineLength(HEADER_BYTES_MAX).setMaxHeaderCount(HEADERS_MAX).build();
    PoolingHttpClientConnectionManagerBuilder connections = new WithCountedSockets()
        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder().http1Config(heads).build())
        .setDefaultConnectionConfig(ConnectionConfig.custom().setConnectTimeout(silentSecondsMax, TimeUnit.SECONDS)
            .setSocketTimeout(silentSecondsMax, TimeUnit.SECONDS).build())
        .setMaxConnPerRoute(atOnce)
        .setMaxConnTotal(atOnce);
    HttpClientBuilder client = HttpClients.custom()
        .setRequestExecutor(new OnSilentConnections())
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
    try {
      return onASilentConnection(bytesMax, call);
    } catch (IOException | IllegalStateException | IllegalArgumentException failed) {
      // The last is how the library tells of a status that there cannot be.
      throw new IOException(request.isCancelled() ? "no response within " + secondsMax + " seconds" : failed.getMessage(), failed);
    } finally {
      answered.complete(true);
    }
  }

  /** Each try takes a connection from those that were kept, and a new one is not refused. */
  private static <T> T onASilentConnection(int bytesMax, Call<T> call) throws IOException {
    ReadLimit.begin(bytesMax);
    try {
      return call.make();
    } catch (SpentConnection closed) {
      return onASilentConnection(bytesMax, call);
    }
  }
}

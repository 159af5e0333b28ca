package dev.agwp.server.webhook;

import dev.agwp.server.http.message.Json;
import dev.agwp.server.message.AuditEvent;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SchemePortResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.DefaultClientConnectionReuseStrategy;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.DefaultHttpClientConnectionOperator;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.io.HttpClientConnectionOperator;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;

/** Sends one event to one webhook. Not by the JDK's client, which cannot be told which address of a name to connect to. */
final class Sender implements AutoCloseable {
  private static final int ANSWER_SECONDS_MAX = 10;
  private static final int HEADER_BYTES_MAX = 16 * 1024;
  private static final int HEADERS_MAX = 100;

  private final Destinations destinations;
  private final CloseableHttpClient http;

  private record Body(String type, OffsetDateTime timestamp, AuditEvent data) {}

  /** @param retryAfterSeconds 0 where it names none */
  record Answer(int status, int retryAfterSeconds) {
    static Answer of(HttpResponse response) {
      Header wait = response.getFirstHeader(HttpHeaders.RETRY_AFTER);
      return new Answer(response.getCode(), wait != null && wait.getValue().matches("[0-9]{1,9}") ? Integer.parseInt(wait.getValue()) : 0);
    }
  }

  private static final class WithCountedSockets extends PoolingHttpClientConnectionManagerBuilder {
    @Override
    protected HttpClientConnectionOperator createConnectionOperator(SchemePortResolver ports, DnsResolver names, TlsSocketStrategy tls) {
      return new DefaultHttpClientConnectionOperator(noProxy -> new ReadLimit.CountedSocket(), ports, names,
          scheme -> URIScheme.HTTPS.same(scheme) ? tls : null);
    }
  }

  Sender(Destinations destinations, int atOnce) {
    this.destinations = destinations;
    Http1Config heads = Http1Config.custom().setMaxLineLength(HEADER_BYTES_MAX).setMaxHeaderCount(HEADERS_MAX).build();
    http = HttpClients.custom()
        .setConnectionManager(new WithCountedSockets()
            .setConnectionFactory(ManagedHttpClientConnectionFactory.builder().http1Config(heads).build())
            .setDefaultConnectionConfig(ConnectionConfig.custom().setConnectTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
                .setSocketTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS).build())
            .setMaxConnPerRoute(atOnce)
            .setMaxConnTotal(atOnce)
            .build())
        .setConnectionReuseStrategy((request, response, context) -> ReadLimit.connectionHasRoom()
            && DefaultClientConnectionReuseStrategy.INSTANCE.keepAlive(request, response, context))
        .setUserAgent("agwp-server")
        .disableRedirectHandling()
        .disableAutomaticRetries()
        .disableCookieManagement()
        .disableContentCompression()
        .build();
  }

  /**
   * @param nowMs by the database's clock
   * @throws IOException when there is no answer in time, or the address may not be called
   */
  Answer send(WebhookRow webhook, AuditEvent event, long nowMs) throws IOException {
    URI uri = destinations.allowed(webhook.url());
    List<InetAddress> addresses = new ArrayList<>(destinations.addresses(uri));
    // One that does not answer at all takes all the time there is.
    Collections.rotate(addresses, -webhook.failures());
    HttpPost post = signed(uri, webhook, event, TimeUnit.MILLISECONDS.toSeconds(nowMs));
    // For the whole call: a time-out of the socket does not end an answer that comes a byte at a time.
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    answered.orTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS).exceptionally(late -> post.cancel());
    try {
      return toFirstThatListens(uri, addresses, post);
    } catch (IOException | IllegalStateException failed) {
      throw new IOException(post.isCancelled() ? "no answer within " + ANSWER_SECONDS_MAX + " seconds" : failed.getMessage(), failed);
    } finally {
      answered.complete(true);
    }
  }

  private Answer toFirstThatListens(URI uri, List<InetAddress> addresses, HttpPost post) throws IOException {
    // With its port: where that is left out, the library makes the host anew, and may look its name up again.
    HttpHost host = new HttpHost(uri.getScheme(), addresses.get(0), uri.getHost(), uri.getPort() > 0 ? uri.getPort() : uri.toURL().getDefaultPort());
    AtomicReference<Answer> head = new AtomicReference<>();
    ReadLimit.begin();
    try {
      http.execute(host, post, response -> head.getAndSet(Answer.of(response)));
    } catch (IOException failed) {
      if (failed instanceof ConnectException && addresses.size() > 1) {
        return toFirstThatListens(uri, addresses.subList(1, addresses.size()), post);
      }
      // Nobody needs the body.
      if (head.get() == null) {
        throw failed;
      }
    }
    return head.get();
  }

  private static HttpPost signed(URI uri, WebhookRow webhook, AuditEvent event, long seconds) throws IOException {
    // Not its seq, which a restored database gives again.
    String id = event.getChainHash().replace("sha256:", "evt_");
    String body = Json.MAPPER.writeValueAsString(new Body(event.getKind(), event.getAt(), event));
    HttpPost post = new HttpPost(uri);
    post.setHeader("webhook-id", id);
    post.setHeader("webhook-timestamp", seconds);
    post.setHeader("webhook-signature", Signatures.of(webhook, id, seconds, body));
    post.setEntity(new StringEntity(body, ContentType.APPLICATION_JSON));
    return post;
  }

  /** Breaks off what is on its way. */
  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
  }
}

package dev.agwp.sdk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of a client. When one has kept silent, those that are idle are given up too: a network that drops one drops them all, and a
 * heartbeat would try one after the other until its lease is over. The JDK has no other way to that than a new {@link HttpClient}.
 */
final class Connections {
  private static final Logger LOG = LoggerFactory.getLogger(AgwpClient.class);
  /** Each keeps a thread and its connections until it is collected. With so many, the one in use stays. */
  static final int REPLACED_MAX = 8;

  private final Supplier<HttpClient> clients;
  private final List<WeakReference<HttpClient>> replaced = new ArrayList<>();
  private volatile Pool current;
  private volatile Consumer<HttpResponse<?>> listener = response -> {};

  /** One that is replaced ends its calls, and is closed when it is collected. */
  private static final class Pool {
    private final HttpClient http;
    /** Until then it has no idle connection, so that a server which hangs costs one new client, and not one for each try. */
    private volatile boolean hasAnswered;

    private Pool(HttpClient http) {
      this.http = http;
    }
  }

  Connections(Supplier<HttpClient> clients) {
    this.clients = clients;
    current = new Pool(clients.get());
  }

  void onResponse(Consumer<HttpResponse<?>> value) {
    listener = value;
  }

  /** @param untilNanos by {@link System#nanoTime}, when the answer must be whole */
  HttpResponse<byte[]> send(HttpRequest request, long untilNanos) throws IOException, InterruptedException {
    Pool used = current;
    try {
      HttpResponse<byte[]> answer = used.http.send(request, head -> new TimedBody(untilNanos - System.nanoTime()));
      used.hasAnswered = true;
      listener.accept(answer);
      return answer;
    } catch (IllegalArgumentException unreadable) {
      // So the JDK tells of an answer with a Content-Length that is no number.
      throw new IOException(unreadable.getMessage(), unreadable);
    } catch (IOException failed) {
      if (failed instanceof HttpTimeoutException && !(failed instanceof HttpConnectTimeoutException)
          || failed.getCause() instanceof TimeoutException) {
        giveUp(used);
      }
      throw failed;
    }
  }

  private synchronized void giveUp(Pool silent) {
    replaced.removeIf(client -> client.refersTo(null));
    try {
      if (silent == current && silent.hasAnswered && replaced.size() < REPLACED_MAX) {
        current = new Pool(clients.get());
        replaced.add(new WeakReference<>(silent.http));
      }
    } catch (UncheckedIOException | InternalError | OutOfMemoryError noDescriptorOrThread) {
      LOG.debug("keeping the idle connections because new ones cannot be created now: {}", noDescriptorOrThread.toString());
    }
  }
}

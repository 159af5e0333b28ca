package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.SharedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A network forgets the connections that there are, and lets new ones pass. */
final class DeadConnectionsTest {
  private static final int IDLE = 3;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> ofClient = new CopyOnWriteArrayList<>();
  private final List<Socket> forgotten = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() throws IOException {
    threads.shutdownNow();
    for (Socket socket : ofClient) {
      socket.close();
    }
  }

  @Test
  void after_one_connection_has_kept_silent_the_next_try_takes_a_new_one() throws IOException {
    try (ServerSocket network = new ServerSocket(0, IDLE, InetAddress.getLoopbackAddress());
        AgwpClient client = AgwpClient.builder(URI.create("http://127.0.0.1:" + network.getLocalPort())).triesMax(2).build()) {
      List<CompletableFuture<?>> calls = Stream.<CompletableFuture<?>>generate(() -> client.async().listQueues())
          .limit(IDLE).toList();
      // None is answered before each has its connection.
      for (int i = 0; i < IDLE; i++) {
        ofClient.add(network.accept());
      }
      ofClient.forEach(socket -> threads.submit(() -> pass(socket)));
      calls.forEach(CompletableFuture::join);
      forgotten.addAll(ofClient);
      threads.submit(() -> pass(network.accept()));

      assertThat(client.withRequestTimeout(Duration.ofSeconds(5)).listQueues().getQueues()).isNotNull();
    }
  }

  @Test
  void clients_that_were_given_up_do_not_pile_up_where_one_call_after_the_other_is_late() throws IOException, InterruptedException {
    List<HttpClient> neverCollected = new ArrayList<>();
    Connections connections = new Connections(() -> {
      neverCollected.add(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
      return neverCollected.get(neverCollected.size() - 1);
    });
    try (FaultProxy proxy = new FaultProxy(SharedServer.uri())) {
      proxy.faults(request -> request.line().contains("late") ? Fault.STALLED_BODY : Fault.PASS);
      for (int i = 0; i < 2 * Connections.REPLACED_MAX; i++) {
        connections.send(HttpRequest.newBuilder(proxy.uri().resolve("/healthz")).build(), System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
        assertThatIOException().isThrownBy(() -> connections.send(HttpRequest.newBuilder(proxy.uri().resolve("/late")).build(), System.nanoTime()));
      }
    }

    assertThat(neverCollected).hasSize(1 + Connections.REPLACED_MAX);
  }

  private Void pass(Socket client) throws IOException {
    try (Socket server = new Socket(SharedServer.uri().getHost(), SharedServer.uri().getPort())) {
      threads.submit(() -> server.getInputStream().transferTo(client.getOutputStream()));
      byte[] bytes = new byte[4096];
      for (int count = client.getInputStream().read(bytes); count >= 0; count = client.getInputStream().read(bytes)) {
        server.getOutputStream().write(bytes, 0, forgotten.contains(client) ? 0 : count);
      }
    }
    return null;
  }
}

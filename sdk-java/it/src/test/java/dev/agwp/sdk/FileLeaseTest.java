package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.Queries.ListIntegrationsQuery;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.model.IntegrateRequest;
import dev.agwp.sdk.model.Integration;
import dev.agwp.sdk.model.Lease;
import dev.agwp.sdk.model.ReleaseLeaseRequest;
import dev.agwp.sdk.model.RenewLeaseRequest;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import dev.agwp.testing.WallClock;
import java.io.IOError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Execution(ExecutionMode.CONCURRENT)
final class FileLeaseTest {
  private static final String DIGEST = "sha256:" + "ab".repeat(32);

  @TempDir
  private Path folder;
  private final String repo = SharedServer.aName();
  private FaultProxy proxy;
  private AgwpClient client;
  private ServerProcess own;
  private final LinkedBlockingQueue<String> losses = new LinkedBlockingQueue<>();

  @BeforeEach
  void serve() {
    serve(SharedServer.uri());
  }

  private void serve(URI server) {
    proxy = new FaultProxy(server);
    client = AgwpClient.builder(proxy.uri()).build();
  }

  @AfterEach
  void stop() {
    client.close();
    proxy.close();
    if (own != null) {
      own.close();
    }
  }

  /** For a test that does something to it. */
  private ServerProcess anOwnServer() {
    stop();
    own = ServerProcess.start(folder);
    serve(own.uri());
    return own;
  }

  @Test
  void a_lease_is_renewed_while_it_is_open_and_given_back_when_it_is_closed() {
    try (FileLease lease = lease("alice", 6).acquire()) {
      OffsetDateTime first = lease.lease().getExpiresAt();
      await().atMost(Duration.ofSeconds(60)).until(() -> stored().getExpiresAt().isAfter(first.plusSeconds(3)));
      assertThat(stored().getState()).isEqualTo("held");
      assertThat(lease.isLost()).isFalse();
    }
    assertThat(stored().getState()).isEqualTo("released");
    assertThat(losses).isEmpty();
  }

  @Test
  void a_lease_that_somebody_else_ended_is_told_lost_once_and_not_given_back() throws InterruptedException {
    try (FileLease lease = lease("alice", 6).acquire()) {
      client.releaseLease(lease.lease().getLeaseId(), new ReleaseLeaseRequest().holder("alice").fencingToken(lease.fencingToken()));

      assertThat(losses.poll(60, TimeUnit.SECONDS)).contains("released");
      assertThat(lease.isLost()).isTrue();
    }
    assertThat(losses).isEmpty();
    assertThat(proxy.seen().stream().filter(request -> request.line().contains("/release"))).hasSize(1);
  }

  @Test
  @Extended
  void a_lease_is_lost_once_it_has_expired_while_the_server_cannot_be_reached_and_not_before() throws InterruptedException {
    try (FileLease lease = lease("alice", 3).acquire()) {
      long held = System.nanoTime();
      proxy.faults(request -> Fault.DROP_REQUEST);

      assertThat(losses.poll(60, TimeUnit.SECONDS)).contains("could not be renewed");
      WallClock.check(() -> assertThat(Duration.ofNanos(System.nanoTime() - held)).isBetween(Duration.ofMillis(1900), Duration.ofSeconds(20)));
      assertThat(lease.isLost()).isTrue();
    }
  }

  @Test
  void a_lease_is_lost_once_it_has_expired_while_the_source_of_the_token_hangs() throws InterruptedException {
    AtomicReference<CompletableFuture<String>> token = new AtomicReference<>(CompletableFuture.completedFuture("any"));
    try (AgwpClient waiting = AgwpClient.builder(proxy.uri()).token(() -> token.get().join()).build();
        FileLease lease = FileLease.builder(waiting, repo, "alice", List.of("a")).ttlSeconds(2).onLost(losses::add).acquire()) {
      token.set(new CompletableFuture<>());

      String why = losses.poll(30, TimeUnit.SECONDS);
      token.get().complete("any");

      assertThat(why).contains("could not be renewed");
      assertThat(lease.isLost()).isTrue();
    }
  }

  @Test
  void a_lease_is_lost_once_it_has_expired_whatever_the_source_of_the_token_throws() throws InterruptedException {
    AtomicReference<Supplier<String>> source = new AtomicReference<>(() -> "any");
    try (AgwpClient failing = AgwpClient.builder(proxy.uri()).token(() -> source.get().get()).build();
        FileLease lease = FileLease.builder(failing, repo, "alice", List.of("a")).ttlSeconds(2).onLost(losses::add).acquire()) {
      // No RuntimeException, as an IOException that Kotlin throws is none.
      source.set(() -> {
        throw new IOError(null);
      });

      assertThat(losses.poll(30, TimeUnit.SECONDS)).contains("could not be renewed");
      assertThat(lease.isLost()).isTrue();
    }
  }

  @Test
  void a_thread_that_was_interrupted_gives_its_lease_back_and_stays_interrupted() {
    FileLease lease = lease("alice", 600).acquire();
    Thread.currentThread().interrupt();

    lease.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(stored().getState()).isEqualTo("released");
  }

  @ParameterizedTest
  @EnumSource(names = {"PAGE_404", "PAGE_408"})
  void the_page_of_a_proxy_ends_neither_the_wait_for_a_lease_nor_its_release(Fault page) {
    FileLease first = lease("alice", 600).acquire();
    AtomicInteger acquires = new AtomicInteger();
    proxy.faults(request -> (request.line().contains("/release") ? proxy.count("/release") == 1 : acquires.incrementAndGet() == 2)
        ? page : Fault.PASS);
    CompletableFuture<FileLease> second = CompletableFuture.supplyAsync(lease("bob", 600).maxWait(Duration.ofMinutes(1))::acquire);
    await().atMost(Duration.ofSeconds(60)).until(() -> acquires.get() >= 2);

    first.close();

    second.join().close();
  }

  @Test
  void a_renewal_without_an_answer_is_no_loss() {
    AtomicInteger renewals = new AtomicInteger();
    proxy.faults(request -> request.line().contains("/renew") && renewals.incrementAndGet() % 2 == 1 ? Fault.DROP_ANSWER : Fault.PASS);
    try (FileLease lease = lease("alice", 9).acquire()) {
      await().atMost(Duration.ofSeconds(60)).until(() -> renewals.get() >= 4);

      assertThat(lease.isLost()).isFalse();
    }
    assertThat(losses).isEmpty();
  }

  @Test
  void a_lease_whose_answer_was_lost_is_not_stranded() {
    AtomicInteger acquires = new AtomicInteger();
    proxy.faults(request -> request.line().contains("POST /v1/leases ") && acquires.incrementAndGet() == 1 ? Fault.DROP_ANSWER : Fault.PASS);

    try (FileLease lease = lease("alice", 60).acquire()) {
      assertThat(lease.fencingToken()).isEqualTo(1);
    }
    assertThat(acquires).hasValue(2);
  }

  @Test
  void a_lease_that_went_to_another_before_its_answers_came_is_waited_for_again() {
    AtomicInteger answers = new AtomicInteger();
    proxy.beforeAnswers(request -> {
      int answer = answers.incrementAndGet();
      if (answer == 1) {
        await().until(() -> isOlder(request, 1_100));
      } else if (answer == 2) {
        assertThat(request.line()).contains("/renew");
        bobHasItOnceItExpires();
      }
    });

    try (FileLease lease = lease("alice", 2).maxWait(Duration.ofMinutes(1)).acquire()) {
      assertThat(lease.fencingToken()).as("after that of Bob").isEqualTo(3);
    }
  }

  @Test
  @Thorough
  void a_lease_that_cannot_be_renewed_is_lost_in_time_to_stop_before_another_gets_it() throws InterruptedException {
    // A first call is slow, and its time would pass for the grace.
    lease("alice", 60).acquire().close();
    try (FileLease lease = lease("alice", 12).grace(Duration.ofDays(1)).acquire()) {
      proxy.faults(request -> Fault.DROP_REQUEST);

      assertThat(losses.poll(60, TimeUnit.SECONDS)).contains("could not be renewed");
      assertThat(Duration.between(OffsetDateTime.now(), lease.lease().getExpiresAt())).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(9));
    }
  }

  @Test
  void who_is_always_answered_too_late_for_a_lease_gives_it_back_and_says_so() {
    proxy.beforeAnswers(request -> await().until(() -> request.line().contains("/release") || isOlder(request, 1_100)));

    AgwpException late = catchThrowableOfType(AgwpException.class, () -> lease("alice", 1).maxWait(Duration.ofDays(1)).acquire());

    assertThat(late).isInstanceOf(NoAnswerException.class).hasMessageContaining("too slow to keep a lease of 1 s;");
    assertThat(stored().getState()).isEqualTo("released");
  }

  @Test
  void a_lease_that_turns_out_to_have_gone_to_another_is_told_lost_and_its_listener_may_wait_for_another_close() {
    AtomicReference<FileLease> held = new AtomicReference<>();
    // As System.exit waits for a shutdown hook.
    held.set(lease("alice", 3600).onLost(why -> {
      CompletableFuture.runAsync(held.get()::close, task -> new Thread(task).start()).orTimeout(30, TimeUnit.SECONDS).join();
      losses.add(why);
    }).acquire());
    client.renewLease(held.get().lease().getLeaseId(), new RenewLeaseRequest().holder("alice").fencingToken(1L).ttlSeconds(1));
    bobHasItOnceItExpires();

    held.get().close();

    assertThat(losses).singleElement().asString().contains("an overlapping lease has since been granted");
    assertThat(held.get().isLost()).isTrue();
  }

  @Test
  void a_lease_is_given_back_though_one_connection_has_gone_silent() {
    FileLease lease = lease("alice", 3600).acquire();
    proxy.faults(request -> proxy.count("/release") == 1 && request.line().contains("/release") ? Fault.STALLED_BODY : Fault.PASS);

    lease.close();

    assertThat(stored().getState()).isEqualTo("released");
  }

  @Test
  void who_waits_gets_the_lease_when_it_is_free_and_is_told_who_holds_it_when_it_stays_taken() {
    FileLease first = lease("alice", 60).acquire();
    AgwpException refused = catchThrowableOfType(AgwpException.class, () -> lease("bob", 60).maxWait(Duration.ofSeconds(1)).acquire());
    assertThat(refused.reason()).isEqualTo("lease_held");
    assertThat(refused).hasMessageContaining("local|alice");

    CompletableFuture<FileLease> waiting = CompletableFuture.supplyAsync(() -> lease("bob", 60).maxWait(Duration.ofMinutes(5)).acquire());
    await().atMost(Duration.ofSeconds(60)).until(() -> proxy.seen().stream().anyMatch(request -> request.body().contains("\"wait_seconds\":60")));
    first.close();

    try (FileLease second = waiting.orTimeout(60, TimeUnit.SECONDS).join()) {
      assertThat(second.fencingToken()).isEqualTo(2);
    }
  }

  @Test
  void who_would_wait_for_ever_waits_at_the_server_too() {
    FileLease first = lease("alice", 60).acquire();
    CompletableFuture<FileLease> waiting = CompletableFuture.supplyAsync(lease("bob", 60).maxWait(ChronoUnit.FOREVER.getDuration())::acquire);
    await().atMost(Duration.ofSeconds(60)).until(() -> proxy.seen().stream().anyMatch(request -> request.body().contains("\"wait_seconds\":60")));

    first.close();

    waiting.orTimeout(60, TimeUnit.SECONDS).join().close();
  }

  @Test
  void a_change_is_integrated_once_though_its_answer_was_lost() {
    AtomicInteger integrates = new AtomicInteger();
    proxy.faults(request -> request.line().contains("/v1/integrations") && integrates.incrementAndGet() == 1 ? Fault.DROP_ANSWER : Fault.PASS);
    try (FileLease lease = lease("alice", 60).acquire()) {
      Integration integration = client.integrate(new IntegrateRequest().repo(repo).holder("alice").changeDigest(DIGEST)
          .paths(List.of("a/b")).fencingTokens(List.of(lease.fencingToken())));

      assertThat(integration.getSequence()).isEqualTo(1);
      assertThat(client.getIntegration(integration.getIntegrationId())).isEqualTo(integration);
      assertThat(client.listIntegrations(new ListIntegrationsQuery().repo(repo)).getIntegrations()).containsExactly(integration);
    }
  }

  @Test
  @Thorough
  void who_asks_a_server_that_does_not_answer_gives_up_after_10_seconds() throws IOException {
    try (ServerSocket hung = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        AgwpClient asking = AgwpClient.builder(URI.create("http://127.0.0.1:" + hung.getLocalPort())).build()) {
      long began = System.nanoTime();

      AgwpException gaveUp = catchThrowableOfType(AgwpException.class,
          () -> FileLease.builder(asking, "r", "alice", List.of("a/")).maxWait(Duration.ofDays(1)).acquire());

      assertThat(Duration.ofNanos(System.nanoTime() - began)).isBetween(Duration.ofMillis(9_900), Duration.ofSeconds(20));
      assertThat(gaveUp).isInstanceOf(NoAnswerException.class);
    }
  }

  @Test
  @Thorough
  void who_waits_when_the_server_stops_answering_gives_up_10_seconds_after_the_wait() {
    ServerProcess server = anOwnServer();
    lease("alice", 3600).acquire();
    long began = System.nanoTime();
    CompletableFuture<AgwpException> waiting = CompletableFuture.supplyAsync(() -> catchThrowableOfType(AgwpException.class,
        () -> lease("bob", 60).maxWait(Duration.ofSeconds(3)).acquire()));
    await().atMost(Duration.ofSeconds(60)).until(() -> proxy.count("POST /v1/leases ") == 3);

    server.suspend();

    assertThat(waiting.orTimeout(60, TimeUnit.SECONDS).join()).isInstanceOf(NoAnswerException.class);
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(20));
  }

  @Test
  void who_is_told_of_a_loss_is_not_interrupted_when_the_lease_is_closed_meanwhile() {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
    FileLease lease = lease("alice", 6).onLost(why -> {
      closed.join();
      wasInterrupted.complete(Thread.interrupted());
    }).acquire();
    client.releaseLease(lease.lease().getLeaseId(), new ReleaseLeaseRequest().holder("alice").fencingToken(lease.fencingToken()));
    await().atMost(Duration.ofMinutes(1)).until(lease::isLost);

    lease.close();

    closed.complete(null);
    assertThat(wasInterrupted.join()).isFalse();
  }

  @Test
  @Thorough
  void a_lease_is_given_back_in_5_seconds_or_not_at_all() {
    ServerProcess server = anOwnServer();
    FileLease lease = lease("alice", 3600).acquire();
    server.suspend();
    long began = System.nanoTime();

    lease.close();

    assertThat(Duration.ofNanos(System.nanoTime() - began)).isBetween(Duration.ofMillis(4_900), Duration.ofSeconds(15));
  }

  @Test
  void a_lease_is_given_back_to_a_server_that_was_away_for_two_seconds() {
    FileLease lease = lease("alice", 3600).acquire();
    long began = System.nanoTime();
    proxy.faults(request -> System.nanoTime() - began < TimeUnit.SECONDS.toNanos(2) ? Fault.DROP_REQUEST : Fault.PASS);

    lease.close();

    assertThat(stored().getState()).isEqualTo("released");
  }

  private FileLease.Builder lease(String holder, int ttlSeconds) {
    return FileLease.builder(client, repo, holder, List.of("a/")).ttlSeconds(ttlSeconds).onLost(losses::add);
  }

  private static boolean isOlder(FaultProxy.Seen request, long ms) {
    return System.nanoTime() - request.nanos() > TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private void bobHasItOnceItExpires() {
    try (AgwpClient direct = AgwpClient.builder(SharedServer.uri()).build()) {
      FileLease.builder(direct, repo, "bob", List.of("a/")).maxWait(Duration.ofMinutes(1)).acquire().close();
    }
  }

  private Lease stored() {
    return client.listLeases(new ListLeasesQuery().repo(repo)).getLeases().get(0);
  }
}

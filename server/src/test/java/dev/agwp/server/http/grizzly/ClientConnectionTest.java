package dev.agwp.server.http.grizzly;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.http.CallLimits;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.spec.Contract;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server looks whether the client of a call that waits is still there by reading from its connection, on threads that may come late. */
final class ClientConnectionTest {
  private final WaitingCalls calls = new WaitingCalls();
  private HttpListener server;
  private Socket client;

  private record Call(BooleanSupplier gone, CompletableFuture<String> answer) {}

  /** Each waits until the test answers it. */
  @Path("waits")
  public static final class WaitingCalls {
    private final BlockingQueue<Call> come = new LinkedBlockingQueue<>();

    @GET
    public CompletionStage<String> waits(@Context RequestContext context) {
      Call call = new Call(context.client()::hasDisconnected, new CompletableFuture<>());
      come.add(call);
      return call.answer();
    }
  }

  @BeforeEach
  void connect() throws IOException {
    server = HttpListener.start("127.0.0.1", 0, Limits.of(10, 10), CallLimits.DEFAULT, null, AllowedOrigins.NONE, Contract.load(),
        new SimpleMeterRegistry(), List.of(calls));
    client = new Socket("127.0.0.1", server.port());
    client.setSoTimeout(20_000);
    // Else a request that is sent ahead would not leave before the answer has come.
    client.setTcpNoDelay(true);
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    server.stop(0);
  }

  @Test
  void a_look_that_comes_after_the_answer_takes_nothing_of_a_later_request() throws IOException, InterruptedException {
    Call first = call();
    answer(first);
    // Nothing is read while this one waits, so the next lies there as one does that has just come.
    Call second = call();
    send("/nothing");

    assertThat(first.gone().getAsBoolean()).isFalse();

    assertThat(answer(second)).doesNotContain("Connection: close");
    assertThat(RawHttp.answer(client.getInputStream())).startsWith("HTTP/1.1 404");
  }

  @Test
  void a_request_sent_ahead_does_not_hide_that_its_client_has_ended_and_the_answer_before_it_is_the_last() throws IOException, InterruptedException {
    Call waiting = call();
    // More bytes than there will be looks.
    send("/" + "x".repeat(2_000));
    assertThat(waiting.gone().getAsBoolean()).isFalse();

    client.shutdownOutput();

    await().until(waiting.gone()::getAsBoolean);
    assertThat(answer(waiting)).contains("Connection: close");
    assertThat(client.getInputStream().read()).as("the end, and no reset").isEqualTo(-1);
  }

  @Test
  void a_client_that_has_left_is_seen_to_be_gone_whatever_it_was_answered_before() throws IOException, InterruptedException {
    answer(call());
    Call waiting = call();
    assertThat(waiting.gone().getAsBoolean()).isFalse();

    client.close();

    await().until(waiting.gone()::getAsBoolean);
    waiting.answer().complete("to nobody");
  }

  private Call call() throws IOException, InterruptedException {
    send("/waits");
    return calls.come.take();
  }

  private void send(String path) throws IOException {
    client.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(US_ASCII));
  }

  private String answer(Call call) throws IOException {
    call.answer().complete("done");
    String answer = RawHttp.answer(client.getInputStream());
    assertThat(answer).startsWith("HTTP/1.1 200").endsWith("done");
    return answer;
  }
}

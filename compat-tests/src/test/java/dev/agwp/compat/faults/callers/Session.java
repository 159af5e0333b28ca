package dev.agwp.compat.faults.callers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import dev.agwp.compat.faults.history.History;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import okhttp3.ConnectionPool;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.awaitility.Awaitility;

/**
 * One caller, who goes to another replica when one does not answer, and now and then without a reason. It never asks twice by itself: what became
 * of a call is for the checker to find out.
 */
public final class Session implements AutoCloseable {
  /** Not the client of the JDK, which takes as much of a processor for a call as the server does. */
  private static final OkHttpClient HTTP = new OkHttpClient.Builder().retryOnConnectionFailure(false).readTimeout(Duration.ZERO).build();
  private static final MediaType JSON = MediaType.get("application/json");
  public static final Duration PATIENCE = Duration.ofSeconds(2);
  /** Longer than a server takes to refuse what it cannot do. */
  public static final Duration MUCH_PATIENCE = Duration.ofSeconds(15);
  private static final Duration FOUND_AGAIN_WITHIN = Duration.ofSeconds(60);
  /** After a call without an answer. */
  private static final Duration REST = Duration.ofMillis(20);
  private static final int CALLS_OF_ONE = 20;
  private static final int REFUSED = 400;
  private static final int NOBODY_KNOWS = 500;

  public final Random random;
  private final List<URI> servers;
  private final OkHttpClient http;
  private int server;
  private final History history;

  public Session(List<URI> servers, History history, long seed) {
    this(servers, history, seed, PATIENCE);
  }

  public Session(List<URI> servers, History history, long seed, Duration patience) {
    this.servers = servers;
    this.http = HTTP.newBuilder().connectionPool(new ConnectionPool()).callTimeout(patience).build();
    this.history = history;
    this.random = new Random(seed);
    this.server = random.nextInt(servers.size());
  }

  /** For calls that nobody judges. */
  public static Session patient(URI server) {
    return new Session(List.of(server), new History(), 0, MUCH_PATIENCE);
  }

  public static ObjectNode body() {
    return History.JSON.createObjectNode();
  }

  /** Posts what it is given, and keeps what came of it. */
  public Call post(String path, ObjectNode body, String subject, Action action, String by, Long token, String said) {
    return ask(new Request.Builder().post(RequestBody.create(body.toString().getBytes(StandardCharsets.UTF_8), JSON)), path,
        new Call(subject, action, by, token, body.path("request_id").textValue(), said, 0, 0, null, null));
  }

  /** Of which no checker is told. */
  public Call post(String path, ObjectNode body) {
    return post(path, body, null, null, null, null, null);
  }

  public Call get(String path, String subject) {
    return ask(new Request.Builder(), path, new Call(subject, Action.GET, null, null, null, null, 0, 0, null, null));
  }

  /** Reads one part of an attempt's log. */
  Call readLog(String jobId, long attempt, long offset) {
    return ask(new Request.Builder(), "/v1/jobs/" + jobId + "/log?attempt=" + attempt + "&offset=" + offset,
        new Call(jobId, Action.READ_LOG, null, attempt, null, String.valueOf(offset), 0, 0, null, null));
  }

  /** As {@link #get}, until there is an answer: replicas may still be finding their database again. */
  public Call answered(String path) {
    return answered(path, () -> get(path, null));
  }

  static Call answered(String what, Callable<Call> read) {
    return Awaitility.await("an answer to " + what).atMost(FOUND_AGAIN_WITHIN).pollInterval(Duration.ofMillis(100)).pollDelay(Duration.ZERO)
        .pollInSameThread().until(read, call -> call.answer() != Answer.UNKNOWN);
  }

  private Call ask(Request.Builder request, String path, Call asked) {
    long began = History.nowNanos();
    JsonNode told = MissingNode.getInstance();
    Answer answer = Answer.UNKNOWN;
    try (Response response = http.newCall(request.url(servers.get(server) + path).build()).execute()) {
      byte[] bytes = response.body().bytes();
      told = response.header("Content-Type", "").contains("json") ? History.JSON.readTree(bytes) : body().put("digest", Sha256.of(bytes));
      answer = response.code() < REFUSED ? Answer.OK : response.code() < NOBODY_KNOWS ? Answer.REFUSED : Answer.UNKNOWN;
    } catch (IOException none) {
      LockSupport.parkNanos(REST.toNanos());
    }
    long ended = answer == Answer.UNKNOWN ? Call.NEVER : History.nowNanos();
    if (answer == Answer.UNKNOWN || random.nextInt(CALLS_OF_ONE) == 0) {
      server = (server + 1) % servers.size();
    }
    return new Call(asked.subject(), asked.action(), asked.by(), asked.token(), asked.requestId(), asked.said(), began, ended, answer, told);
  }

  public Call keep(Call call) {
    history.add(call);
    return call;
  }

  @Override
  public void close() {
    http.connectionPool().evictAll();
  }
}

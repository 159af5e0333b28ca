package dev.agwp.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.LostClaimException;
import dev.agwp.sdk.NoAnswerException;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.WorkerListener;
import dev.agwp.sdk.model.Job;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

/**
 * The Java SDK as the harness drives it: one JSON object a line, in and out. A process of its own, on the SDK of today or of a release,
 * so it asks for what older ones lack by reflection.
 */
public final class JavaDriver {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
  private final Map<String, Running> running = new ConcurrentHashMap<>();
  private final Map<String, AgwpClient> clients = new HashMap<>();
  private final List<Worker> workers = new ArrayList<>();

  /** The latest claim of a job, and what its handler is to do. */
  private record Running(ClaimedJob job, BlockingQueue<JsonNode> orders) {}

  public static void main(String[] args) throws IOException {
    JavaDriver driver = new JavaDriver();
    driver.tell(event("ready"));
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      driver.obey(JSON.readTree(line));
    }
    driver.close().join();
    System.exit(0);
  }

  private void obey(JsonNode order) {
    switch (order.get("do").asText()) {
      case "start" -> start(order);
      case "finish", "postpone", "burn", "step", "children", "step_beside_children", "sleep", "wait_for_signal" ->
          runningOf(order).ifPresent(handler -> handler.orders().add(order));
      case "progress" -> runningOf(order)
          .ifPresent(handler -> handler.job().progress(order.get("percent").asInt(), order.path("message").asText(null)));
      case "log" -> runningOf(order).ifPresent(handler -> handler.job().log().print(order.get("text").asText()));
      case "close" -> close().thenRun(() -> tell(event("closed")));
      case "clock" -> tell(event("clock").put("id", order.path("id").asInt()).put("now_ms", System.currentTimeMillis()));
      case "call" -> tell(Calls.answer(order).put("id", order.path("id").asInt()));
      case "enqueue_sum", "enqueue_sample", "enqueue_named", "await_job", "await_result", "sign", "verify", "send_signal", "schedule_sum" ->
          tell(typedCommand(order).put("id", order.path("id").asInt()));
      case "serve" -> {
        JavaTypedJobs.serve(order, jobId -> tell(event("claimed").put("job_id", jobId)));
        System.exit(0);
      }
      default -> throw new IllegalArgumentException(order.toString());
    }
  }

  private static ObjectNode typedCommand(JsonNode order) {
    try {
      return event("answer").set("body", JavaTypedJobs.answer(order));
    } catch (AgwpException failed) {
      return event("invalid").put("message", failed.getMessage());
    }
  }

  private Optional<Running> runningOf(JsonNode order) {
    return Optional.ofNullable(running.get(order.get("job_id").asText()));
  }

  private void start(JsonNode order) {
    List<String> queues = new ArrayList<>();
    order.get("queues").forEach(queue -> queues.add(queue.asText()));
    AgwpClient client = clients.computeIfAbsent(order.get("server").asText(), server -> AgwpClient.builder(URI.create(server)).build());
    Worker.Builder builder = Worker.builder(client, order.get("label").asText(), queues)
        .leaseSeconds(order.path("lease_seconds").asInt(60))
        .waitSeconds(order.path("wait_seconds").asInt(2))
        .concurrency(order.path("concurrency").asInt(1))
        .grace(Duration.ofSeconds(order.path("grace_seconds").asInt()))
        .listener(new Told());
    if (order.path("require_fencing").asBoolean()) {
      Newer.call(builder, "requireFencing");
    }
    // Released SDKs lack these methods, and no test of theirs sets the options.
    if (order.has("prefetch")) {
      builder.prefetch(order.get("prefetch").asInt());
    }
    if (order.has("max_pending_reports")) {
      builder.maxPendingReports(order.get("max_pending_reports").asInt());
    }
    if (order.has("log_stack_traces")) {
      builder.logStackTraces(order.get("log_stack_traces").asBoolean());
    }
    if (order.has("max_abandoned_handlers")) {
      builder.maxAbandonedHandlers(order.get("max_abandoned_handlers").asInt());
    }
    Worker worker = builder.handler(job -> handle(job, order));
    workers.add(worker);
    CompletableFuture.runAsync(worker::run, command -> daemon(command).start()).whenComplete((nothing, failed) -> {
      ObjectNode ended = event("ended");
      if (failed != null) {
        Throwable cause = failed.getCause() == null ? failed : failed.getCause();
        ended.put("error", cause.getMessage()).put("type", cause.getClass().getSimpleName().replace("Exception", ""));
      }
      tell(ended);
    });
    tell(event("started"));
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "driver-worker");
    thread.setDaemon(true);
    return thread;
  }

  private Outcome handle(ClaimedJob job, JsonNode start) throws Exception {
    Running mine = new Running(job, new LinkedBlockingQueue<>());
    running.put(job.id(), mine);
    ObjectNode claimed = event("claimed").put("job_id", job.id()).put("attempts", job.attempts()).put("fencing_token", job.attempts());
    if (Newer.call(job, "scheduledFor") instanceof Instant time) {
      claimed.put("scheduled_for_ms", time.toEpochMilli());
    }
    tell(claimed);
    try {
      if (start.path("quick").asBoolean() && !Boolean.TRUE.equals(job.payload().get("hold"))) {
        return Outcome.passed(null);
      }
      JsonNode order = next(mine, start);
      for (; !List.of("finish", "postpone").contains(order.get("do").asText()); order = next(mine, start)) {
        boolean continues = switch (order.get("do").asText()) {
          case "burn" -> {
            burn(job, Path.of(order.get("until").asText()));
            yield true;
          }
          case "sleep", "wait_for_signal" -> JavaWaits.execute(job, order, this::tell);
          default -> JavaSteps.execute(job, order, this::tell);
        };
        if (!continues) {
          return Outcome.passed(null);
        }
      }
      return order.get("do").asText().equals("postpone") ? Outcome.postpone(Duration.ofSeconds(order.get("delay_seconds").asInt())) : outcome(order);
    } finally {
      running.remove(job.id(), mine);
    }
  }

  private JsonNode next(Running handler, JsonNode start) throws InterruptedException {
    if (start.path("blocking").asBoolean() && !start.path("stubborn").asBoolean()) {
      return nextUninterruptibly(handler);
    }
    try {
      return handler.orders().take();
    } catch (InterruptedException cancelled) {
      tell(event("stopped").put("job_id", handler.job().id()));
      if (start.path("stubborn").asBoolean()) {
        return next(handler, start);
      }
      throw cancelled;
    }
  }

  private static JsonNode nextUninterruptibly(Running handler) {
    CompletableFuture<JsonNode> next = new CompletableFuture<>();
    daemon(new FutureTask<>(() -> next.complete(handler.orders().take()))).start();
    return next.join();
  }

  /** On the common pool, which a worker might count on too. */
  private void burn(ClaimedJob job, Path until) {
    Runnable spin = () -> {
      while (!Files.exists(until)) {
        Thread.onSpinWait();
      }
    };
    IntStream.range(0, ForkJoinPool.getCommonPoolParallelism()).forEach(thread -> ForkJoinPool.commonPool().execute(spin));
    tell(event("burning").put("job_id", job.id()));
    spin.run();
  }

  private static Outcome outcome(JsonNode order) {
    String text = order.path("summary").asText(null);
    return switch (order.get("outcome").asText()) {
      case "passed" -> attested(Outcome.passed(text), order);
      case "failed" -> attested(Outcome.failed(text), order);
      case "retry" -> Outcome.retry("again", text, Duration.ofSeconds(order.path("retry_delay_seconds").asInt()));
      default -> throw new IllegalStateException("as the harness asked", new IOException("disk full"));
    };
  }

  private static Outcome attested(Outcome outcome, JsonNode order) {
    return order.has("attestation")
        ? outcome.withAttestation("text/plain", order.get("attestation").asText().getBytes(StandardCharsets.UTF_8)) : outcome;
  }

  /** Beside the reading of orders: a handler may be told to finish within the grace. */
  private CompletableFuture<Void> close() {
    List<Worker> closing = List.copyOf(workers);
    workers.clear();
    clients.clear();
    return CompletableFuture.runAsync(() -> closing.forEach(Worker::close), command -> daemon(command).start());
  }

  private static ObjectNode event(String name) {
    return JSON.createObjectNode().put("event", name);
  }

  private synchronized void tell(ObjectNode event) {
    out.println(event);
  }

  private final class Told implements WorkerListener {
    @Override
    public void reported(Job job, Outcome outcome) {
      tell(event("reported").put("job_id", job.getJobId()).put("outcome", outcome.verdictWord()));
    }

    @Override
    public void released(Job job) {
      tell(event("released").put("job_id", job.getJobId()));
    }

    @Override
    public void lost(Job job, String why) {
      tell(event("lost").put("job_id", job.getJobId()).put("why", why));
    }

    @Override
    public void unknown(Job job, Outcome outcome) {
      tell(event("unknown").put("job_id", job.getJobId()));
    }

    @Override
    public void unavailable(AgwpException problem) {
      tell(event("unavailable"));
    }
  }

  /** One call of the client by its operationId. */
  private static final class Calls {
    private static final Map<String, AgwpClient> CLIENTS = new ConcurrentHashMap<>();

    private static AgwpClient client(JsonNode order) {
      AgwpClient.Builder builder = AgwpClient.builder(URI.create(order.get("server").asText()));
      return order.has("token") ? builder.token(order.get("token").asText()).build()
          : CLIENTS.computeIfAbsent(order.get("server").asText(), server -> builder.build());
    }

    private static ObjectNode answer(JsonNode order) {
      try {
        AgwpClient client = client(order);
        Method operation = Newer.operation(order.get("operation").asText());
        if (operation == null) {
          return event("missing");
        }
        Object answer = Newer.call(client, operation, order);
        ObjectNode event = event("answer");
        event.set("body", answer instanceof byte[] bytes ? JSON.createObjectNode().put("body", bytes) : Newer.SDK_JSON.valueToTree(answer));
        return event;
      } catch (AgwpException refused) {
        String type = refused instanceof LostClaimException ? "LostClaim" : refused instanceof NoAnswerException ? "NoAnswer" : "Agwp";
        return event("refused").put("type", type).put("code", refused.code()).put("status", refused.status())
            .put("detail", refused.getMessage()).put("reason", (String) Newer.call(refused, "reason"));
      } catch (IllegalArgumentException malformed) {
        return event("invalid").put("message", malformed.getMessage());
      }
    }
  }
}

package dev.agwp.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.attestation.SigningKey;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobFailedException;
import dev.agwp.sdk.JobMiddleware;
import dev.agwp.sdk.JobResultException;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobStatement;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.OpenTelemetryMiddleware;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Schedule;
import dev.agwp.sdk.model.Signal;
import io.opentelemetry.api.trace.Span;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The typed job commands of drivers.md. {@link JavaDriver} loads this class only for those commands, because older SDKs lack the API. */
final class JavaTypedJobs {
  private static final String SUMMARY = "found 2 problems";
  private static final Map<String, JobType<JavaSample>> LENIENT_SAMPLE_TYPES = new HashMap<>();

  record Sum(long a, long b) {}

  record Script(String action, @Nullable String until, @Nullable String key) {}

  record Quotient(long quotient, long remainder) {}

  private JavaTypedJobs() {}

  /** Runs a command that has a response, and returns the response's body. */
  static ObjectNode answer(JsonNode order) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    String key = order.path("key").asText();
    return switch (order.get("do").asText()) {
      case "enqueue_sum" -> enqueueSum(order, body);
      case "enqueue_sample" -> enqueueSample(order, body);
      case "enqueue_named" -> body.put("job_id", enqueueNamed(order).getJobId());
      case "send_signal" -> body.put("job_id", sendSignal(order).getJobId());
      case "schedule_sum" -> body.put("schedule", scheduleSum(order).getSchedule());
      case "await_result" -> awaitResult(order, body);
      case "await_job" -> body.put("state", awaitJob(order).getState());
      case "sign" -> body.put("envelope", new String(DsseEnvelope.sign(bytes(order, "statement"), SigningKey.ofPem(key)).toJson(), UTF_8));
      case "verify" -> body.put("signed", DsseEnvelope.parse(bytes(order, "envelope")).isSignedBy(VerificationKey.ofPem(key)));
      default -> throw new IllegalArgumentException(order.toString());
    };
  }

  /** Returns after a signal. {@code onWait} receives the ID of each job that starts to wait. */
  static void serve(JsonNode order, Consumer<String> onWait) {
    JobTypeWithResult<Script, Quotient> signed =
        JobType.of(order.get("script_queue").asText(), Script.class).named("signed").returning(Quotient.class);
    JobRouter router = new JobRouter().use(new OpenTelemetryMiddleware()).use(logging("outer")).use(logging("inner"))
        .handle(sumType(order.get("sum_queue").asText()), (sum, job) -> {
          job.log().print("sum");
          return sum.a() + sum.b();
        })
        .handle(productType(order.get("sum_queue").asText()), (sum, job) -> sum.a() * sum.b())
        .handle(quotientType(order.get("sum_queue").asText()), (sum, job) -> {
          if (sum.b() == 0) {
            throw new JobFailedException("division by zero");
          }
          return new Quotient(sum.a() / sum.b(), sum.a() % sum.b());
        })
        .handleOutcome(signed, (script, job) -> {
          Quotient result = new Quotient(3, 1);
          SigningKey key = SigningKey.ofPem(Files.readString(Path.of(script.key())));
          return signed.passed(result).withAttestation(JobStatement.passed(job).with("output", result).sign(key));
        })
        .handle(JobType.of(order.get("sample_queue").asText(), JavaSample.class), (sample, job) -> sample.describe())
        .handle(JobType.of(order.get("script_queue").asText(), Script.class), (script, job) -> run(script, job, onWait));
    if (order.has("wire_queue")) {
      new JavaWireTypes(router, order.get("wire_queue").asText()).register();
    }
    try (AgwpClient client = client(order)) {
      Worker.builder(client, "typed", router.queues()).concurrency(2).leaseSeconds(3).grace(Duration.ofSeconds(order.get("grace_seconds").asInt()))
          .handler(router).runUntilSignal();
    }
  }

  private static @Nullable Object run(Script script, ClaimedJob job, Consumer<String> onWait) throws IOException, InterruptedException {
    return switch (script.action()) {
      case "object" -> Map.of("ok", true);
      case "list" -> List.of(1, 2);
      case "nothing" -> null;
      case "return_failed" -> Outcome.failed(SUMMARY);
      case "raise_failed" -> throw new JobFailedException(SUMMARY);
      case "error" -> throw new IOException("disk full");
      case "leak" -> throw new IOException(script.key());
      case "huge" -> "x".repeat(300_000);
      case "nan" -> Double.NaN;
      case "nul" -> "a\0b";
      case "trace" -> Span.current().getSpanContext().getTraceId();
      case "attest" -> Outcome.passed(null).withAttestation(JobStatement.passed(job).sign(SigningKey.ofPem(Files.readString(Path.of(script.key())))));
      case "wait" -> {
        onWait.accept(job.id());
        while (!Files.exists(Path.of(script.until()))) {
          Thread.sleep(20);
        }
        yield null;
      }
      default -> throw new IllegalArgumentException(script.action());
    };
  }

  private static JobMiddleware logging(String name) {
    return (job, next) -> {
      job.log().print(name + "(");
      String end = "!)";
      try {
        Outcome outcome = next.run(job);
        end = ")";
        return outcome;
      } finally {
        job.log().print(end);
      }
    };
  }

  private static ObjectNode enqueueSum(JsonNode order, ObjectNode body) {
    JobType<Sum> type = sumType(order.get("queue").asText());
    Sum sum = new Sum(order.get("a").asLong(), order.get("b").asLong());
    try (AgwpClient client = client(order)) {
      EnqueueJobRequest request = type.request(sum);
      return switch (order.path("via").asText()) {
        case "outbox" -> body.put("row", type.outboxJson(sum, job -> job.sequenceKey("sums")));
        case "idempotent" -> {
          body.put("job_id", client.enqueueJob(request).getJobId());
          client.enqueueJobs(List.of(request, request));
          yield body;
        }
        case "unidentified" -> body.put("job_id", client.withIdempotentEnqueue(false).enqueueJob(request).getJobId());
        default -> body.put("job_id",
            (order.has("priority") ? client.enqueueJob(request.priority(order.get("priority").asInt())) : client.enqueue(type, sum)).getJobId());
      };
    }
  }

  private static ObjectNode enqueueSample(JsonNode order, ObjectNode body) {
    JobType<JavaSample> type = order.get("strict").asBoolean() ? JobType.of(order.get("queue").asText(), JavaSample.class)
        : LENIENT_SAMPLE_TYPES.computeIfAbsent(order.get("queue").asText(), queue -> JobType.of(queue, JavaSample.class).strict(false));
    JavaSample sample = JavaSample.of(order.get("field").asText(), order.get("value").asText());
    try (AgwpClient client = client(order)) {
      return body.put("job_id", client.enqueue(type, sample).getJobId());
    } catch (IllegalArgumentException rejected) {
      return body.put("rejected", rejected.getMessage());
    }
  }

  private static Job enqueueNamed(JsonNode order) {
    try (AgwpClient client = client(order)) {
      return client.enqueue(namedType(order), new Sum(order.get("a").asLong(), order.get("b").asLong()));
    }
  }

  private static Signal sendSignal(JsonNode order) {
    String name = order.get("name").asText();
    Quotient value = new Quotient(order.get("quotient").asLong(), order.get("remainder").asLong());
    try (AgwpClient client = client(order)) {
      return order.has("job_id") ? client.signal(order.get("job_id").asText(), name, value)
          : client.signalByKey(order.get("queue").asText(), order.get("unique_key").asText(), name, value);
    }
  }

  private static Schedule scheduleSum(JsonNode order) {
    Sum sum = new Sum(order.get("a").asLong(), order.get("b").asLong());
    try (AgwpClient client = client(order)) {
      return client.updateSchedule(order.get("schedule").asText(), sumType(order.get("queue").asText()).schedule(order.get("cron").asText(), sum));
    }
  }

  private static ObjectNode awaitResult(JsonNode order, ObjectNode body) {
    try (AgwpClient client = client(order)) {
      Duration timeout = Duration.ofSeconds(order.get("timeout_seconds").asInt());
      return body.putPOJO("result", client.awaitResult(namedType(order), order.get("job_id").asText(), timeout));
    } catch (JobResultException.Timeout failed) {
      return body.put("error", "timeout").put("message", failed.getMessage());
    } catch (JobResultException.NotPassed failed) {
      return body.put("error", "not_passed").put("message", failed.getMessage());
    } catch (JobResultException.InvalidResult failed) {
      return body.put("error", "invalid_result").put("message", failed.getMessage());
    }
  }

  private static JobTypeWithResult<Sum, ?> namedType(JsonNode order) {
    String queue = order.get("queue").asText();
    return order.get("type").asText().equals("product") ? productType(queue) : quotientType(queue);
  }

  private static JobTypeWithResult<Sum, Long> productType(String queue) {
    return JobType.of(queue, Sum.class).named("product").returning(long.class);
  }

  private static JobTypeWithResult<Sum, Quotient> quotientType(String queue) {
    return JobType.of(queue, Sum.class).named("quotient").returning(Quotient.class);
  }

  private static Job awaitJob(JsonNode order) {
    try (AgwpClient client = client(order)) {
      return client.awaitJob(order.get("job_id").asText(), Duration.ofSeconds(order.get("timeout_seconds").asInt()));
    }
  }

  private static JobType<Sum> sumType(String queue) {
    return JobType.of(queue, Sum.class).withDefaults(job -> job.priority(7).maxAttempts(3L));
  }

  private static AgwpClient client(JsonNode order) {
    return AgwpClient.builder(URI.create(order.get("server").asText())).build();
  }

  private static byte[] bytes(JsonNode order, String field) {
    return order.get(field).asText().getBytes(UTF_8);
  }
}

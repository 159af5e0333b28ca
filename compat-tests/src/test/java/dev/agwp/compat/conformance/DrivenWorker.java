package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.compat.Driver;
import dev.agwp.compat.Operation;
import dev.agwp.compat.Releases;
import dev.agwp.compat.conformance.table.ConformanceTable;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.SharedServer;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** A worker in one language, told by the test how its jobs end, on a real server behind a proxy that sees every request. */
@ExtendWith(ConformanceTable.class)
abstract class DrivenWorker implements ConformanceTable.Column {
  static final String LABEL = "w1";
  static final Duration WITHIN = Duration.ofSeconds(40);
  static final String COMPLETE_MANY = "/v1/jobs/complete ";
  static final String HEARTBEAT_MANY = "/v1/jobs/heartbeat ";
  static final int REPORTS_OF_A_MOMENT = 10;
  /** Well above the 100 ms below which a worker claims ahead. */
  private static final Duration SLOW_HANDLER = Duration.ofMillis(400);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final YAMLMapper YAML =
      YAMLMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();
  private static final List<Operation> OPERATIONS = Operation.of(Releases.contract(Releases.CURRENT));
  /** To start a process, and to warm it up, takes more than most scenarios do. */
  private static final Map<String, Queue<Driver>> IDLE = new ConcurrentHashMap<>();

  final String language;
  final String queue = SharedServer.aName();
  AgwpClient client;
  FaultProxy proxy;
  Driver driver;

  DrivenWorker(String language) {
    this.language = language;
  }

  @Override
  public String language() {
    return language;
  }

  /** Those there is a driver for; of them only those that {@code -Dlanguages=go,python} names. */
  static List<String> languages() {
    String asked = System.getProperty("languages");
    return Driver.languages().stream().filter(language -> asked == null || List.of(asked.split(",")).contains(language)).toList();
  }

  @BeforeEach
  void drive() {
    driveOn(SharedServer.uri());
  }

  void driveOn(URI server) {
    client = AgwpClient.builder(server).build();
    proxy = new FaultProxy(server);
    driver = Objects.requireNonNullElseGet(idle().poll(), () -> Driver.of(language));
  }

  @AfterEach
  void end() {
    proxy.faults(request -> Fault.PASS);
    try {
      driver.reset();
      idle().add(driver);
    } catch (AssertionError | UncheckedIOException broken) {
      driver.kill();
      throw broken;
    } finally {
      proxy.close();
      client.close();
    }
  }

  private Queue<Driver> idle() {
    return IDLE.computeIfAbsent(language, key -> new ConcurrentLinkedQueue<>());
  }

  /** Lends an idle driver of any language, for commands that start no worker. */
  static void withDriver(String language, Consumer<Driver> use) {
    Queue<Driver> idle = IDLE.computeIfAbsent(language, key -> new ConcurrentLinkedQueue<>());
    Driver lent = Objects.requireNonNullElseGet(idle.poll(), () -> Driver.of(language));
    try {
      use.accept(lent);
    } finally {
      idle.add(lent);
    }
  }

  @AfterAll
  static void endDrivers() {
    IDLE.values().forEach(idle -> Stream.generate(idle::poll).takeWhile(Objects::nonNull).forEach(Driver::close));
  }

  String enqueue() {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();
  }

  List<String> enqueue(int jobs) {
    return client.enqueueJobs(IntStream.range(0, jobs).mapToObj(i -> new EnqueueJobRequest().queue(queue)).toList()).stream()
        .map(job -> job.getJobId()).toList();
  }

  /** Enqueues the jobs with descending priorities, so that they are claimed in this order. */
  List<String> enqueueInOrder(List<EnqueueJobRequest> requests) {
    return client.enqueueJobs(IntStream.range(0, requests.size()).mapToObj(i -> requests.get(i).queue(queue).priority(-i)).toList()).stream()
        .map(Job::getJobId).toList();
  }

  List<String> enqueueInOrder(int jobs) {
    return enqueueInOrder(Stream.generate(EnqueueJobRequest::new).limit(jobs).toList());
  }

  ObjectNode startAt(URI at, int leaseSeconds) {
    return Driver.start(at, LABEL, queue, leaseSeconds);
  }

  void start(int leaseSeconds) {
    start(leaseSeconds, 1);
  }

  void start(int leaseSeconds, int concurrency) {
    start(startAt(proxy.uri(), leaseSeconds).put("concurrency", concurrency));
  }

  void start(ObjectNode order) {
    driver.send(order);
    driver.await("started");
  }

  JsonNode claimed(String jobId, int attempts) {
    return driver.await("claimed",
        event -> event.get("job_id").asText().equals(jobId) && event.get("attempts").asInt() == attempts);
  }

  /** Waits until the jobs have started, and lets their handlers run for so long that the worker does not batch adaptively. */
  void runSlowly(List<String> jobs) {
    jobs.forEach(jobId -> claimed(jobId, 1));
    await().pollDelay(SLOW_HANDLER).until(() -> true);
  }

  /** The jobs of the driver's events of one kind, in order. */
  List<String> jobsOf(String event) {
    return driver.events().stream().filter(each -> each.get("event").asText().equals(event)).map(each -> each.get("job_id").asText()).toList();
  }

  void progress(String jobId, int percent, String message) {
    driver.send(Driver.order("progress").put("job_id", jobId).put("percent", percent).put("message", message));
  }

  void finish(String jobId, String outcome) {
    driver.send(Driver.order("finish").put("job_id", jobId).put("outcome", outcome).put("retry_delay_seconds", 0));
  }

  void reported(String jobId) {
    driver.await("reported", event -> event.get("job_id").asText().equals(jobId));
  }

  /** The heartbeats for a job that came so far, alone or with others. */
  List<FaultProxy.Seen> heartbeats(String jobId) {
    return proxy.seen().stream().filter(request -> request.line().contains("/heartbeat ") && (request.line() + request.body()).contains(jobId))
        .toList();
  }

  void awaitMoreHeartbeats(String jobId, int more) {
    awaitHeartbeats(jobId, heartbeats(jobId).size() + more);
  }

  void awaitHeartbeats(String jobId, int inAll) {
    await("heartbeats").atMost(WITHIN).until(() -> heartbeats(jobId).size() >= inAll);
  }

  /** The first claim of the job was held until now, and ends it. */
  void assertKeptToItsEnd(String jobId) {
    finish(jobId, "passed");
    reported(jobId);
    assertThat(client.getJob(jobId).getAttempts()).isEqualTo(1);
    assertThat(driver.told("lost")).isFalse();
  }

  void faults(String linePart, Fault... first) {
    Queue<Fault> left = new ConcurrentLinkedQueue<>(List.of(first));
    proxy.faults(request -> request.line().contains(linePart) ? Objects.requireNonNullElse(left.poll(), Fault.PASS) : Fault.PASS);
  }

  List<String> bodies(String linePart) {
    return proxy.seen().stream().filter(request -> request.line().contains(linePart)).map(FaultProxy.Seen::body).toList();
  }

  List<JsonNode> jsonBodies(String linePart) {
    return bodies(linePart).stream().map(DrivenWorker::json).toList();
  }

  private static JsonNode json(String body) {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  void finishUntilReportsShareACall() {
    long before = proxy.count(COMPLETE_MANY);
    await().atMost(WITHIN).pollInSameThread().until(() -> {
      finishAndAwait(enqueue(REPORTS_OF_A_MOMENT));
      return proxy.count(COMPLETE_MANY) > before;
    });
  }

  List<FaultProxy.Seen> callsOf(String linePart) {
    return proxy.seen().stream().filter(request -> request.line().contains(linePart)).toList();
  }

  void finishAndAwait(List<String> jobs) {
    jobs.forEach(jobId -> claimed(jobId, 1));
    jobs.forEach(jobId -> finish(jobId, "passed"));
    jobs.forEach(this::reported);
    assertThat(jobs).extracting(client::getJob).extracting(Job::getAttempts).containsOnly(1L);
  }

  /** By the SDK under test, with parameters and fields of the request in one {@link #message}. */
  JsonNode call(String id, String fields) {
    JsonNode told = callAt(SharedServer.uri(), id, fields);
    assertThat(told.get("event").asText()).as("%s: %s", id, told).isEqualTo("answer");
    return told.get("body");
  }

  /** As {@link #call}, but returns the driver's whole event, which may be an error. */
  JsonNode callAt(URI server, String id, String fields) {
    Operation operation = OPERATIONS.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
    ObjectNode given = message(fields);
    Map<String, JsonNode> parameters = given.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    ObjectNode request = operation.request() == null ? null : given.remove(operation.pathParameters());
    return driver.ask(new Operation.Call(operation, parameters, request).order(server.toString(), "json", request));
  }

  /** @param fields as YAML has them in braces; QUEUE stands for the queue of this test */
  ObjectNode message(String fields) {
    try {
      return (ObjectNode) YAML.readTree("{" + fields.replace("QUEUE", queue) + "}");
    } catch (JsonProcessingException mistyped) {
      throw new UncheckedIOException(mistyped);
    }
  }

  static void awaitLatch(CountDownLatch latch) {
    try {
      assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }
}

package dev.agwp.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.WorkerListener;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.sdk.testing.TestServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

@CiTier
@Timeout(value = 3, unit = TimeUnit.MINUTES)
final class WorkerLifecycleTest {
  record Task(boolean blocks) {}

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final JobTypeWithResult<Task, String> TASK = JobType.of("tasks", Task.class).returning(String.class);

  @AutoClose
  private static final TestServer SERVER = TestServer.start();

  private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(AgwpAutoConfiguration.class))
      .withPropertyValues("agwp.server=" + SERVER.uri()).withUserConfiguration(Tasks.class);

  static class Tasks implements AutoCloseable {
    final CountDownLatch started = new CountDownLatch(1);
    final CountDownLatch proceed = new CountDownLatch(1);
    volatile boolean closed;

    @Bean
    static JobTypeWithResult<Task, String> task() {
      return TASK;
    }

    @AgwpHandler
    String run(Task task, ClaimedJob job) throws InterruptedException {
      if (task.blocks()) {
        started.countDown();
        proceed.await();
      }
      return closed ? "bean closed" : job.job().getClaimedBy();
    }

    @Override
    public void close() {
      closed = true;
    }
  }

  @Test
  void worker_runs_jobs_and_restarts_with_the_context() {
    runner.withPropertyValues("spring.application.name=My shop").run(context -> {
      context.stop();
      context.start();
      AgwpClient client = context.getBean(AgwpClient.class);

      assertThat(client.awaitResult(TASK, client.enqueue(TASK, new Task(false)).getJobId(), PATIENCE)).matches("local\\|My-shop-[0-9a-f]{8}");
      assertThat(health(context)).isEqualTo(Health.up().withDetails(Map.of("worker", "running", "server", "reachable")).build());
    });
  }

  @Test
  void shutdown_drains_before_beans_are_destroyed() {
    runner.withPropertyValues("agwp.worker.label=draining", "agwp.worker.grace=2m").run(context -> {
      String jobId = SERVER.client().enqueue(TASK, new Task(true)).getJobId();
      Tasks tasks = context.getBean(Tasks.class);
      WorkerLifecycle worker = context.getBean(WorkerLifecycle.class);
      tasks.started.await();

      Thread closing = new Thread(context::close);
      closing.start();
      await().atMost(PATIENCE).until(() -> !closing.isAlive() || (!worker.isRunning() && closing.getState() == Thread.State.TIMED_WAITING));
      tasks.proceed.countDown();
      closing.join();

      assertThat(SERVER.client().awaitResult(TASK, jobId, Duration.ZERO)).isEqualTo("local|draining");
      assertThat(tasks.closed).isTrue();
    });
  }

  @Test
  void job_that_outlasts_the_grace_period_is_released() {
    CompletableFuture<Job> released = new CompletableFuture<>();
    runner.withPropertyValues("agwp.worker.grace=0").withBean(WorkerListener.class, () -> new WorkerListener() {
      @Override
      public void released(Job job) {
        released.complete(job);
      }
    }).run(context -> {
      SERVER.client().enqueue(TASK, new Task(true));
      context.getBean(Tasks.class).started.await();
    });

    assertThat(released).isCompleted();
    assertThat(SERVER.client().getJob(released.join().getJobId()).getState()).isEqualTo("queued");
    SERVER.client().cancelJob(released.join().getJobId());
  }

  @ParameterizedTest
  @CsvSource({"agwp.tries-max=5, true", "agwp.idempotent-enqueue=false, false"})
  void enqueue_has_a_request_id_by_default(String property, boolean hasRequestId) throws Exception {
    try (FaultProxy proxy = new FaultProxy(SERVER.uri())) {
      runner.withPropertyValues("agwp.server=" + proxy.uri(), "agwp.worker.enabled=false", property)
          .run(context -> context.getBean(AgwpClient.class).enqueue(JobType.of("unhandled", Task.class), new Task(false)));

      assertThat(proxy.seen().stream().anyMatch(request -> request.body().contains("\"request_id\""))).isEqualTo(hasRequestId);
    }
  }

  @ParameterizedTest
  @CsvSource({"agwp.worker.concurrency=1, true", "agwp.worker.adaptive-batching=false, false"})
  void worker_claims_ahead_unless_adaptive_batching_is_off(String property, boolean claimsAhead) {
    try (FaultProxy proxy = new FaultProxy(SERVER.uri())) {
      List<Job> jobs = Stream.generate(() -> SERVER.client().enqueue(TASK, new Task(false))).limit(40).toList();

      runner.withPropertyValues("agwp.server=" + proxy.uri(), property)
          .run(context -> jobs.forEach(job -> SERVER.client().awaitResult(TASK, job.getJobId(), PATIENCE)));

      assertThat(proxy.seen().stream().anyMatch(request -> request.body().contains("max_jobs_ahead"))).isEqualTo(claimsAhead);
    }
  }

  @Test
  void queue_without_a_handler_fails_startup() {
    runner.withPropertyValues("agwp.worker.queues=tasks,other").run(context -> assertThat(context).getFailure()
        .hasRootCauseMessage("agwp.worker.queues lists other, which has no handler; the handlers' queues are [tasks]"));
  }

  @Test
  void health_reports_a_failed_worker_and_an_unreachable_server(@TempDir Path directory) {
    String database = "jdbc:sqlite:" + directory.resolve("agwp.db");
    List<String> create = Command.java("-jar", System.getenv("AGWP_SERVER_JAR"), "token", "create", "--db", database, "--principal", "producer",
        "--scope", "enqueue");
    String token = Command.run(directory, create).orThrow().lines().filter(line -> line.matches("agwp_\\S+")).findFirst().orElseThrow();
    try (ServerProcess server = ServerProcess.start(Path.of(System.getenv("AGWP_SERVER_JAR")), database)) {
      ApplicationContextRunner secured = runner.withPropertyValues("agwp.server=" + server.uri(), "agwp.token=" + token);

      secured.run(context -> {
        await().atMost(PATIENCE).until(() -> context.getBean(WorkerLifecycle.class).failure() != null);
        assertThat(health(context).getStatus()).isEqualTo(Status.DOWN);
        assertThat(health(context).getDetails()).containsEntry("server", "reachable");
        assertThat(health(context).getDetails().get("worker")).asString().startsWith("failed: ").contains("scope");
      });
      secured.withPropertyValues("agwp.worker.enabled=false", "agwp.token=wrong")
          .run(context -> assertThat(health(context).getStatus()).isEqualTo(Status.DOWN));
      secured.withPropertyValues("agwp.worker.enabled=false").run(context -> {
        assertThat(health(context)).isEqualTo(Health.up().withDetail("server", "reachable").build());
        server.stop();
        assertThat(health(context).getStatus()).isEqualTo(Status.DOWN);
        assertThat(health(context).getDetails().get("server")).asString().startsWith("failed: ");
      });
    }
  }

  private static Health health(ApplicationContext context) {
    return context.getBean("agwpHealthIndicator", HealthIndicator.class).health();
  }
}

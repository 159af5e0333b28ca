package dev.agwp.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.JobType;
import dev.agwp.sdk.testing.TestServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Runs an application in its own JVM, because a failed worker may end that JVM. */
@CiTier
final class ExitStatusTest {
  record Task(String name) {}

  private static final JobType<Task> TASK = JobType.of("tasks", Task.class).named("task");

  @AutoClose
  private static final TestServer SERVER = TestServer.start();

  @TempDir
  private Path directory;

  /** Closes itself normally once its worker has stopped or its handler has started. */
  @ImportAutoConfiguration({AgwpAutoConfiguration.class, TomcatServletWebServerAutoConfiguration.class})
  static class Application {
    private static final CompletableFuture<Void> STARTED = new CompletableFuture<>();

    public static void main(String[] arguments) throws InterruptedException {
      try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, arguments)) {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
          while (thread.getName().equals("agwp-worker") && thread.isAlive() && !STARTED.isDone()) {
            thread.join(50);
          }
        }
        System.out.println("Health: " + context.getBean(HealthIndicator.class).health());
      }
    }

    @Bean
    static JobType<Task> task() {
      return TASK;
    }

    @AgwpHandler
    void ignoreInterrupts(Task task) {
      STARTED.complete(null);
      new CompletableFuture<Void>().join();
    }
  }

  @ParameterizedTest
  @CsvSource({"none, '', 1", "none, false, 0", "servlet, '', 0", "servlet, true, 1"})
  void failed_worker_ends_only_a_dedicated_application_by_default(String webType, String exitOnFailure, int status) throws IOException {
    String output = run(status, "--agwp.server=" + SERVER.uri() + "/wrong", "--spring.main.web-application-type=" + webType,
        "--agwp.worker.exit-on-failure=" + exitOnFailure);

    assertThat(output).containsPattern("ERROR .* worker exiting stopped: ");
    if (status == 0) {
      assertThat(output).contains("Health: DOWN {worker=failed: ");
    }
  }

  @Test
  void abandoned_handler_fails_a_dedicated_application() throws IOException {
    String jobId = SERVER.client().enqueue(TASK, new Task("endless")).getJobId();

    String output = run(1, "--agwp.server=" + SERVER.uri(), "--spring.main.web-application-type=none", "--agwp.worker.grace=0",
        "--agwp.worker.cleanup-timeout=0");

    assertThat(output).containsPattern("ERROR .*" + jobId);
  }

  private String run(int expectedStatus, String... arguments) throws IOException {
    Path log = directory.resolve("application.log");
    List<String> command = new ArrayList<>(Command.java("-cp", System.getProperty("java.class.path"), Application.class.getName(),
        "--server.address=127.0.0.1", "--server.port=0", "--agwp.worker.label=exiting"));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(2));
      String output = Files.readString(log);
      assertThat(process.exitValue()).as(output).isEqualTo(expectedStatus);
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}

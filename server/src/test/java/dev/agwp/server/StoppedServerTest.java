package dev.agwp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A server can be started and stopped in a JVM that goes on, as tests do a thousand times. */
final class StoppedServerTest {

  @EveryDatabase
  void a_server_that_has_stopped_leaves_no_thread_behind(TestDatabase database) throws InterruptedException, ExecutionException {
    try (database) {
      ThreadGroup its = new ThreadGroup("one server");
      FutureTask<Api> start = new FutureTask<>(database::serve);
      new Thread(its, start).start();
      start.get().get("/healthz");
      assertThat(threads(its)).contains("agwp-calls");

      start.get().server().close();

      await().untilAsserted(() -> assertThat(threads(its)).noneMatch(name -> name.matches("agwp.*|HttpServer.*")));
    }
  }

  private static List<String> threads(ThreadGroup group) {
    return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getThreadGroup() == group).map(Thread::getName).toList();
  }
}

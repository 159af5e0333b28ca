package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.glassfish.grizzly.http.server.NetworkListener;

/** Workers that wait for a server to come back call it as soon as its port is open, which is before it has started all. */
final class FirstCallTest {
  @EveryDatabase
  void a_completion_is_taken_in_the_moment_in_which_the_port_opens(TestDatabase database) {
    String jobId = database.serve().aClaimedJob("w");

    Api.Answer answer = asThePortOpens(database, api -> api.call("complete", jobId, "w"));

    assertThat(answer.ok().get("state").asText()).isEqualTo("succeeded");
  }

  @EveryDatabase
  void the_limit_of_a_queue_holds_from_that_moment_on(TestDatabase database) {
    Api other = database.serve();
    other.aClaimedJob("w");
    other.aQueuedJob();
    other.patch("/v1/queues/q", "{\"concurrency_limit\": 1}").ok();

    Api.Answer answer = asThePortOpens(database, api -> api.post("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"v\"}"));

    assertThat(answer.ok().get("jobs")).isEmpty();
  }

  /** Grizzly logs the address on the thread that starts the server, which stands still there until the call is answered. */
  private static Api.Answer asThePortOpens(TestDatabase database, Function<Api, Api.Answer> call) {
    List<Api.Answer> answers = new ArrayList<>();
    Thread starter = Thread.currentThread();
    Logger log = Logger.getLogger(NetworkListener.class.getName());
    log.setLevel(Level.INFO);
    log.setFilter(line -> {
      if (Thread.currentThread() == starter) {
        answers.add(call.apply(Api.at(URI.create("http://" + line.getParameters()[0]))));
      }
      return false;
    });
    try {
      database.serve();
    } finally {
      log.setLevel(null);
      log.setFilter(null);
    }
    return answers.get(0);
  }
}

package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Seen;
import dev.agwp.sdk.testing.SharedServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A worker on a server of this build, with every request it sends seen on its way. */
abstract class WorkerOnServer {
  static final Predicate<Seen> CLAIM = request -> request.line().contains("/claim ");

  final String queue = SharedServer.aName();
  FaultProxy proxy;
  AgwpClient producer;
  private AgwpClient client;
  final CountDownLatch finish = new CountDownLatch(1);
  final List<String> handled = new CopyOnWriteArrayList<>();
  final List<String> heard = new CopyOnWriteArrayList<>();
  final List<String> whyLost = new CopyOnWriteArrayList<>();
  Worker worker;
  Thread running;

  @BeforeEach
  void serve() {
    proxy = new FaultProxy(SharedServer.uri());
    producer = AgwpClient.builder(SharedServer.uri()).build();
    client = AgwpClient.builder(proxy.uri()).requestTimeout(Duration.ofSeconds(20)).triesMax(2).build();
  }

  @AfterEach
  void stop() {
    if (worker != null) {
      worker.close();
    }
    client.close();
    producer.close();
    proxy.close();
  }

  Outcome workUntilFinish(ClaimedJob job) throws InterruptedException {
    handled.add(job.id());
    finish.await();
    return Outcome.passed(null);
  }

  List<String> enqueue(int jobs) {
    return IntStream.range(0, jobs).mapToObj(i -> producer.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId()).toList();
  }

  String enqueue(EnqueueJobRequest request) {
    return producer.enqueueJob(request.queue(queue)).getJobId();
  }

  Worker.Builder builder(int leaseSeconds) {
    return Worker.builder(client, "w1", List.of(queue)).leaseSeconds(leaseSeconds).waitSeconds(20).grace(Duration.ZERO)
        .listener(new Heard());
  }

  void run(Worker runs) {
    worker = runs;
    running = new Thread(runs::run, "worker");
    running.setDaemon(true);
    running.start();
  }

  List<Seen> seen(Predicate<Seen> kind) {
    return proxy.seen().stream().filter(kind).toList();
  }

  Job awaitState(String jobId, String state) {
    return await().atMost(Duration.ofSeconds(20)).until(() -> producer.getJob(jobId), job -> state.equals(job.getState()));
  }

  static void awaitLatch(CountDownLatch latch) {
    try {
      assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private final class Heard implements WorkerListener {
    @Override
    public void released(Job job) {
      heard.add("released " + job.getJobId());
    }

    @Override
    public void lost(Job job, String why) {
      whyLost.add(why);
      heard.add("lost " + job.getJobId());
    }

    @Override
    public void unavailable(AgwpException problem) {
      heard.add("unavailable");
    }
  }
}

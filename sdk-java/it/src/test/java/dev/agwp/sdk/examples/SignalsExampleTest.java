package dev.agwp.sdk.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.SignalTimeoutException;
import dev.agwp.sdk.TestJob;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.testing.SharedServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SignalsExampleTest {
  record Order(int id) {}

  record Payment(String receipt) {}

  private static final JobTypeWithResult<Order, String> FULFIL = JobType.of("orders", Order.class).named("fulfil").returning(String.class);

  private final JobRouter router = new JobRouter().handle(FULFIL, this::fulfil);

  // tag::signals
  String fulfil(Order order, ClaimedJob job) {
    try {
      Payment payment = job.waitForSignal("payment", Duration.ofDays(3), Payment.class);
      job.sleep("cooling-off", Duration.ofHours(1));
      return "shipped " + order.id() + " for " + payment.receipt();
    } catch (SignalTimeoutException unpaid) {
      return "cancelled " + order.id();
    }
  }
  // end::signals

  @Test
  void a_paid_order_ships_and_an_unpaid_order_is_cancelled() {
    TestJob paid = TestJob.of(FULFIL.request(new Order(42))).withSignal("payment", new Payment("r-77"));

    assertEquals(FULFIL.passed("shipped 42 for r-77"), paid.run(router));
    assertEquals(List.of(new TestJob.Sleep("cooling-off", Duration.ofHours(1), null)), paid.sleeps());
    assertEquals(FULFIL.passed("cancelled 42"), TestJob.of(FULFIL.request(new Order(42))).run(router));
  }

  @Test
  void the_payment_reaches_the_order_by_its_key() {
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
        Worker worker = Worker.builder(client, "test", router.queues()).handler(router)) {
      String jobId = client.enqueueJob(FULFIL.request(new Order(42)).uniqueKey("order-42")).getJobId();
      // tag::send
      client.signalByKey("orders", "order-42", "payment", new Payment("r-77"));
      // end::send
      worker.runOne();

      assertEquals("cooling-off", client.getJob(jobId).getWaitingStep());
      client.cancelJob(jobId);
    }
  }

  @Test
  void the_schedule_has_the_typed_job() {
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      // tag::schedule
      client.updateSchedule("weekly-order", FULFIL.schedule("0 6 * * MON", new Order(42)).timeZone("Europe/Berlin"));
      // end::schedule

      assertEquals(Map.of("id", 42), client.getSchedule("weekly-order").getJob().getPayload());
      client.removeSchedule("weekly-order");
    }
  }
}

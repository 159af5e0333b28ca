package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.sdk.testing.SharedServer;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TypedResultsTest {
  record Order(int id) {}

  record Box(Integer value) {}

  record Receipt(@Nullable String text, @Nullable BigDecimal total) {}

  private static final Order ORDER = new Order(1);

  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  private final JobType<Order> orders = JobType.of(SharedServer.aName(), Order.class).named("order");

  @AfterEach
  void closeClient() {
    client.close();
  }

  @Test
  void a_result_arrives_as_the_handler_returned_it() {
    BigDecimal exact = new BigDecimal("12345678901234567.90");

    assertArrives(orders.returning(BigDecimal.class), exact);
    assertArrives(orders.returning(Receipt.class), new Receipt("paid", exact));
    assertArrives(orders.returning(Receipt.class), new Receipt(null, null));
    assertArrives(orders.returning(Receipt.class), null);
    assertArrives(orders.returning(Box.class), new Box(3));
    assertArrives(orders.returning(int.class), 3);
    assertArrives(orders.returning(new TypeReference<List<Box>>() {}), List.of(new Box(3)));
    assertArrives(orders.returning(new TypeReference<Map<String, Integer>>() {}), Map.of("value", 3));
  }

  @Test
  void a_result_of_another_type_is_invalid_even_if_every_field_is_optional() {
    String jobId = run(new JobRouter().handle(orders, (order, job) -> 14));

    assertThatExceptionOfType(JobResultException.InvalidResult.class)
        .isThrownBy(() -> client.awaitResult(orders.returning(Receipt.class), jobId, Duration.ZERO))
        .withMessageStartingWith("the result of job " + jobId + " does not decode: result.value: ");
  }

  @Test
  void a_missing_result_is_invalid_for_a_primitive_type() {
    String jobId = run(new JobRouter().handle(orders, (order, job) -> null));

    assertFails(JobResultException.InvalidResult.class, orders, jobId,
        "the result of job " + jobId + " does not decode: there is no result, and the result type cannot be null");
  }

  @Test
  void a_job_that_has_not_passed_has_no_result() {
    String failed = run(new JobRouter().handle(orders, (order, job) -> Outcome.failed(null)));
    String dead = run(new JobRouter().handle(orders, (order, job) -> Outcome.giveUp("no_stock", "sold out")));
    String waiting = client.enqueue(orders, ORDER).getJobId();

    assertFails(JobResultException.NotPassed.class, orders, failed, "job " + failed + " failed");
    assertFails(JobResultException.NotPassed.class, orders, dead, "job " + dead + " is dead: no_stock: sold out");
    assertFails(JobResultException.Timeout.class, orders, waiting, "job " + waiting + " has not finished");
    client.cancelJob(waiting);
    assertFails(JobResultException.NotPassed.class, orders, waiting, "job " + waiting + " was cancelled");
  }

  @Test
  void named_and_unnamed_job_types_do_not_match() {
    JobType<Order> unnamed = JobType.of(orders.queue(), Order.class);
    String withType = client.enqueue(orders, ORDER).getJobId();
    String withoutType = client.enqueue(unnamed, ORDER).getJobId();

    assertFails(JobResultException.InvalidResult.class, unnamed, withType, "job " + withType + " has the type order, but no type was expected");
    assertFails(JobResultException.InvalidResult.class, orders, withoutType, "job " + withoutType + " has no type, but the type order was expected");
  }

  @Test
  void a_result_that_would_not_arrive_as_sent_makes_the_job_dead() {
    Outcome ambiguous = TestJob.of(orders.request(ORDER)).run(new JobRouter().handle(orders.returning(Object.class), (order, job) -> 14));
    Outcome missing =
        TestJob.of(orders.request(ORDER)).run(new JobRouter().handleOutcome(orders.returning(int.class), (order, job) -> Outcome.passed("done")));

    assertThat(List.of(ambiguous, missing)).extracting(Outcome::reason).containsOnly("invalid_result");
    assertThat(ambiguous.text()).contains("the result for queue " + orders.queue() + " would not arrive as sent");
    assertThat(missing.text()).contains("there is no result, and the result type cannot be null");
  }

  private <R> void assertArrives(JobTypeWithResult<Order, R> type, R result) {
    String jobId = run(new JobRouter().handle(type, (order, job) -> result));

    assertThat(client.awaitResult(type, jobId, Duration.ZERO)).isEqualTo(result);
  }

  private void assertFails(Class<? extends JobResultException> error, JobType<Order> type, String jobId, String message) {
    assertThatExceptionOfType(error).isThrownBy(() -> client.awaitResult(type.returning(int.class), jobId, Duration.ZERO)).withMessage(message)
        .extracting(JobResultException::job).extracting(Job::getJobId).isEqualTo(jobId);
  }

  private String run(JobRouter router) {
    String jobId = client.enqueue(orders, ORDER).getJobId();
    try (Worker worker = Worker.builder(client, "w", router.queues()).handler(router)) {
      worker.runOne();
    }
    return jobId;
  }
}

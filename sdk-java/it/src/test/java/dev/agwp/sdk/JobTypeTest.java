package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.SharedServer;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class JobTypeTest {
  record Invoice(UUID id, Instant due, Duration term, BigDecimal total, List<Line> lines) {}

  record Line(long itemNumber) {}

  record Empty() {}

  record Note(String text) {}

  @Test
  void a_payload_reaches_the_handler_unchanged() {
    JobType<Invoice> type = JobType.of(SharedServer.aName(), Invoice.class);
    Invoice invoice = new Invoice(UUID.randomUUID(), Instant.parse("2027-01-02T03:04:05.678Z"), Duration.ofHours(2),
        new BigDecimal("12345678901234567.80"), List.of(new Line(Long.MAX_VALUE)));
    CompletableFuture<Invoice> received = new CompletableFuture<>();
    JobRouter router = new JobRouter().handleVoid(type, (payload, job) -> received.complete(payload));
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).verbatimDecimals().build();
        Worker worker = Worker.builder(client, "w", router.queues()).handler(router)) {
      Job job = client.enqueue(type, invoice);

      assertThat(worker.runOne()).isEqualTo(Outcome.passed(null));
      assertThat(received).isCompletedWithValue(invoice);
      assertThat(job.getPayload()).containsEntry("id", invoice.id().toString()).containsEntry("due", "2027-01-02T03:04:05.678Z")
          .containsEntry("term", "PT2H");
    }
  }

  @Test
  void an_override_changes_only_its_own_job_of_a_batch() {
    JobType<Empty> type = JobType.of(SharedServer.aName(), Empty.class).withDefaults(job -> job.priority(7)).withDefaults(job -> job.maxAttempts(2L));
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build()) {
      List<Job> jobs = client.enqueueJobs(List.of(type.request(new Empty()).priority(0), type.request(new Empty())));

      assertThat(jobs).extracting(job -> job.getPriority() + " " + job.getMaxAttempts()).containsExactly("0 2", "7 2");
    }
  }

  @Test
  void an_outbox_row_that_the_server_would_reject_is_an_error() {
    JobType<Note> type = JobType.of("q", Note.class);
    Note valid = new Note("a");

    assertThatIllegalArgumentException().isThrownBy(() -> type.outboxJson(new Note("a\0"))).withMessageContaining("payload: it contains U+0000");
    assertThatIllegalArgumentException().isThrownBy(() -> type.outboxJson(new Note("x".repeat(300_000)))).withMessageContaining("limit is 262144");
    assertThatIllegalArgumentException().isThrownBy(() -> type.outboxJson(valid, job -> job.uniqueKey("\0"))).withMessageContaining("U+0000");
    assertThatIllegalArgumentException().isThrownBy(() -> type.outboxJson(valid, job -> job.sequenceKey(""))).withMessageContaining("sequence_key");
    assertThatIllegalArgumentException().isThrownBy(() -> type.outboxJson(valid, job -> job.queue("two words"))).withMessageContaining("queue");
  }

  @Test
  void a_payload_must_be_an_object() {
    assertThatIllegalArgumentException().isThrownBy(() -> JobType.of("q", String.class).request("text"))
        .withMessage("a payload must be written as a JSON object, such as a record; got java.lang.String");
  }

  @Test
  void a_custom_mapper_converts_payloads_and_results_and_can_forbid_unknown_fields() {
    JobType<Line> type = JobType.of("q", Line.class).withMapper(new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE));
    JobRouter router = new JobRouter().handle(type, (line, job) -> line);

    assertThat(TestJob.of(type.request(new Line(4))).run(router).result()).isEqualTo(Map.of("item_number", 4L));
    assertThat(TestJob.of(type.request(new Line(4)).putPayloadItem("extra", 1)).run(router).reason()).isEqualTo("invalid_payload");
  }
}

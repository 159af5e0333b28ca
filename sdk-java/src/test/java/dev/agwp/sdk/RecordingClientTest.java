package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.SequenceMode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RecordingClientTest {
  record Charge(BigDecimal amount) {}

  private static final JobType<Charge> UNNAMED = JobType.of("billing", Charge.class);
  private static final JobType<Charge> CHARGE = UNNAMED.named("charge");
  private static final Charge EXACT = new Charge(new BigDecimal("12345678901234567.90"));
  private static final Charge TEN = new Charge(BigDecimal.TEN);

  private final RecordingClient client = new RecordingClient();

  @Test
  void it_records_single_jobs_and_batches_in_order() {
    Job job = client.enqueue(CHARGE, EXACT);
    List<Job> batch = client.enqueueJobs(List.of(UNNAMED.request(TEN), CHARGE.request(TEN), CHARGE.request(TEN).queue("other")));

    assertThat(job).extracting(Job::getState, Job::getQueue, Job::getType, Job::getAttempts).containsExactly("queued", "billing", "charge", 0L);
    assertThat(batch).extracting(Job::getJobId).hasSize(3).doesNotHaveDuplicates().doesNotContain(job.getJobId());
    assertThat(client.requests()).extracting(EnqueueJobRequest::getType).containsExactly("charge", null, "charge", "charge");
    assertThat(client.payloads(CHARGE)).containsExactly(EXACT, TEN);
    assertThat(client.payloads(UNNAMED)).containsExactly(TEN);
    client.clear();
    assertThat(client.requests()).isEmpty();
  }

  @Test
  void jobs_in_the_mode_wait_default_to_14_attempts() {
    JobType<Charge> keyed = CHARGE.withDefaults(job -> job.sequenceKey("k"));

    List<Job> jobs = client.enqueueJobs(List.of(keyed.request(TEN), keyed.request(TEN).sequenceMode(SequenceMode.WAIT),
        keyed.request(TEN).sequenceMode(SequenceMode.REPLACE), CHARGE.request(TEN)));

    assertThat(jobs).extracting(Job::getMaxAttempts).containsExactly(14L, 14L, 5L, 5L);
  }

  @Test
  void later_changes_to_a_request_are_not_recorded() {
    EnqueueJobRequest request = CHARGE.request(EXACT);
    client.enqueueJob(request);
    request.priority(9);
    client.requests().get(0).priority(9);

    assertThat(client.requests()).containsExactly(CHARGE.request(EXACT));
  }

  @Test
  void threads_and_derived_clients_share_the_list() {
    IntStream.range(0, 100).parallel().forEach(i -> client.withIdempotentEnqueue().enqueue(CHARGE, TEN));

    assertThat(client.requests()).extracting(EnqueueJobRequest::getRequestId).hasSize(100).doesNotHaveDuplicates();
  }

  @Test
  void a_payload_that_does_not_decode_is_an_error() {
    client.enqueueJob(CHARGE.request(TEN).payload(Map.of("amount", "ten")));

    assertThatIllegalStateException().isThrownBy(() -> client.payloads(CHARGE))
        .withMessageStartingWith("a recorded job of queue billing does not decode: payload.amount: ");
  }

  @Test
  void other_operations_are_not_supported() {
    assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(() -> client.getJob("j"))
        .withMessage("a RecordingClient only enqueues jobs, and does not support GET /v1/jobs/j; use a TestServer");
  }
}

package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.RecordingServer;
import dev.agwp.sdk.testing.RecordingServer.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Custom retry policies, and what a client reveals about each response. */
final class RetryPolicyTest {
  private static final String UNAVAILABLE = "{\"code\": \"unavailable\", \"detail\": \"overloaded\"}";

  private volatile Answer response = new Answer(503, UNAVAILABLE, Map.of("Retry-After", "3600"));
  private final RecordingServer server = new RecordingServer(request -> response);
  private final List<Integer> statuses = new ArrayList<>();
  private final AgwpClient client = AgwpClient.builder(server.uri()).triesMax(1).onResponse(seen -> statuses.add(seen.statusCode())).build();

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void policy_replaces_the_number_of_tries_and_the_delays() {
    List<Duration> elapsedTimes = new ArrayList<>();
    AgwpClient patient = client.withRetryPolicy((failure, tries, elapsed) -> {
      elapsedTimes.add(elapsed);
      return tries < 3 ? Optional.of(Duration.ofMillis(20)) : Optional.empty();
    });

    AgwpException failure = catchThrowableOfType(AgwpException.class, patient::listQueues);

    assertThat(failure.retryAfter()).contains(Duration.ofHours(1));
    assertThat(statuses).containsExactly(503, 503, 503);
    assertThat(elapsedTimes.get(2)).isGreaterThanOrEqualTo(Duration.ofMillis(40));
  }

  @Test
  void policy_cannot_retry_an_unsafe_call() {
    AgwpClient eager = client.withIdempotentEnqueue(false).withRetryPolicy((failure, tries, elapsed) -> Optional.of(Duration.ZERO));

    assertThatThrownBy(() -> eager.enqueueJob(new EnqueueJobRequest().queue("q"))).hasMessage("overloaded");
    assertThat(statuses).containsExactly(503);
  }

  @Test
  void later_limit_of_tries_replaces_the_policy() {
    AgwpClient once = client.withRetryPolicy((failure, tries, elapsed) -> Optional.of(Duration.ZERO)).withTriesMax(1);

    assertThatThrownBy(once::listQueues).hasMessage("overloaded");
    assertThat(statuses).containsExactly(503);
  }

  @Test
  void failure_reports_its_source_and_whether_its_effect_is_unknown() {
    assertThat(catchThrowableOfType(AgwpException.class, client::listQueues)).returns(true, AgwpException::isFromServer)
        .returns(false, AgwpException::mayHaveBeenApplied);

    response = new Answer(504, "<p>Too late");
    assertThat(cancel()).returns(false, AgwpException::isFromServer).returns(true, AgwpException::mayHaveBeenApplied);

    response = RecordingServer.refusal(403, "permission_denied");
    assertThat(cancel()).returns(true, AgwpException::isFromServer).returns(false, AgwpException::mayHaveBeenApplied);
  }

  private AgwpException cancel() {
    return catchThrowableOfType(AgwpException.class, () -> client.cancelJob("j"));
  }
}

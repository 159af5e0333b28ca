package dev.agwp.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.http.RequestClassifier.Kind;
import dev.agwp.spec.Contract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequestClassifierTest {
  private static final Contract CONTRACT = Contract.load();
  private static final RequestClassifier CLASSIFIER = new RequestClassifier(CONTRACT);

  @ParameterizedTest
  @CsvSource({"/v1/jobs/heartbeat, HOLDER_CALL", "/v1/leases/7/renew, HOLDER_CALL", "http://agwp.example/v1/jobs/7/complete, HOLDER_CALL",
      "/v1/jobs/claim, ORDINARY", "/v1/queues/release, ORDINARY", "/v1/schedules/renew, ORDINARY", "/readyz, HEALTH_CHECK", "/metrics, METRICS",
      "/v1/jobs/7/log, ORDINARY"})
  void request_is_classified_by_its_path(String target, Kind kind) {
    assertThat(CLASSIFIER.classify(target)).isEqualTo(kind);
  }

  @Test
  void only_calls_on_a_held_claim_or_lease_are_holder_calls() {
    assertThat(CONTRACT.operations()).filteredOn(operation -> CLASSIFIER.classify(operation.path()) == Kind.HOLDER_CALL)
        .extracting(Contract.Operation::id).containsExactlyInAnyOrder("heartbeatJob", "heartbeatJobs", "completeJob", "completeJobs", "failJob",
            "failJobs", "releaseJob", "renewLease", "releaseLease");
  }
}

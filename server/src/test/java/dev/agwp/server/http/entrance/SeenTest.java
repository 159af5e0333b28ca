package dev.agwp.server.http.entrance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.Contract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SeenTest {
  @ParameterizedTest
  @CsvSource({"/v1/jobs/heartbeat, HOLDER", "/v1/leases/7/renew, HOLDER", "http://agwp.example/v1/jobs/7/complete, HOLDER",
      "/v1/jobs/claim, OTHER", "/v1/queues/release, OTHER", "/v1/schedules/renew, OTHER"})
  void only_a_call_about_a_claim_or_a_lease_is_of_a_holder(String target, Seen whose) {
    assertThat(Seen.of(target)).isEqualTo(whose);
  }

  @Test
  void each_operation_that_the_contract_gives_to_holders_goes_first() {
    assertThat(Contract.load().operations()).filteredOn(operation -> operation.node().has("x-of-holder")).isNotEmpty()
        .allMatch(operation -> Seen.of(operation.path()) == Seen.HOLDER);
  }
}

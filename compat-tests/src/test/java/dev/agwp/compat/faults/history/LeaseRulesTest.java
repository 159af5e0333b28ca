package dev.agwp.compat.faults.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the checker makes of a history of leases. */
final class LeaseRulesTest {
  @Test
  void a_change_after_the_end_of_its_lease_is_wrong_unless_a_renewal_went_unanswered() {
    Call acquired = call(Action.ACQUIRE, 1, Answer.OK, Session.body().put("acquired_at", time(1)).put("expires_at", time(2)));
    Call renewed = call(Action.RENEW, 3, Answer.UNKNOWN, Session.body());
    Call integrated = call(Action.INTEGRATE, 4, Answer.OK, Session.body().put("created_at", time(4)).put("sequence", 1));

    assertThat(new Linearization<>(new LeaseRules(), List.of(acquired, integrated)).fault()).startsWith("INTEGRATE");
    assertThat(new Linearization<>(new LeaseRules(), List.of(acquired, renewed, integrated)).fault()).isNull();
  }

  private static Call call(Action action, long at, Answer answer, JsonNode told) {
    return new Call("r", action, "h", 1L, "q", null, at, answer == Answer.UNKNOWN ? Call.NEVER : at, answer, told);
  }

  private static String time(long seconds) {
    return Instant.ofEpochSecond(seconds).toString();
  }
}

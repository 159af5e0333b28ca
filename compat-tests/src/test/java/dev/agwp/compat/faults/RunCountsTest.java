package dev.agwp.compat.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.compat.faults.RunCounts.Meanwhile;
import dev.agwp.compat.faults.Troubles.Trouble;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import dev.agwp.compat.faults.history.History;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What counts as a call, a request, and as the time of a fault. */
final class RunCountsTest {
  private final History history = new History();

  @Test
  void a_request_for_many_is_one_request_and_a_call_for_each_and_the_time_of_two_faults_counts_once() {
    answered(500, Action.HEARTBEAT, 1L);
    List.of(1L, 2L, 3L).forEach(token -> answered(1_500, Action.COMPLETE, token));
    answered(1_500, Action.CLAIM, 4L);
    answered(2_500, Action.GET, null);
    history.add(new Call("job", Action.FAIL, "w", 1L, null, null, nanos(2_600), Call.NEVER, Answer.UNKNOWN, MissingNode.getInstance()));
    List<Trouble> troubles =
        List.of(new Trouble(Fault.Kind.FULL_DISK, nanos(1_000), nanos(2_000)), new Trouble(Fault.Kind.CUT_CALLERS, nanos(1_200), nanos(3_000)));

    RunCounts counts = RunCounts.of(1, true, List.of(), new FaultRun.Result(history, troubles, List.of()));

    assertThat(counts).extracting(RunCounts::answered, RunCounts::fenced, RunCounts::fencedRequests).containsExactly(3L, 4L, 2L);
    assertThat(counts.troubled()).extracting(Meanwhile::ms, Meanwhile::answered, Meanwhile::calls, Meanwhile::unanswered)
        .containsExactly(2_000L, 2L, 4L, 1L);
  }

  private void answered(long atMs, Action action, Long token) {
    history.add(new Call("job", action, "w", token, null, null, 0, nanos(atMs), Answer.OK, MissingNode.getInstance()));
  }

  private static long nanos(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }
}

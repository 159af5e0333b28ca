package dev.agwp.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.bench.measure.Contender.Result;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PaceTest {
  private final Pace pace = new Pace();
  private final List<Integer> runs = new ArrayList<>();

  @Test
  void a_run_that_was_over_too_early_is_done_again_with_more_jobs() throws Exception {
    Result lasted = pace.lasting(20, jobs -> at(1_000, jobs));

    assertThat(runs).containsExactly(4_400, 22_000);
    assertThat(lasted.seconds()).isEqualTo(22);
  }

  @Test
  void the_next_run_is_as_long_as_the_last_one_told() throws Exception {
    pace.lasting(20, jobs -> at(1_000, jobs));
    runs.clear();

    pace.lasting(10, jobs -> at(1_050, jobs));

    assertThat(runs).containsExactly(11_000);
  }

  @Test
  void a_run_that_took_almost_no_time_does_not_make_the_next_one_huge() throws Exception {
    pace.lasting(20, jobs -> at(runs.isEmpty() ? 1_000_000 : 1_000, jobs));

    assertThat(runs).containsExactly(4_400, 44_000);
  }

  private Result at(double perSecond, int jobs) {
    runs.add(jobs);
    return new Result(jobs, jobs / perSecond);
  }
}

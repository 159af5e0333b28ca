package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The rules of steps that need no server. */
final class TestJobStepsTest {
  private static final EnqueueJobRequest REQUEST = new EnqueueJobRequest().queue("q");

  private final TestJob test = TestJob.of(REQUEST);
  private final ClaimedJob job = test.claimed();

  record Part(int rowCount) {}

  @Test
  void the_next_attempt_gets_stored_values_without_running_the_functions() throws Exception {
    List<Long> runs = new ArrayList<>();
    for (ClaimedJob attempt : List.of(job, test.nextAttempt().claimed())) {
      attempt.step("notify", () -> runs.add(attempt.attempts()));

      assertThat(attempt.step("parts", new TypeReference<List<Part>>() {}, () -> List.of(new Part((int) attempt.attempts()))))
          .containsExactly(new Part(1));
      assertThat(attempt.step("attempt", long.class, attempt::attempts)).isEqualTo(1);
    }
    assertThat(runs).containsExactly(1L);
    assertThat(test.nextAttempt().claimed().attempts()).isEqualTo(2);
  }

  @Test
  void a_name_can_be_used_again_only_after_a_failure() throws Exception {
    IOException failure = new IOException("disk full");

    assertThatThrownBy(() -> job.step("export", () -> {
      throw failure;
    })).isSameAs(failure);
    assertThat(job.step("export", String.class, () -> "done")).isEqualTo("done");
    assertThatThrownBy(() -> job.step("export", () -> {})).hasMessageContaining("export is already used");
    assertThatThrownBy(() -> job.children("export", List.of())).hasMessageContaining("export is already used");
  }

  @Test
  void a_value_that_would_change_is_not_saved() throws Exception {
    for (Object value : List.of(Instant.EPOCH, Double.NaN, new Part(1), Map.of(1, "a"))) {
      assertThatThrownBy(() -> nextAttempt().step("export", Object.class, () -> value)).isInstanceOf(InvalidStepException.class)
          .hasMessageStartingWith("step export was not saved");
    }
    assertThatThrownBy(() -> nextAttempt().step("export", int.class, () -> null)).isInstanceOf(InvalidStepException.class);

    assertThat(job.step("export", Instant.class, () -> Instant.EPOCH)).isEqualTo(Instant.EPOCH);
  }

  @Test
  void a_stored_step_of_another_kind_is_an_error() throws Exception {
    job.step("export", String.class, () -> "done");
    job.children("parts", List.of());

    assertThatThrownBy(() -> nextAttempt().step("export", Part.class, () -> new Part(1)))
        .hasMessage("the stored value of step export does not fit its type: value: expected Part");
    assertThatThrownBy(() -> nextAttempt().step("parts", () -> {})).hasMessageContaining("was saved with children");
    assertThatThrownBy(() -> nextAttempt().children("export", List.of())).hasMessageContaining("was saved with a value");
  }

  @Test
  void an_invalid_step_ends_the_job_even_if_the_handler_catches_it() {
    Outcome outcome = test.run(claimed -> {
      Throwable fatal = catchThrowable(() -> claimed.step("ratio", double.class, () -> Double.NaN));
      assertThatThrownBy(() -> claimed.step("next", () -> claimed.log().print("ran"))).isSameAs(fatal);
      return Outcome.passed(null);
    });

    assertThat(outcome).isEqualTo(Outcome.giveUp("invalid_step", "step ratio was not saved: NaN is not a JSON number"));
    assertThat(test.log()).isEmpty();
  }

  @Test
  void children_are_matched_with_the_requests_of_each_attempt() {
    test.withChildren(child -> Outcome.passed(null));
    List<Job> children = job.children("parts", List.of(part(1), part(2), REQUEST));

    assertThat(nextAttempt().children("parts", List.of(part(2.0), new EnqueueJobRequest().queue("q").payload(Map.of()), part(1L))))
        .containsExactly(children.get(1), children.get(2), children.get(0));
    assertThatThrownBy(() -> nextAttempt().children("parts", List.of(part(1), part(true)))).isInstanceOf(InvalidStepException.class)
        .hasMessageStartingWith("the children of step parts differ from the stored ones: jobs[1] (queue q, no type) is not stored; the stored child "
            + children.get(1).getJobId() + " (queue q, no type) is not requested (and 1 more)");
  }

  private static EnqueueJobRequest part(Object number) {
    return new EnqueueJobRequest().queue("q").payload(Map.of("n", number));
  }

  private ClaimedJob nextAttempt() {
    return test.nextAttempt().claimed();
  }

  @Test
  void malformed_arguments_are_rejected() {
    assertThatThrownBy(() -> job.step("two words", () -> {})).hasMessageContaining("a step name must be");
    assertThatThrownBy(() -> job.children("parts", Collections.nCopies(1001, REQUEST))).hasMessageContaining("at most 1000");
    assertThatThrownBy(() -> job.children("parts", List.of(REQUEST))).hasMessageContaining("TestJob.withChildren");
  }

  @Test
  void a_step_uses_the_mapper_of_the_job_type() {
    JobType<Part> type = JobType.of("q", Part.class).withMapper(new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE));
    TestJob typed = TestJob.of(type.request(new Part(7)));

    typed.run(new JobRouter().handle(type, (part, claimed) -> claimed.step("copy", Part.class, () -> part)));

    assertThat(JobSteps.of(typed.claimed()).find("copy")).isEqualTo(Map.of("value", Map.of("row_count", 7)));
  }

  @Test
  void children_run_once_with_the_outcomes_that_the_test_supplies() {
    List<Outcome> outcomes =
        new ArrayList<>(List.of(Outcome.passed("ok").withResult(Map.of("n", 1)), Outcome.failed("bad"), Outcome.giveUp("gone", null)));
    test.withChildren(child -> outcomes.remove(0));

    List<Job> children = job.children("parts", Collections.nCopies(3, REQUEST));

    assertThat(children).extracting(Job::getState, Job::getOutcome, Job::getResult, Job::getParentId).containsExactly(
        tuple("succeeded", "passed", Map.of("n", 1), job.id()), tuple("succeeded", "failed", null, job.id()), tuple("dead", null, null, job.id()));
    assertThat(children.get(2).getLastError().getReason()).isEqualTo("gone");
    assertThat(test.nextAttempt().claimed().children("parts", Collections.nCopies(3, REQUEST))).isEqualTo(children);
  }
}

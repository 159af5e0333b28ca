package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.SequenceMode;
import dev.agwp.sdk.testing.JobLogs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sleeps, signals, typed schedules and replaced jobs on a real server. */
final class WorkerSignalsTest extends WorkerOnServer {
  record Note(String text) {}

  private final JobTypeWithResult<Note, String> echo = JobType.of(queue, Note.class).named("echo").returning(String.class);

  @Test
  void a_signal_wakes_a_job_that_has_swallowed_the_wait() {
    String jobId = enqueue(1).get(0);
    run(builder(60).handler(job -> {
      job.log().print("before");
      try {
        return Outcome.passed(job.waitForSignal("note", Duration.ofHours(1), Note.class).text());
      } catch (WaitingException swallowed) {
        handled.add(swallowed.getMessage());
        return Outcome.passed("swallowed");
      }
    }));
    await().until(() -> heard.contains("released " + jobId));

    producer.signal(jobId, "note", new Note("hello"));

    assertThat(awaitState(jobId, JobState.SUCCEEDED).getSummary()).isEqualTo("hello");
    assertThat(handled).singleElement().asString().contains("waiting in step note");
    assertThat(JobLogs.read(producer, jobId, 1)).isEqualTo("before");
  }

  @Test
  void children_with_the_name_of_a_sleep_make_the_job_dead() {
    String jobId = enqueue(1).get(0);

    run(builder(60).handler(job -> {
      if (job.attempts() == 1) {
        job.sleep("nap", Duration.ZERO);
        return Outcome.postpone(Duration.ZERO);
      }
      return Outcome.passed(job.children("nap", List.of()).toString());
    }));

    assertThat(awaitState(jobId, JobState.DEAD).getLastError().getReason()).isEqualTo("invalid_step");
  }

  @Test
  void a_schedule_keeps_only_the_defaults_that_apply_to_every_run() {
    JobType<Note> type = echo.jobType().withDefaults(job -> job.priority(7).delaySeconds(60).requestId("once").name("first"));
    producer.updateSchedule(queue, type.schedule("@yearly", new Note("hello")).paused(true));

    Job job = producer.runSchedule(queue);
    run(builder(60).handler(claimed -> Outcome.passed(String.valueOf(claimed.scheduledFor()))));

    assertThat(job.getPriority()).isEqualTo(7);
    assertThat(awaitState(job.getJobId(), JobState.SUCCEEDED).getSummary()).isEqualTo(job.getScheduledFor().toInstant().toString());
  }

  @Test
  void await_result_follows_replacements_within_one_timeout() {
    String first = inSequence(echo.jobType(), "first", SequenceMode.REPLACE);
    inSequence(echo.jobType(), "second", SequenceMode.REPLACE);
    String last = inSequence(echo.jobType(), "last", SequenceMode.REPLACE);

    assertThatThrownBy(() -> producer.awaitResult(echo, first, Duration.ZERO)).isInstanceOf(JobResultException.Timeout.class)
        .hasMessageContaining(last);
    run(builder(60).handler(new JobRouter().handle(echo, (note, job) -> note.text())));
    assertThat(producer.awaitResult(echo, first, Duration.ofSeconds(20))).isEqualTo("last");
  }

  @Test
  void await_result_does_not_wait_for_other_work() {
    String cancelled = inSequence(echo.jobType(), "first", SequenceMode.REPLACE);
    String replaced = inSequence(echo.jobType(), "second", SequenceMode.CANCEL);
    inSequence(echo.jobType().named("other"), "third", SequenceMode.REPLACE);

    assertThatThrownBy(() -> producer.awaitResult(echo, cancelled, Duration.ofHours(1))).isInstanceOf(JobResultException.NotPassed.class);
    assertThatThrownBy(() -> producer.awaitResult(echo, replaced, Duration.ofHours(1))).isInstanceOf(JobResultException.InvalidResult.class);
  }

  private String inSequence(JobType<Note> type, String text, SequenceMode mode) {
    return enqueue(type.request(new Note(text)).sequenceKey(queue).sequenceMode(mode));
  }
}

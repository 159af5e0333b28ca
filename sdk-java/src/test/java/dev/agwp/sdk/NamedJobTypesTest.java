package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NamedJobTypesTest {
  record Mail(String to) {}

  private static final Mail MAIL = new Mail("ada");
  private static final JobType<Mail> UNNAMED = JobType.of("mail", Mail.class);
  private static final JobType<Mail> WELCOME = UNNAMED.named("welcome").strict().withDefaults(job -> job.priority(1));

  private final JobRouter router = new JobRouter().handle(WELCOME, (mail, job) -> Outcome.passed("welcome"));

  @Test
  void the_name_is_validated_and_cannot_be_set_as_an_option() {
    for (String name : List.of("", "a b", "a".repeat(257))) {
      assertThatIllegalArgumentException().isThrownBy(() -> UNNAMED.named(name)).withMessageContaining("1 to 256 characters");
    }
    String message = "type cannot be a default or an override; set it with JobType.named";
    assertThatIllegalArgumentException().isThrownBy(() -> UNNAMED.withDefaults(job -> job.type("a")).request(MAIL)).withMessage(message);
    assertThatIllegalArgumentException().isThrownBy(() -> WELCOME.outboxJson(MAIL, job -> job.type("a"))).withMessage(message);
    assertThat(WELCOME.outboxJson(MAIL)).contains("\"type\":\"welcome\"");
  }

  @Test
  void a_queue_has_one_handler_for_each_type() {
    assertThat(router.handle(UNNAMED, (mail, job) -> null).queues()).containsExactly("mail");
    assertThatIllegalArgumentException().isThrownBy(() -> router.handle(WELCOME, (mail, job) -> null))
        .withMessage("queue mail already has a handler for the type welcome");
  }

  @Test
  void a_job_without_a_type_does_not_reach_a_named_handler() {
    assertThat(TestJob.of(UNNAMED.request(MAIL)).run(router).text()).contains("queue mail has no handler for jobs without a type");
  }

  @Test
  void an_unknown_type_is_postponed_by_at_most_five_minutes() {
    TestJob job = TestJob.of(UNNAMED.named("digest").request(MAIL));
    job.claimed().job().attempts(301L);

    assertThat(job.run(router.handle("mail", untyped -> Outcome.passed(null)))).isEqualTo(Outcome.postpone(Duration.ofMinutes(5)));
    assertThat(job.log()).isEqualTo("This worker has no handler for the type digest, so it postponed the job by 300 s.\n");
  }

  @Test
  void the_children_of_a_test_job_are_routed_by_type() {
    Outcome outcome = TestJob.of(UNNAMED.request(MAIL)).withChildren(router)
        .run(job -> Outcome.passed(job.children("send", List.of(WELCOME.request(MAIL))).get(0).getSummary()));

    assertThat(outcome).isEqualTo(Outcome.passed("welcome"));
  }

  @Test
  void a_statement_keeps_the_type_of_its_job() {
    JobStatement statement = JobStatement.passed(TestJob.of(WELCOME.request(MAIL).subject("gitCommit:" + "4b".repeat(20))).claimed());

    assertThatIllegalArgumentException().isThrownBy(() -> statement.with("job_type", "other"))
        .withMessage("the predicate field job_type comes from the job and cannot be replaced");
  }
}

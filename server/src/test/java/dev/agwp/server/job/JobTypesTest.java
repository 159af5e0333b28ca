package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.net.http.HttpRequest.BodyPublishers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class JobTypesTest {
  private static final String MAIL = "\"type\": \"mail\"";
  private static final String INVOICE = "\"type\": \"invoice\"";

  @EveryDatabase
  void jobs_are_listed_counted_and_changed_by_type(TestDatabase database) {
    Api api = database.serve();
    List<String> mails = List.of(api.aQueuedJob(MAIL), api.aQueuedJob(MAIL));
    api.aQueuedJob(INVOICE);
    api.aQueuedJob();

    assertThat(listed(api, "type=mail")).containsExactlyInAnyOrderElementsOf(mails);
    assertThat(api.get("/v1/job-counts?group_by=type").ok().get("groups")).extracting(group -> group.path("value").asText() + group.get("jobs"))
        .containsExactly("mail2", "1", "invoice1");
    assertThat(api.get("/v1/job-counts?type=invoice").ok().at("/groups/0/jobs").asInt()).isOne();

    String change = cancelMails(api);
    await().until(() -> api.get(change).ok().get("state").asText().equals("done"));
    assertThat(listed(api, "state=cancelled")).containsExactlyInAnyOrderElementsOf(mails);
  }

  @Test
  void a_bulk_operation_by_type_can_be_stopped() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection blocker = database.connect()) {
      Api api = database.serve();
      api.aQueuedJob(MAIL);
      blocker.createStatement().execute("begin; select from job for update");
      String change = cancelMails(api);

      assertThat(api.get(change).ok().get("state").asText()).isEqualTo("running");
      blocker.createStatement().execute("rollback");
      assertThat(api.send(api.request(change + "/stop").POST(BodyPublishers.noBody()).build()).ok().has("finished_at")).isTrue();
    }
  }

  @EveryDatabase
  void claims_reruns_dead_letters_and_scheduled_jobs_have_the_type(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"triage\"}").ok();
    String jobId = api.aQueuedJob(MAIL, "\"max_attempts\": 1");

    assertThat(api.claim("w").at("/0/type").asText()).isEqualTo("mail");
    api.call("fail", jobId, "w", "\"reason\": \"broken\"").ok();
    assertThat(listed(api, "queue=triage&type=mail")).hasSize(1);
    assertThat(api.rerun(jobId).ok().path("type").asText()).isEqualTo("mail");

    JsonNode schedule = api.patch("/v1/schedules/s", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\", " + INVOICE + "}}").ok();
    assertThat(schedule.at("/job/type").asText()).isEqualTo("invoice");
    assertThat(api.send(api.request("/v1/schedules/s/run").POST(BodyPublishers.noBody()).build()).ok().path("type").asText()).isEqualTo("invoice");
  }

  @EveryDatabase
  void a_unique_key_is_rejected_if_both_jobs_have_a_type_and_the_types_differ(TestDatabase database) {
    Api api = database.serve();
    String keyed = "{\"queue\": \"q\", \"unique_key\": \"user-7\"";
    String mail = api.post("/v1/jobs", keyed + ", " + MAIL + "}").ok().get("job_id").asText();

    assertThat(api.post("/v1/jobs", keyed + ", " + MAIL + "}").ok().get("job_id").asText()).isEqualTo(mail);
    assertThat(api.post("/v1/jobs", keyed + "}").ok().get("job_id").asText()).isEqualTo(mail);
    api.post("/v1/jobs", keyed + ", " + INVOICE + "}").refused(409, "already_exists");
    Api.Answer batch = api.post("/v1/jobs/batch", "{\"jobs\": [{\"queue\": \"q\"}, " + keyed + ", " + INVOICE + "}]}");
    assertThat(batch.json().path("detail").asText()).startsWith("jobs[1].unique_key \"user-7\" is in use by a job of the type mail;");
    assertThat(listed(api, "queue=q")).containsExactly(mail);
  }

  private static String cancelMails(Api api) {
    return "/v1/job-changes/" + api.post("/v1/job-changes", "{\"change\": \"cancel\", " + MAIL + "}").ok().get("job_change_id").asText();
  }

  private static List<String> listed(Api api, String query) {
    return api.get("/v1/jobs?" + query).ok().findValuesAsText("job_id");
  }
}

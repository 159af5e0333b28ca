package dev.agwp.server.http.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Times and JSON bodies are accepted as common tools write them. */
final class LenientInputTest {
  private static final TestDatabase DATABASE = TestDatabase.sqlite();
  private static Api api;
  private static String createdAtTen;

  @BeforeAll
  static void serve() {
    api = DATABASE.serve();
    createdAtTen = api.post("/v1/jobs", "{\"queue\": \"ten\"}").ok().get("job_id").asText();
    // 2026-12-01T10:00:00Z
    DATABASE.change("update job set created_at = 1796119200000");
  }

  @AfterAll
  static void stop() {
    DATABASE.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-01 10:00:00Z", "2026-12-01T12:00:00+0200", "2026-12-01 12:00:00+02:00", "2026-12-01 04:30:00.000-0530",
      "2026-12-01 12:00:00 +0200", "2026-12-01 12:00:00+02", "2026-12-02 09:00:00+2300", "2026-12-01t10:00:00z"})
  void common_time_formats_are_accepted_in_a_body(String time) {
    assertThat(api.job(api.aQueuedJob("\"run_at\": \"" + time + "\"")).get("run_at").asText()).isEqualTo("2026-12-01T10:00:00.000Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-01%2010:00:SSZ", "2026-12-01T12:00:SS%2B0200", "2026-12-01T12:00:SS+0200", "2026-12-01+12:00:SS.000+02:00",
      "2026-12-01%2012:00:SS%20+0200", "2026-12-01+08:00:SS-0200"})
  void common_time_formats_are_accepted_in_a_query(String time) {
    String query = "/v1/jobs?queue=ten&created_before=";

    assertThat(api.get(query + time.replace("SS", "01")).ok().findValuesAsText("job_id")).containsExactly(createdAtTen);
    assertThat(api.get(query + time.replace("SS", "00")).ok().get("jobs")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-12-01 10:00:00", "2026-12-01 10:00", "2026-12-01", "2026-12-01 10:00:00+020", "2026-12-01 10:00:00+0260",
      "2026-12-01 25:00:00Z"})
  void time_without_a_valid_offset_or_hour_is_rejected(String time) {
    api.post("/v1/jobs", "{\"queue\": \"q\", \"run_at\": \"" + time + "\"}").refused(400, "invalid_argument");
    api.get("/v1/jobs?created_before=" + time.replace(" ", "%20")).refused(400, "invalid_argument");
  }

  @Test
  void byte_order_mark_before_a_json_body_is_skipped() {
    assertThat(api.post("/v1/jobs", "\uFEFF{\"queue\": \"bom\"}").ok().get("queue").asText()).isEqualTo("bom");
    assertThat(api.post("/v1/jobs", "\uFEFF{\"queue\": 1}").json().at("/errors/0/field").asText()).isEqualTo("queue");
    api.post("/v1/job-changes", "\uFEFF{\"change\": \"cancel\", \"queue\": \"bom\"}").ok();
    api.post("/v1/job-changes", "\uFEFF{\"change\": \"cancel\", \"queue\": \"bom\", \"lable\": \"x\"}").refused(400, "invalid_argument");
  }
}

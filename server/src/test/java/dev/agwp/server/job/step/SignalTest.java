package dev.agwp.server.job.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class SignalTest {
  private static final String BY_KEY = "\"queue\": \"q\", \"unique_key\": \"order-1\"";
  private static final String PAID = "{\"amount\":9.90,\"by\":\"card\"}";

  @EveryDatabase
  void signal_wakes_the_job_and_every_replay_receives_its_value(TestDatabase database) {
    Api api = database.serve();
    StepCalls job = StepCalls.ofClaimedJob(api, "\"unique_key\": \"order-1\"");
    assertThat(await(job, 3_600_000).get("waiting").asBoolean()).isTrue();
    send(api, byId(job), "other", "{}").ok();
    assertThat(api.job(job.jobId()).get("waiting_for").asText()).isEqualTo("signal");

    assertThat(send(api, BY_KEY, "payment", PAID).ok().get("job_id").asText()).isEqualTo(job.jobId());

    StepCalls resumed = job.resume();
    JsonNode replay = await(resumed, 0);
    assertThat(replay.get("waiting").asBoolean()).isFalse();
    assertThat(List.of("/step/signal", "/step/signalled_by", "/step/value/by")).extracting(path -> replay.at(path).asText())
        .containsExactly("received", "local", "card");
    api.call("release", job.jobId(), "w").ok();
    assertThat(await(resumed.resume(), 0)).isEqualTo(replay);
  }

  @EveryDatabase
  void early_signal_is_kept_until_the_job_waits(TestDatabase database) {
    Api api = database.serve();
    StepCalls job = StepCalls.ofClaimedJob(api);
    String steps = "/v1/jobs/" + job.jobId() + "/steps";

    JsonNode signal = send(api, byId(job), "payment", PAID).ok();
    assertThat(api.get(steps).ok().get("pending_signals")).containsExactly(signal);

    assertThat(await(job, 0).at("/step/signal").asText()).isEqualTo("received");
    assertThat(api.job(job.jobId()).get("state").asText()).isEqualTo("claimed");
    assertThat(api.get(steps).ok().has("pending_signals")).isFalse();
    assertThat(api.get(steps).text()).contains(PAID);
  }

  @EveryDatabase
  void sending_is_idempotent(TestDatabase database) {
    Api api = database.serve();
    StepCalls job = StepCalls.ofClaimedJob(api, "\"unique_key\": \"order-1\"");
    String request = BY_KEY + ", \"request_id\": \"r1\"";
    JsonNode signal = send(api, request, "payment", PAID).ok();

    assertThat(send(api, byId(job), "payment", "{\"by\": \"card\", \"amount\": 9.90}").ok()).isEqualTo(signal);
    send(api, byId(job), "payment", "{}").refused(409, "already_exists");
    send(api, request, "other", PAID).refused(409, "already_exists");
    api.call("complete", job.jobId(), "w").ok();
    api.aQueuedJob("\"unique_key\": \"order-1\"");

    assertThat(send(api, request, "payment", PAID).ok()).isEqualTo(signal);
    assertThat(database.number("select count(*) from job_signal")).isEqualTo(1);
  }

  @EveryDatabase
  void either_the_signal_or_the_timeout_wins(TestDatabase database) {
    Api api = database.serve();
    for (int timeoutMs : List.of(0, 1, 2, 4, 8, 16, 32, 64, 3_600_000)) {
      StepCalls job = StepCalls.ofClaimedJob(api);
      boolean waits = await(job, timeoutMs).get("waiting").asBoolean();

      Api.Answer sent = send(api, byId(job), "payment", PAID);

      JsonNode step = await(waits ? job.resume() : job, timeoutMs).get("step");
      String outcome = sent.json().path("reason").asText("sent") + " " + step.get("signal").asText() + " " + step.has("value");
      assertThat(outcome).isIn(timeoutMs == 0 ? List.of("signal_timed_out timed_out false")
          : timeoutMs > 64 ? List.of("sent received true") : List.of("sent received true", "signal_timed_out timed_out false"));
      api.call("complete", job.jobId(), "w").ok();
    }
  }

  @EveryDatabase
  void timeout_is_final_even_if_the_clock_steps_back(TestDatabase database) {
    Api api = database.serve();
    StepCalls job = StepCalls.ofClaimedJob(api);
    assertThat(await(job, 0).at("/step/signal").asText()).isEqualTo("timed_out");
    database.change("update job_step set wake_at = wake_at + 3600000");

    send(api, byId(job), "payment", PAID).refused(409, "failed_precondition");

    assertThat(await(job, 0).at("/step/signal").asText()).isEqualTo("timed_out");
  }

  @EveryDatabase
  void signal_that_no_job_can_receive_is_rejected(TestDatabase database) {
    Api api = database.serve();
    StepCalls finished = StepCalls.ofClaimedJob(api, "\"unique_key\": \"order-1\"");
    api.call("complete", finished.jobId(), "w").ok();
    StepCalls job = StepCalls.ofClaimedJob(api);
    job.save("export").ok();
    Api stranger = api.as(database.aToken("team", new NamePatterns(List.of("team.*")), Scope.ENQUEUE));
    Api producer = api.as(database.aToken("shop", Scope.ENQUEUE));
    List<String> before = database.everything();

    assertThat(send(producer, byId(finished), "payment", PAID).json().get("reason").asText()).isEqualTo("job_ended");
    send(producer, BY_KEY, "payment", PAID).refused(404, "not_found");
    send(producer, byId(job), "export", PAID).refused(400, "invalid_argument");
    send(producer, byId(job) + ", " + BY_KEY, "payment", PAID).refused(400, "invalid_argument");
    send(producer, "\"queue\": \"q\"", "payment", PAID).refused(400, "invalid_argument");
    send(stranger, byId(job), "payment", PAID).refused(404, "not_found");
    send(stranger, BY_KEY, "payment", PAID).refused(403, "permission_denied");

    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void size_and_number_of_signals_are_limited(TestDatabase database) {
    Api api = database.serve();
    String many = byId(StepCalls.ofClaimedJob(api));
    String large = byId(StepCalls.ofClaimedJob(api));
    IntStream.range(0, 100).forEach(i -> send(api, many, "s" + i, "{}").ok());
    IntStream.range(0, 16).forEach(i -> send(api, large, "s" + i, ofBytes(65_536)).ok());

    List.of(send(api, many, "more", "{}"), send(api, large, "more", "{}"), send(api, byId(StepCalls.ofClaimedJob(api)), "s", ofBytes(65_537)))
        .forEach(response -> response.refused(413, "payload_too_large"));
  }

  private static String ofBytes(int bytes) {
    return "{\"t\":\"" + "x".repeat(bytes - 8) + "\"}";
  }

  private static JsonNode await(StepCalls job, int timeoutMs) {
    return job.waitIn("payment", "\"signal\": true", "\"duration_milliseconds\": " + timeoutMs).ok();
  }

  private static String byId(StepCalls job) {
    return "\"job_id\": \"" + job.jobId() + "\"";
  }

  private static Api.Answer send(Api api, String address, String name, String value) {
    return api.post("/v1/signals", "{%s, \"name\": \"%s\", \"value\": %s}".formatted(address, name, value));
  }
}

package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs round-trip-cases.yaml in every language. drivers.md defines the job type Sample. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class PayloadsConformanceTest extends DrivenWorker {
  private final List<JsonNode> cases;
  private @Nullable Driver service;

  PayloadsConformanceTest(String language) throws IOException {
    super(language);
    cases = new YAMLMapper().readTree(new File("round-trip-cases.yaml")).valueStream().filter(each -> !names(each.path("except"))).toList();
  }

  @AfterEach
  void stopService() {
    if (service != null) {
      service.kill();
    }
  }

  @Test
  void a_payload_arrives_as_sent_or_is_rejected_when_enqueued() {
    serve();

    assertThat(cases).isNotEmpty().allSatisfy(each -> {
      JsonNode response = enqueueSample(each, true);
      assertThat(response.has("rejected")).as("%s is rejected: %s", each.get("name"), response).isEqualTo(names(each.path("rejected_by")));
      if (response.has("job_id")) {
        assertArrives(each, response.get("job_id").asText());
      }
    });
  }

  @Test
  void a_payload_of_another_producer_is_decoded_from_its_exact_text() {
    serve();

    assertThat(cases).filteredOn(each -> each.has("json")).isNotEmpty().allSatisfy(each -> {
      String field = each.get("field").asText();
      Map<String, Object> payload = Map.of("field", field, field, new RawValue(each.get("json").asText()));
      assertArrives(each, client.enqueueJob(new EnqueueJobRequest().queue(queue).payload(payload).maxAttempts(1L)).getJobId());
    });
  }

  @Test
  @DisplayName("With `strict` off, a payload that would change is enqueued, and each job type warns once")
  void with_strict_off_a_changed_payload_is_enqueued_and_each_job_type_warns_once() {
    List<JsonNode> changed = cases.stream().filter(each -> names(each.path("rejected_by"))).toList();
    String warning = "the payload for queue " + queue + " would not arrive as sent";
    cases.stream().filter(each -> !changed.contains(each)).forEach(each -> enqueueSample(each, false));
    List<String> afterUnchanged = driver.errorLinesWith(warning);

    // JSON has no infinity, so some SDKs cannot enqueue it at all.
    assertThat(changed).allSatisfy(each -> assertThat(enqueueSample(each, false).has("job_id") || each.get("field").asText().equals("ratio"))
        .as("%s is enqueued", each.get("name")).isTrue());
    changed.forEach(each -> enqueueSample(each, false));

    assertThat(afterUnchanged).isEmpty();
    await().atMost(WITHIN).untilAsserted(() -> assertThat(driver.errorLinesWith(warning)).singleElement().asString().contains("strict"));
  }

  private boolean names(JsonNode languages) {
    return languages.asText().equals("all") || languages.valueStream().anyMatch(each -> each.asText().equals(language));
  }

  private void serve() {
    service = Driver.of(language);
    service.send(Driver.order("serve").put("server", SharedServer.uri().toString()).put("sample_queue", queue).put("sum_queue", queue + ".sums")
        .put("script_queue", queue + ".scripts").put("grace_seconds", 0));
  }

  private JsonNode enqueueSample(JsonNode sample, boolean strict) {
    JsonNode event = driver.ask(Driver.order("enqueue_sample").put("server", SharedServer.uri().toString()).put("queue", queue).put("strict", strict)
        .put("field", sample.get("field").asText()).put("value", sample.get("value").asText()));
    assertThat(event.get("event").asText()).as("%s", event).isEqualTo("answer");
    return event.get("body");
  }

  private void assertArrives(JsonNode sample, String jobId) {
    Job job = client.awaitJob(jobId, WITHIN);
    assertThat(job.getOutcome()).as("%s: %s", sample.get("name"), job.getLastError()).isEqualTo("passed");
    String received = String.valueOf(job.getResult().get("value"));
    if (sample.get("field").asText().equals("ratio")) {
      // Languages print the same double differently.
      assertThat(Double.valueOf(received)).as("%s", sample.get("name")).isEqualTo(Double.valueOf(sample.get("value").asText()));
    } else {
      assertThat(received).as("%s", sample.get("name")).isEqualTo(sample.get("value").asText());
    }
  }
}

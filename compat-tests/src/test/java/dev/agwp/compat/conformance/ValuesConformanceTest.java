package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.agwp.compat.Driver;
import dev.agwp.compat.conformance.table.ConformanceTable;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs wire-values.yaml, and results that cannot be stored, through a typed worker of every language. drivers.md defines the job types. */
@ParameterizedClass
@MethodSource("dev.agwp.compat.conformance.DrivenWorker#languages")
@ExtendWith(ConformanceTable.class)
@CiTier
public final class ValuesConformanceTest implements ConformanceTable.Column {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ABSENT = "absent";
  private static final AgwpClient CLIENT = AgwpClient.builder(SharedServer.uri()).build();
  private static final Map<String, Driver> WORKERS = new ConcurrentHashMap<>();

  private final String language;

  /** A value as a producer writes it, with the text that the handler must return and the other spellings of that text. */
  private record Case(String type, String json, String text, List<String> spellings) {}

  ValuesConformanceTest(String language) {
    this.language = language;
    WORKERS.computeIfAbsent(language, key -> {
      Driver worker = Driver.of(language);
      worker.send(Driver.order("serve").put("server", SharedServer.uri().toString()).put("wire_queue", queue("wire"))
          .put("script_queue", queue("scripts")).put("sum_queue", queue("sums")).put("sample_queue", queue("samples")).put("grace_seconds", 0));
      return worker;
    });
  }

  @Override
  public String language() {
    return language;
  }

  @AfterAll
  static void stopWorkers() {
    WORKERS.values().forEach(Driver::kill);
    CLIENT.close();
  }

  @Test
  @DisplayName("A portable value arrives unchanged, and is written in a form that every SDK reads")
  void a_portable_value_arrives_unchanged() throws IOException {
    verify("arrives", (each, job) -> {
      assertArrived(each, job);
      JsonNode echo = JSON.valueToTree(job.getResult()).path("echo");
      assertThat(each.spellings().stream().map(ValuesConformanceTest::parse).toList()).contains(echo);
    });
  }

  @Test
  @DisplayName("A missing, null or mistyped field makes the job dead, with its path and without its value")
  void a_value_of_another_type_is_rejected() throws IOException {
    verify("rejected", (each, job) -> assertRejected(job));
  }

  @Test
  void a_value_that_only_some_languages_accept_is_never_changed() throws IOException {
    verify("either", (each, job) -> {
      if (job.getLastError() == null) {
        assertArrived(each, job);
      } else {
        assertRejected(job);
      }
    });
  }

  @Test
  void a_result_that_cannot_be_stored_makes_the_job_dead_immediately() {
    assertThat(List.of("huge", "nan", "nul")).allSatisfy(action -> {
      Job job = finished(CLIENT.enqueueJob(new EnqueueJobRequest().queue(queue("scripts")).payload(Map.of("action", action))));

      assertDead(job, "invalid_result");
      assertThat(job.getLastError().getMessage()).doesNotContain("xxxx");
    });
  }

  @Test
  @DisplayName("Passwords in URLs are masked in a handler's error and stack trace")
  void passwords_in_urls_are_masked_in_an_error_and_its_stack_trace() {
    String error = "no route to postgres://app:secret1@db/shop, redis://:secret2@cache or jdbc:postgresql://db/shop?password=secret3&ssl=true";
    String masked = error.replaceAll("secret\\d", "***");

    Job job =
        finished(CLIENT.enqueueJob(new EnqueueJobRequest().queue(queue("scripts")).maxAttempts(1L).payload(Map.of("action", "leak", "key", error))));

    assertThat(job.getLastError().getMessage()).contains(masked);
    assertThat(JobLogs.read(CLIENT, job.getJobId(), 1)).contains(masked).doesNotContain("secret");
  }

  private String queue(String purpose) {
    return "values." + language + "." + purpose;
  }

  /** Runs every case of one list as a job, and reports all that fail the check. */
  private void verify(String list, BiConsumer<Case, Job> check) throws IOException {
    List<Case> cases = cases(list);
    List<Job> jobs = CLIENT.enqueueJobs(cases.stream().map(each -> new EnqueueJobRequest().queue(queue("wire")).type(each.type())
        .payload(each.json().equals(ABSENT) ? Map.of("valeu", 4242) : Map.of("value", new RawValue(each.json())))).toList());
    SoftAssertions.assertSoftly(softly -> {
      for (int i = 0; i < cases.size(); i++) {
        Case each = cases.get(i);
        Job job = finished(jobs.get(i));
        softly.assertThatCode(() -> check.accept(each, job)).as("%s as %s", each.json(), each.type()).doesNotThrowAnyException();
      }
    });
  }

  private static List<Case> cases(String list) throws IOException {
    List<Case> cases = new ArrayList<>();
    new YAMLMapper().readTree(new File("wire-values.yaml")).forEachEntry((type, lists) -> {
      JsonNode groups = lists.path(list).isArray() ? JSON.createObjectNode().set("", lists.get(list)) : lists.path(list);
      groups.forEachEntry((text, group) -> {
        List<String> spellings = group.valueStream().map(JsonNode::asText).toList();
        spellings.forEach(json -> cases.add(new Case(type, json, text, spellings)));
      });
    });
    return cases;
  }

  private static JsonNode parse(String json) {
    try {
      return json.equals(ABSENT) ? MissingNode.getInstance() : JSON.readTree(json);
    } catch (JsonProcessingException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  private static Job finished(Job job) {
    return CLIENT.awaitJob(job.getJobId(), DrivenWorker.WITHIN);
  }

  private void assertArrived(Case each, Job job) {
    assertThat(job.getOutcome()).as("%s", job.getLastError()).isEqualTo("passed");
    String text = String.valueOf(job.getResult().get("text"));
    if (each.type().equals("double")) {
      // Languages print the same double differently.
      assertThat(Double.valueOf(text)).isEqualTo(Double.valueOf(each.text()));
    } else if (each.type().equals("duration") && language.equals("typescript")) {
      // JavaScript has no duration type, so the string itself must arrive.
      assertThat(JSON.<JsonNode>valueToTree(job.getResult().get("echo"))).isEqualTo(parse(each.json()));
    } else {
      assertThat(text).isEqualTo(each.text());
    }
  }

  private static void assertRejected(Job job) {
    assertDead(job, "invalid_payload");
    assertThat(job.getLastError().getMessage()).contains("value").doesNotContain("secret", "4242");
    assertThat(JobLogs.read(CLIENT, job.getJobId(), 1)).doesNotContain("secret", "4242");
  }

  private static void assertDead(Job job, String reason) {
    assertThat(job.getState()).as("%s", job.getResult()).isEqualTo("dead");
    assertThat(job.getAttempts()).isEqualTo(1);
    assertThat(job.getLastError().getReason()).as("%s", job.getLastError().getMessage()).isEqualTo(reason);
  }
}

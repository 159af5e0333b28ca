package dev.agwp.server.deploy;

import static dev.agwp.server.deploy.Manifests.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart's optional KEDA resources. */
@CiTier
final class ChartAutoscalingTest {
  private static final String SCALER = "ScaledObject/agwp-worker";
  private static final String WORKERS = "Deployment/agwp-worker";
  private static final String FIXED = Deploy.TLS + ",worker.enabled=true,worker.image=checks:1,worker.queues={q},worker.command={make}";
  private static final String SCALED = FIXED + ",worker.autoscaling.enabled=true";

  @Test
  void pods_follow_the_total_demand_of_their_queues() throws IOException {
    Manifests manifests = render(SCALED + ",worker.queues={ci,image-scan,ci},worker.concurrency=4");

    assertThat(manifests.at(SCALER, "/spec")).isEqualTo(yaml("""
        scaleTargetRef: {name: agwp-worker}
        minReplicaCount: 0
        maxReplicaCount: 10
        pollingInterval: 15
        cooldownPeriod: 300
        advanced:
          scalingModifiers: {formula: queue0 + queue1, metricType: AverageValue, target: "4", activationTarget: "0"}
        triggers:
          - type: metrics-api
            name: queue0
            metadata: {url: "https://agwp.jobs.svc:8080/v1/queues/ci",
                       valueLocation: demand, targetValue: "4", activationTargetValue: "0", authMode: bearer}
            authenticationRef: {name: agwp-worker}
          - type: metrics-api
            name: queue1
            metadata: {url: "https://agwp.jobs.svc:8080/v1/queues/image-scan",
                       valueLocation: demand, targetValue: "4", activationTargetValue: "0", authMode: bearer}
            authenticationRef: {name: agwp-worker}
        """));
    assertThat(manifests.at("TriggerAuthentication/agwp-worker", "/spec"))
        .isEqualTo(yaml("secretTargetRef: [{parameter: token, name: agwp-autoscaler, key: token}]"));
  }

  @Test
  void autoscaling_removes_the_replica_count_and_keeps_the_pod() throws IOException {
    Manifests fixed = render(FIXED);
    Manifests scaled = render(SCALED + ",worker.autoscaling.behavior.scaleDown.selectPolicy=Disabled");

    assertThat(fixed.at(WORKERS, "/spec").has("replicas")).isTrue();
    assertThat(scaled.at(WORKERS, "/spec").has("replicas")).isFalse();
    assertThat(scaled.pod(WORKERS)).isEqualTo(fixed.pod(WORKERS));
    assertThat(scaled.at(SCALER, "/spec/advanced/horizontalPodAutoscalerConfig")).isEqualTo(yaml("behavior: {scaleDown: {selectPolicy: Disabled}}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {FIXED, FIXED + ",worker.autoscaling=null", SCALED + ",worker.enabled=false", SCALED + ",enabled=false"})
  void keda_is_not_needed_without_autoscaled_workers(String values) {
    assertThat(Deploy.chart(values).orThrow()).doesNotContain("keda.sh");
  }

  @Test
  void the_trigger_is_active_until_the_last_claimed_job_finishes() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      JsonNode scaler = render(SCALED + ",worker.concurrency=4,worker.server=" + api.base()).at(SCALER, "/spec");
      double threshold = scaler.at("/advanced/scalingModifiers/activationTarget").asDouble();

      String job = api.aQueuedJob();
      assertThat(metric(api, scaler)).as("queued").isGreaterThan(threshold);
      api.claim("w");
      assertThat(metric(api, scaler)).as("claimed").isGreaterThan(threshold);
      api.patch("/v1/queues/q", "{\"paused\": true}").ok();
      assertThat(metric(api, scaler)).as("claimed and paused").isGreaterThan(threshold);
      api.call("complete", job, "w").ok();
      assertThat(metric(api, scaler)).as("finished").isLessThanOrEqualTo(threshold);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "minReplicas=11 | must not exceed maxReplicas",
      "maxReplicas=0 | maxReplicas",
      "cooldownSeconds=5m | cooldownSeconds",
      "token.secretName= | requires worker.autoscaling.token.secretName",
      "activationTarget=2 | activationTarget"})
  void invalid_values_are_rejected(String value, String message) {
    Finished helm = Deploy.chart(SCALED + ",worker.autoscaling." + value);

    assertThat(helm.status()).isNotZero();
    assertThat(helm.output()).contains(message);
  }

  /** Reads the first trigger as KEDA does, for which a missing value is an error. */
  private static double metric(Api api, JsonNode scaler) {
    JsonNode trigger = scaler.at("/triggers/0/metadata");
    JsonNode value = api.get(trigger.path("url").asText()).ok().path(trigger.path("valueLocation").asText());
    assertThat(value.isNumber()).isTrue();
    return value.asDouble();
  }

  private static Manifests render(String values) throws IOException {
    return Manifests.render("chart", "--namespace", "jobs", "--set", values);
  }
}

package dev.agwp.server.deploy;

import static dev.agwp.server.deploy.Manifests.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart's optional Deployment of ag-worker. */
@CiTier
final class ChartWorkerTest {
  private static final String WORKERS = "Deployment/agwp-worker";
  private static final String WORKER = ",worker.enabled=true,worker.image=checks:1,worker.queues={ci,lint},worker.command={make,test}";
  private static final String CHECKS =
      ",worker.enabled=true,worker.image=checks:1,worker.queues={ci},worker.runChecks=true,worker.checkout=https://git.example/app.git";
  private static final String SECRETS = ",worker.ca.secretName=agwp-tls,worker.signingKey.secretName=signer,worker.signingKey.secretKey=ci.pem";

  @TempDir
  private Path directory;

  @Test
  void workers_call_the_service_with_their_token_ca_and_key() throws IOException {
    Manifests manifests = render(Deploy.TLS + WORKER + SECRETS + ",service.port=443,worker.concurrency=4,worker.extraArgs={--no-log}");
    JsonNode pod = manifests.pod(WORKERS);

    assertThat(Deploy.words(pod.at("/containers/0/command"))).containsExactly("ag-worker");
    assertThat(arguments(manifests)).containsExactly("--server=https://agwp.jobs.svc:443", "--ca-file=/agwp/ca-file/ca.crt",
        "--key=/agwp/key/ci.pem", "--token-file=/agwp/token-file/token", "--queue=ci", "--queue=lint", "--concurrency=4", "--drain=60s",
        "--kill-grace=2s", "--no-log", "--", "make", "test");
    assertThat(pod.at("/containers/0/volumeMounts")).isEqualTo(yaml("""
        - {name: agwp-ca-file, mountPath: /agwp/ca-file, readOnly: true}
        - {name: agwp-key, mountPath: /agwp/key, readOnly: true}
        - {name: agwp-token-file, mountPath: /agwp/token-file, readOnly: true}
        """));
    assertThat(pod.get("volumes")).isEqualTo(yaml("""
        - {name: agwp-ca-file, secret: {secretName: agwp-tls, items: [{key: ca.crt, path: ca.crt}], defaultMode: 288}}
        - {name: agwp-key, secret: {secretName: signer, items: [{key: ci.pem, path: ci.pem}], defaultMode: 288}}
        - {name: agwp-token-file, secret: {secretName: agwp-worker, items: [{key: token, path: token}], defaultMode: 288}}
        """));
    manifests.assertValid(directory);
  }

  @Test
  void run_checks_needs_no_command_and_gets_the_pod_settings_of_bubblewrap() throws IOException {
    Manifests manifests = render(Deploy.PLAIN + CHECKS + ",worker.extraArgs={--env=HTTPS_PROXY}");
    JsonNode pod = manifests.pod(WORKERS);

    assertThat(arguments(manifests)).endsWith("--checkout=https://git.example/app.git", "--env=HTTPS_PROXY", "--run-checks", "--sandbox=bubblewrap");
    assertThat(pod.get("hostUsers")).isEqualTo(yaml("false"));
    assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
    assertThat(pod.at("/containers/0/securityContext")).isEqualTo(yaml("""
        {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]},
         procMount: Unmasked, seccompProfile: {type: Unconfined}, appArmorProfile: {type: Unconfined}}
        """));
    assertThat(manifests.pod("Deployment/agwp")).isEqualTo(render(Deploy.PLAIN).pod("Deployment/agwp"));
    manifests.assertValid(directory);
  }

  @Test
  void the_operators_own_profiles_stay_in_force() throws IOException {
    JsonNode pod = render(Deploy.PLAIN + CHECKS + ",worker.podSecurityContext.seccompProfile.type=Localhost,"
        + "worker.securityContext.appArmorProfile.type=Localhost").pod(WORKERS);

    assertThat(pod.at("/containers/0/securityContext/procMount").asText()).isEqualTo("Unmasked");
    assertThat(pod.toString()).doesNotContain("Unconfined");
  }

  @ParameterizedTest
  @ValueSource(strings = {WORKER, CHECKS + ",worker.sandbox=none"})
  void workers_without_bubblewrap_stay_restricted(String values) throws IOException {
    JsonNode pod = render(Deploy.PLAIN + values).pod(WORKERS);

    assertThat(pod.toString()).doesNotContain("hostUsers", "bubblewrap");
    assertThat(pod.at("/containers/0/securityContext")).isEqualTo(yaml("{allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}"));
  }

  /** The Java SDK is built after the server. Its WorkerCommandReferenceTest compares the reference with the real command. */
  @ParameterizedTest
  @ValueSource(strings = {Deploy.PLAIN + WORKER, Deploy.TLS + WORKER + SECRETS, Deploy.PLAIN + CHECKS})
  void ag_worker_has_every_rendered_option(String values) throws IOException {
    List<String> arguments = arguments(render(values));
    String reference = Files.readString(Path.of("docs/command-reference.md"));
    String section = reference.substring(reference.indexOf("\n## ag-worker\n"), reference.indexOf("\n## ag-lease\n"));

    assertThat(arguments.stream().takeWhile(argument -> !argument.equals("--"))).isNotEmpty()
        .allSatisfy(option -> assertThat(section).containsPattern("(?m)^\\| `(-\\w, )?" + option.split("=", 2)[0] + "[ `]"));
  }

  @Test
  void only_the_charts_own_service_gets_the_token_over_plain_http() throws IOException {
    assertThat(arguments(render(Deploy.PLAIN + WORKER))).contains("--server=http://agwp.jobs.svc:8080", "--allow-insecure-token");
    assertThat(arguments(render(Deploy.PLAIN + WORKER + ",worker.server=http://other.example"))).contains("--server=http://other.example")
        .doesNotContain("--allow-insecure-token");
  }

  /** Helm reads the numbers of a values file as floats, and prints large ones with an exponent. */
  @ParameterizedTest
  @CsvSource({"0, 0, 30", "600, 15, 645", "2592000, 2, 2592032"})
  void the_grace_period_covers_drain_kill_grace_and_release(int drain, int killGrace, int gracePeriod) throws IOException {
    Path file = Files.writeString(directory.resolve("values.yaml"), "worker: {drainSeconds: " + drain + ", killGraceSeconds: " + killGrace + "}");
    Manifests manifests = Manifests.render("chart", "--set", Deploy.PLAIN + WORKER, "--values", file.toString());

    assertThat(arguments(manifests)).contains("--drain=" + drain + "s", "--kill-grace=" + killGrace + "s");
    assertThat(manifests.pod(WORKERS).get("terminationGracePeriodSeconds").asText()).isEqualTo(String.valueOf(gracePeriod));
  }

  @Test
  void no_selector_matches_both_servers_and_workers() throws IOException {
    Manifests manifests = render(Deploy.PLAIN + WORKER);
    JsonNode servers = manifests.at("Deployment/agwp", "/spec/template/metadata/labels");
    JsonNode workers = manifests.at(WORKERS, "/spec/template/metadata/labels");

    assertThat(List.of(manifests.at("Service/agwp", "/spec/selector"), manifests.at("Deployment/agwp", "/spec/selector/matchLabels"),
        manifests.at("PodDisruptionBudget/agwp", "/spec/selector/matchLabels")))
        .allMatch(selector -> selects(selector, servers) && !selects(selector, workers));
    assertThat(List.of(manifests.at(WORKERS, "/spec/selector/matchLabels")))
        .allMatch(selector -> selects(selector, workers) && !selects(selector, servers));
  }

  @Test
  void workers_have_their_own_pod_values_and_no_database_credentials() throws IOException {
    Manifests manifests = render(Deploy.PLAIN + WORKER + LintedFilesTest.ALL_ELSE + ",serviceAccount.name=server,worker.serviceAccount.create=true,"
        + "worker.replicas=7,worker.resources.limits.memory=2Gi,worker.priorityClassName=batch,worker.podLabels.team=build,"
        + "worker.extraContainers[0].name=cache,worker.extraContainers[0].image=cache:1,worker.extraEnv[0].name=A,worker.extraEnv[0].value=b");
    JsonNode pod = manifests.pod(WORKERS);

    assertThat(manifests.at(WORKERS, "/spec/replicas").asInt()).isEqualTo(7);
    assertThat(manifests.at(WORKERS, "/spec/template/metadata/labels/team").asText()).isEqualTo("build");
    assertThat(manifests.resources()).containsKey("ServiceAccount/agwp-worker");
    assertThat(pod.path("serviceAccountName").asText()).isEqualTo("agwp-worker");
    assertThat(pod.path("priorityClassName").asText()).isEqualTo("batch");
    assertThat(pod.get("imagePullSecrets")).isEqualTo(yaml("[{name: pull}]"));
    assertThat(pod.get("containers")).extracting(container -> container.get("image").asText()).containsExactly("checks:1", "cache:1");
    assertThat(pod.at("/containers/0/resources")).isEqualTo(yaml("limits: {memory: 2Gi}"));
    assertThat(pod.at("/containers/0/env")).isEqualTo(yaml("[{name: LC_ALL, value: C.UTF-8}, {name: A, value: b}]"));
    assertThat(pod.toString()).doesNotContain("agwp-db", "archive", "nodeSelector", "tolerations");
    manifests.assertValid(directory);
  }

  @Test
  void the_examples_in_the_manual_render_valid_resources() throws IOException {
    List<String> blocks = Pattern.compile("(?s)```yaml\n(.*?)```").matcher(Files.readString(Path.of("docs/kubernetes.md"))).results()
        .map(block -> block.group(1)).toList();
    List<String> resources = new ArrayList<>();
    for (String block : blocks) {
      Path file = Files.writeString(directory.resolve("values.yaml"), block);
      Manifests manifests = Manifests.render("chart", "--set", Deploy.TLS, "--values", file.toString());
      manifests.assertValid(directory);
      resources.addAll(manifests.resources().keySet());
    }

    assertThat(resources).contains(WORKERS, "Ingress/agwp", "ScaledObject/agwp-worker");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      ",worker.enabled=true,worker.queues={ci},worker.command={make} | requires worker.image",
      ",worker.enabled=true,worker.image=checks,worker.command={make} | requires worker.queues",
      ",worker.enabled=true,worker.image=checks,worker.queues={ci} | requires worker.command",
      CHECKS + ",worker.command={make} | but not both",
      CHECKS + ",worker.checkout= | requires worker.checkout",
      CHECKS + ",worker.extraArgs={--sandbox=none} | Set worker.sandbox",
      CHECKS + ",worker.sandbox=container | sandbox",
      WORKER + ",worker.extraArgs={--drain=1h} | Set worker.drainSeconds",
      WORKER + ",worker.extraArgs={--kill-grace,1m} | Set worker.drainSeconds",
      WORKER + ",worker.drainSeconds=10m | drainSeconds",
      WORKER + ",worker.podLabels.app\\.kubernetes\\.io/component=server | app.kubernetes.io/component"})
  void invalid_values_are_rejected(String values, String message) {
    Finished helm = Deploy.chart(Deploy.PLAIN + values);

    assertThat(helm.status()).isNotZero();
    assertThat(helm.output()).contains(message);
  }

  private static boolean selects(JsonNode selector, JsonNode labels) {
    return labels.properties().containsAll(selector.properties());
  }

  private static List<String> arguments(Manifests manifests) {
    return Deploy.words(manifests.pod(WORKERS).at("/containers/0/args"));
  }

  private static Manifests render(String values) throws IOException {
    return Manifests.render("chart", "--namespace", "jobs", "--set", values);
  }
}

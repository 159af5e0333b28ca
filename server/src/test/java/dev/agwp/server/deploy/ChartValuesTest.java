package dev.agwp.server.deploy;

import static dev.agwp.server.deploy.Manifests.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values that most charts have reach the resources that they describe. */
@CiTier
final class ChartValuesTest {
  private static final String SERVERS = "Deployment/agwp";
  private static final String HOOK = "Job/agwp-first-token";
  private static final String POD_VALUES = """
      image: {registry: registry.example, repository: agwp, tag: "1", digest: "sha256:ab", pullPolicy: Always}
      imagePullSecrets: [{name: first}, second]
      serviceAccount: {create: true, automount: true, annotations: {role: jobs}}
      podLabels: {team: build}
      commonLabels: {owner: platform}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}
      priorityClassName: critical
      topologySpreadConstraints: [{topologyKey: zone, maxSkew: 2, whenUnsatisfiable: DoNotSchedule}]
      podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: 1000680000}
      securityContext: {readOnlyRootFilesystem: false}
      extraEnvFrom: [{configMapRef: {name: settings}}]
      extraContainers: [{name: shipper, image: "shipper:1"}]
      extraInitContainers: [{name: proxy, image: "proxy:1", restartPolicy: Always}]
      extraVolumes: [{name: socket, emptyDir: {}}]
      extraVolumeMounts: [{name: socket, mountPath: /socket}]
      """;

  @TempDir
  private Path directory;

  @Test
  void pod_values_apply_to_the_servers_and_the_job() throws IOException {
    Manifests manifests = render(POD_VALUES);

    for (String resource : List.of(SERVERS, HOOK)) {
      JsonNode pod = manifests.pod(resource);
      assertThat(manifests.at(resource, "/spec/template/metadata/labels/team").asText()).isEqualTo("build");
      assertThat(manifests.at(resource, "/spec/template/metadata/labels/owner").asText()).isEqualTo("platform");
      assertThat(pod.get("affinity")).isEqualTo(yaml(POD_VALUES).get("affinity"));
      assertThat(pod.path("priorityClassName").asText()).isEqualTo("critical");
      assertThat(pod.get("imagePullSecrets")).isEqualTo(yaml("[{name: first}, {name: second}]"));
      assertThat(pod.get("securityContext")).isEqualTo(yaml("{runAsNonRoot: true, fsGroup: 1000680000, seccompProfile: {type: RuntimeDefault}}"));
      assertThat(pod.at("/containers/0/securityContext"))
          .isEqualTo(yaml("{allowPrivilegeEscalation: false, readOnlyRootFilesystem: false, capabilities: {drop: [ALL]}}"));
      assertThat(pod.at("/containers/0/image").asText()).isEqualTo("registry.example/agwp:1@sha256:ab");
      assertThat(pod.at("/containers/0/imagePullPolicy").asText()).isEqualTo("Always");
      assertThat(pod.at("/containers/0/envFrom")).isEqualTo(yaml(POD_VALUES).get("extraEnvFrom"));
    }
    assertThat(manifests.pod(SERVERS).get("topologySpreadConstraints")).isEqualTo(yaml(POD_VALUES).get("topologySpreadConstraints"));
    assertThat(manifests.resources().values()).allMatch(resource -> resource.at("/metadata/labels/owner").asText().equals("platform"));
    assertThat(manifests.at(SERVERS, "/spec/selector")).isEqualTo(render("image: agwp").at(SERVERS, "/spec/selector"));
    manifests.assertValid(directory);
  }

  @Test
  void the_hook_has_no_sidecars_and_does_not_use_an_account_that_is_created_later() throws IOException {
    Manifests manifests = render(POD_VALUES);
    JsonNode servers = manifests.pod(SERVERS);

    assertThat(manifests.at("ServiceAccount/agwp", "/metadata/annotations/role").asText()).isEqualTo("jobs");
    assertThat(servers.path("serviceAccountName").asText()).isEqualTo("agwp");
    assertThat(servers.path("automountServiceAccountToken").asBoolean()).isTrue();
    assertThat(servers.get("containers")).extracting(container -> container.get("name").asText()).containsExactly("agwp", "shipper");
    assertThat(servers.get("initContainers")).isEqualTo(yaml(POD_VALUES).get("extraInitContainers"));
    assertThat(manifests.pod(HOOK).get("containers")).hasSize(1);
    assertThat(manifests.pod(HOOK).fieldNames()).toIterable().doesNotContain("serviceAccountName", "initContainers");
  }

  @Test
  void an_existing_account_is_used_and_not_created() throws IOException {
    Manifests manifests = render("{image: agwp, serviceAccount: {name: jobs}}");

    assertThat(manifests.resources()).containsOnlyKeys(SERVERS, HOOK, "Service/agwp", "PodDisruptionBudget/agwp");
    assertThat(manifests.pod(SERVERS).path("serviceAccountName").asText()).isEqualTo("jobs");
    assertThat(manifests.pod(HOOK).path("serviceAccountName").asText()).isEqualTo("jobs");
  }

  @Test
  void a_job_that_is_not_a_hook_reaches_the_database_like_a_server() throws IOException {
    Manifests manifests = render(POD_VALUES + "firstToken: {hook: false}");
    JsonNode job = Deploy.resource(manifests.text(), "Job");

    assertThat(job.at("/metadata/annotations").isMissingNode()).isTrue();
    for (String field : List.of("/serviceAccountName", "/initContainers", "/volumes", "/containers/0/volumeMounts")) {
      assertThat(job.at("/spec/template/spec" + field)).as(field).isEqualTo(manifests.pod(SERVERS).requiredAt(field));
    }
    assertThat(job.at("/spec/template/spec/containers")).hasSize(1);
    manifests.assertValid(directory);
  }

  @Test
  void a_job_that_is_not_a_hook_is_renamed_only_when_its_pod_changes() throws IOException {
    assertThat(jobName("image: agwp:1")).isEqualTo(jobName("image: agwp:1\nreplicas: 5")).isNotEqualTo(jobName("image: agwp:2"));
  }

  @Test
  void the_ingress_routes_to_the_service() throws IOException {
    Manifests manifests = render("""
        image: agwp
        service: {type: LoadBalancer, port: 80, nodePort: 30080, annotations: {internal: "true"}, loadBalancerSourceRanges: [10.0.0.0/8]}
        ingress:
          enabled: true
          className: nginx
          annotations: {timeout: "90"}
          hosts: [{host: a.example, paths: [{path: /v1, pathType: ImplementationSpecific}]}, {host: "*.b.example"}]
          tls: [{secretName: public, hosts: [a.example]}]
        """);

    assertThat(manifests.at("Service/agwp", "/metadata/annotations")).isEqualTo(yaml("internal: 'true'"));
    assertThat(manifests.at("Service/agwp", "/spec/ports")).isEqualTo(yaml("[{name: http, port: 80, targetPort: api, nodePort: 30080}]"));
    assertThat(manifests.at("Service/agwp", "/spec/loadBalancerSourceRanges")).isEqualTo(yaml("[10.0.0.0/8]"));
    assertThat(manifests.at("Ingress/agwp", "/metadata/annotations")).isEqualTo(yaml("timeout: '90'"));
    assertThat(manifests.at("Ingress/agwp", "/spec")).isEqualTo(yaml("""
        ingressClassName: nginx
        tls: [{secretName: public, hosts: [a.example]}]
        rules:
          - host: a.example
            http: {paths: [{path: /v1, pathType: ImplementationSpecific, backend: {service: {name: agwp, port: {number: 80}}}}]}
          - host: "*.b.example"
            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: agwp, port: {number: 80}}}}]}
        """));
    manifests.assertValid(directory);
  }

  @Test
  void the_disruption_budget_can_be_changed_or_disabled() throws IOException {
    String budget = "PodDisruptionBudget/agwp";

    assertThat(render("{image: agwp, podDisruptionBudget: {maxUnavailable: 25%}}").at(budget, "/spec/maxUnavailable").asText()).isEqualTo("25%");
    assertThat(render("{image: agwp, podDisruptionBudget: {enabled: false}}").resources()).containsOnlyKeys(SERVERS, HOOK, "Service/agwp");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "image=agwp,ingress.enabled=true | requires ingress.hosts",
      "image=agwp,serviceAccount.craete=true | craete",
      "image=agwp,podLabels.app\\.kubernetes\\.io/component=server | app.kubernetes.io/component",
      "image.tag=v1 | repository"})
  void invalid_values_are_rejected(String values, String message) {
    Finished helm = Deploy.chart("insecureBehindProxy=true," + values);

    assertThat(helm.status()).isNotZero();
    assertThat(helm.output()).contains(message);
  }

  @Test
  void the_migration_job_runs_before_an_upgrade_and_reaches_the_database_like_a_server() throws IOException {
    Manifests manifests = render(POD_VALUES + "migrate: true");

    assertThat(manifests.at("Job/agwp-migrate", "/metadata/annotations").path("helm.sh/hook").asText()).isEqualTo("pre-upgrade");
    assertThat(manifests.pod("Job/agwp-migrate").at("/containers/0/args")).isEqualTo(Manifests.yaml("[migrate]"));
    for (String field : List.of("/serviceAccountName", "/initContainers", "/volumes", "/containers/0/volumeMounts", "/containers/0/env")) {
      assertThat(manifests.pod("Job/agwp-migrate").at(field)).as(field).isEqualTo(manifests.pod("Deployment/agwp").at(field));
    }
    manifests.assertValid(directory);
  }

  private String jobName(String values) throws IOException {
    return Deploy.resource(render(values + "\nfirstToken: {hook: false}").text(), "Job").at("/metadata/name").asText();
  }

  private Manifests render(String values) throws IOException {
    Path file = Files.writeString(directory.resolve("values.yaml"), values);
    return Manifests.render("chart", "--set", "insecureBehindProxy=true", "--values", file.toString());
  }
}

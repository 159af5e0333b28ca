package dev.agwp.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.access.PermissionsResource;
import dev.agwp.server.audit.AuditResource;
import dev.agwp.server.contract.ContractResource;
import dev.agwp.server.event.EventResource;
import dev.agwp.server.gate.resource.GateResource;
import dev.agwp.server.job.JobResource;
import dev.agwp.server.job.ReusableResultResource;
import dev.agwp.server.job.artifact.ArtifactResource;
import dev.agwp.server.job.bulk.JobChangeResource;
import dev.agwp.server.job.log.LogResource;
import dev.agwp.server.job.step.StepResource;
import dev.agwp.server.lease.LeaseResource;
import dev.agwp.server.lease.integration.IntegrationResource;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.queue.QueueResource;
import dev.agwp.server.schedule.ScheduleResource;
import dev.agwp.server.webhook.WebhookResource;
import dev.agwp.server.worker.WorkerResource;
import dev.agwp.spec.Contract;
import dev.agwp.testing.History;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the server answers to is what the contract says, path by path and code by code. */
final class ContractRoutesTest {
  private static final Pattern CODE_AND_STATUS = Pattern.compile("`([a-z_]+)`\\s+\\((\\d{3})\\)");

  @Test
  void the_routes_served_are_the_operations_of_the_contract_and_no_others() {
    Set<String> promised = Contract.load().operations().stream()
        .map(operation -> operation.id() + ": " + operation.method().toUpperCase(java.util.Locale.ROOT) + " " + operation.path())
        .collect(Collectors.toSet());

    Set<String> served = Stream.of(
        JobResource.class, QueueResource.class, AuditResource.class, LeaseResource.class, IntegrationResource.class, WorkerResource.class,
        LogResource.class, ArtifactResource.class, StepResource.class, ReusableResultResource.class, GateResource.class,
        ScheduleResource.class, JobChangeResource.class, EventResource.class, WebhookResource.class, PermissionsResource.class,
        ContractResource.class)
        .flatMap(resource -> Arrays.stream(resource.getInterfaces()))
        .flatMap(contract -> Arrays.stream(contract.getMethods()))
        .map(ContractRoutesTest::route)
        .collect(Collectors.toSet());

    assertThat(served).isEqualTo(promised).hasSize(69);
  }

  @Test
  void every_error_code_has_the_status_that_each_release_gave_it() throws IOException {
    Map<String, String> today = Arrays.stream(ErrorCode.values()).collect(Collectors.toMap(ErrorCode::word, code -> String.valueOf(code.status())));
    assertThat(told(Contract.load())).isEqualTo(today);
    for (java.nio.file.Path release : History.releases(java.nio.file.Path.of("..", "spec", "released"))) {
      Map<String, String> then = told(Contract.parse(Files.readString(release.resolve("openapi.yaml"))));
      assertThat(then).as(release.toString()).hasSizeGreaterThanOrEqualTo(13);
      assertThat(today).as(release.toString()).containsAllEntriesOf(then);
    }
  }

  private static Map<String, String> told(Contract contract) {
    return CODE_AND_STATUS.matcher(contract.document().at("/components/responses/Problem/description").asText()).results()
        .collect(Collectors.toMap(code -> code.group(1), code -> code.group(2)));
  }

  private static String route(Method operation) {
    String verb = Arrays.stream(operation.getAnnotations())
        .map(Annotation::annotationType)
        .filter(type -> type.isAnnotationPresent(HttpMethod.class))
        .map(type -> type.getAnnotation(HttpMethod.class).value())
        .findFirst()
        .orElse("none");
    Path base = operation.getDeclaringClass().getAnnotation(Path.class);
    Path own = operation.getAnnotation(Path.class);
    return operation.getName() + ": " + verb + " " + base.value() + (own == null ? "" : own.value());
  }
}

package dev.agwp.compat.replay.conversations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.replay.Template;
import dev.agwp.compat.replay.conversations.Schemas.Given;
import dev.agwp.spec.Contract.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What has to be there for a call to be taken, found from what the call names: a claimed job for a worker's call on one, a held lease for
 * a call on a lease, and so on. An operation of a later release that names the same things needs nothing written here.
 */
final class Stage {
  private static final JsonNodeFactory NODES = JsonNodeFactory.withExactBigDecimals(true);

  private final String path;
  private final Script script;

  /**
   * Prepares for some calls of an operation.
   *
   * @param uses how many calls; each finds what no other has touched
   */
  Stage(Script script, Operation operation, Schemas schemas, int uses) {
    this.script = script;
    this.path = operation.path();
    JsonNode request = schemas.request(operation.node());
    boolean ofLease = path.contains("{lease_id}") || request.path("properties").has("change_digest") || isListOf(operation, "/v1/leases");
    boolean ofIntegration = path.contains("{integration_id}") || isListOf(operation, "/v1/integrations");
    int leases = ofLease && !path.endsWith("/release") ? 1 : uses;
    for (int i = 0; (ofLease || ofIntegration) && i < leases; i++) {
      script.lease(i);
      if (ofIntegration) {
        script.integrate(i, null);
      }
    }
    boolean ofJobs = isOfJobs(request, schemas);
    boolean ofJob = path.contains("{job_id}");
    boolean needsJobs = ofJobs || ofJob || path.contains("{queue}") || request.path("properties").has("queues") || isListOf(operation, "/v1/jobs")
        || isListOf(operation, "/v1/queues") || path.startsWith("/v1/job-");
    if (path.contains("/contract")) {
      // The other operations need a queue without a contract.
      if (request.isMissingNode()) {
        script.setUp("setQueueContract", "/v1/queues/" + script.name() + "/contract", NODES.objectNode().set("document", document()), null);
      }
    } else if (path.equals("/v1/signals")) {
      script.enqueue(uses);
    } else if (needsJobs) {
      prepareJobs(operation, ofJobs || ofJob && request.path("properties").has("worker"), uses);
    }
    if (path.contains("{job_change_id}")) {
      script.jobChange();
    } else if (path.startsWith("/v1/gates") && operation.method().equals("get")) {
      script.gate();
    } else if (path.startsWith("/v1/schedules")) {
      named(uses).forEach(script::schedule);
    } else if (path.startsWith("/v1/webhooks")) {
      named(uses).forEach(script::webhook);
    }
  }

  /** The paths of the schedules or webhooks that the calls are about. Those for a list are the first by their names, whatever others leave. */
  private Stream<String> named(int uses) {
    return path.contains("{") ? IntStream.range(0, uses).mapToObj(use -> path(use).replaceFirst("/(remove|run)$", "")).distinct()
        : Stream.of(path + "/0", path + "/1", path + "/2");
  }

  private static boolean isListOf(Operation operation, String path) {
    return operation.method().equals("get") && operation.path().equals(path);
  }

  /** Whether the items of a list in the request name jobs. */
  private static boolean isOfJobs(JsonNode request, Schemas schemas) {
    return request.path("properties").valueStream()
        .anyMatch(property -> schemas.resolved(property.path("items")).path("properties").has("job_id"));
  }

  private void prepareJobs(Operation operation, boolean claimed, int uses) {
    if (isListOf(operation, "/v1/queues")) {
      // The first of all by its name, whatever other conversations leave.
      script.setUp("enqueueJob", "/v1/jobs", NODES.objectNode().put("queue", "-"), null);
    }
    if (path.endsWith("/skip")) {
      IntStream.range(0, uses).forEach(use -> script.haltSequence("job" + use));
      return;
    }
    script.enqueue(uses);
    boolean attested = path.endsWith("/attestation");
    if (claimed || attested) {
      script.claim(uses);
    }
    for (int i = 0; i < uses; i++) {
      if (attested) {
        script.complete("job" + i);
      } else if (path.endsWith("/retry") || path.endsWith("/rerun")) {
        script.cancel("job" + i);
      }
    }
  }

  /** What the request of one of the calls says. A lease that is renewed, or relied on, serves all of them. */
  Given given(int use) {
    if (path.contains("{job_id}")) {
      return givenForJob(script, use);
    }
    if (path.equals("/v1/signals")) {
      Given given = given(script, use);
      return new Given(given.values(), Map.of("name", Map.of("job_id", given.values().get("job_id"))));
    }
    return given(script, path.contains("{lease_id}") || path.equals("/v1/integrations") ? lease(use) : use);
  }

  private int lease(int use) {
    return path.endsWith("/release") ? use : 0;
  }

  /** Returns the values of a request about a job, whose fencing token is that of its first claim. */
  static Given givenForJob(Script script, int use) {
    Given given = given(script, use);
    Map<String, JsonNode> values = new HashMap<>(given.values());
    values.put("fencing_token", NODES.numberNode(1));
    return new Given(values, given.always());
  }

  /** What the request of one of the calls says, whatever operation it is of. */
  static Given given(Script script, int use) {
    Map<String, JsonNode> values = new HashMap<>();
    values.put("queue", NODES.textNode(script.name()));
    values.put("queues", NODES.arrayNode().add(script.name()));
    values.put("worker", NODES.textNode(script.worker()));
    values.put("holder", NODES.textNode(Script.HOLDER));
    values.put("repo", NODES.textNode(script.name()));
    values.put("job_id", NODES.textNode("${job" + use + "}"));
    values.put("paths", NODES.arrayNode().add("path" + use));
    values.put("fencing_token", NODES.textNode(Template.NUMBER + "token" + use));
    values.put("fencing_tokens", NODES.arrayNode().add(Template.NUMBER + "token" + use));
    values.put("gate_id", NODES.textNode(script.gateId()));
    values.put("body", NODES.textNode(Template.BASE64 + "evidence"));
    values.put("data", NODES.textNode("b3V0cHV0"));
    values.put("document", document());
    return new Given(values, Map.of(
        // Else a failed job would be claimable again at a moment that chance decides.
        "terminal", Map.of("retry_delay_seconds", NODES.numberNode(Script.LEASE_SECONDS)),
        "until", Map.of("duration_milliseconds", NODES.numberNode(Script.LEASE_SECONDS * 1_000L)),
        // An artifact begins at offset 0.
        "executable", Map.of("offset", NODES.numberNode(0)),
        // Whichever of the two is varied, no job of another conversation is changed.
        "change", Map.of("queue", NODES.textNode(script.name()), "dry_run", NODES.booleanNode(true))));
  }

  private static JsonNode document() {
    ObjectNode document = NODES.objectNode().put("openapi", "3.1.0");
    document.putObject("info").put("title", "Orders").put("version", "1");
    document.putObject("paths").putObject("/charge").putObject("post");
    return document;
  }

  /** The path of one of the calls. */
  String path(int use) {
    return path.replace("{job_id}", "${job" + use + "}").replace("{queue}", script.name()).replace("{lease_id}", "${lease" + lease(use) + "}")
        .replace("{integration_id}", "${integration" + use + "}").replace("{job_change_id}", "${change}").replace("{gate_id}", script.gateId())
        .replaceFirst("\\{(schedule|webhook)}", script.name() + (path.endsWith("/remove") ? use : ""));
  }
}

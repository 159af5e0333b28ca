package dev.agwp.compat.replay.conversations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.replay.Exchange;
import dev.agwp.compat.replay.Exchange.Request;
import dev.agwp.compat.replay.Player;
import dev.agwp.compat.replay.Template;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.spec.Contract.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes the calls of one conversation. Its name is that of its queue and of its repo, so that none meets another. */
final class Script {
  static final String HOLDER = "h";
  static final int LEASE_SECONDS = 3600;
  private static final JsonNodeFactory NODES = JsonNodeFactory.withExactBigDecimals(true);

  private final String name;
  private final boolean protobuf;
  private final String as;
  private final List<Exchange> exchanges = new ArrayList<>();

  /** @param as the credential of all calls that name none; null for none */
  Script(String subject, boolean protobuf, String as) {
    this.name = (protobuf ? "protobuf." : "json.") + subject;
    this.protobuf = protobuf;
    this.as = as;
  }

  String name() {
    return name;
  }

  /** The worker of this conversation alone: what it claims under a request_id is its own. */
  String worker() {
    return name + "/w";
  }

  boolean isProtobuf() {
    return protobuf;
  }

  List<Exchange> exchanges() {
    return exchanges;
  }

  /** A call of the contract in the format of the conversation. */
  void call(String label, Operation operation, String path, JsonNode body, Map<String, String> keep) {
    add(new Exchange(name, label, operation.id(), as, new Request(operation.method().toUpperCase(Locale.ROOT), path, headers(body != null), body,
        null, null), keep, null, null));
  }

  /** Any call at all. */
  void add(Exchange exchange) {
    exchanges.add(exchange);
  }

  /** Those of a message in the format of the conversation. */
  Map<String, String> headers(boolean hasBody) {
    String type = protobuf ? Player.PROTOBUF : "application/json";
    return Map.of(hasBody ? "Content-Type" : "Accept", type);
  }

  /** Enqueues jobs, kept as job0, job1 and so on. */
  void enqueue(int count) {
    Map<String, String> keep = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      keep.put("job" + i, "/jobs/" + i + "/job_id");
    }
    setUp("enqueueJobs", "/v1/jobs/batch", NODES.objectNode().set("jobs", NODES.objectNode()
        .set(Template.SERIES, NODES.arrayNode().add(count).add(NODES.objectNode().put("queue", name).put("max_attempts", 100)))), keep);
  }

  /** Claims them. */
  void claim(int count) {
    ObjectNode claim = NODES.objectNode().put("worker", worker()).put("max_jobs", count).put("lease_seconds", LEASE_SECONDS);
    claim.putArray("queues").add(name);
    setUp("claimJob", "/v1/jobs/claim", claim, null);
  }

  /** Ends a job that is claimed, with plain text as evidence. */
  void complete(String job) {
    ObjectNode complete = NODES.objectNode().put("worker", worker()).put("outcome", "passed");
    complete.putObject("attestation").put("media_type", "text/plain").put("body", Template.BASE64 + "evidence");
    setUp("completeJob", "/v1/jobs/${" + job + "}/complete", complete, null);
  }

  void cancel(String job) {
    setUp("cancelJob", "/v1/jobs/${" + job + "}/cancel", null, null);
  }

  /** Makes a dead job that halts its own sequence, and keeps its ID under this name. */
  void haltSequence(String job) {
    setUp("enqueueJob", "/v1/jobs", NODES.objectNode().put("queue", name).put("sequence_key", job), Map.of(job, "/job_id"));
    claim(1);
    setUp("failJob", "/v1/jobs/${" + job + "}/fail", NODES.objectNode().put("worker", worker()).put("terminal", true), null);
  }

  /** Leases a path, kept as lease0 and token0 for 0, and so on. */
  void lease(int number) {
    setUp("acquireLease", "/v1/leases", leaseOf(number, LEASE_SECONDS), Map.of("lease" + number, "/lease_id", "token" + number, "/fencing_token"));
  }

  ObjectNode leaseOf(int number, int ttlSeconds) {
    ObjectNode lease = NODES.objectNode().put("repo", name).put("holder", HOLDER).put("ttl_seconds", ttlSeconds);
    lease.putArray("paths").add("path" + number);
    return lease;
  }

  /**
   * Integrates a change of a path that is leased, kept as integration0 for 0, and so on.
   *
   * @param validatedOn the queue of the job that validates it, kept as job0 for 0; null for none
   */
  void integrate(int number, String validatedOn) {
    ObjectNode change = change(number);
    Map<String, String> keep = new LinkedHashMap<>(Map.of("integration" + number, "/integration_id"));
    if (validatedOn != null) {
      change.putObject("validation").put("queue", validatedOn);
      keep.put("job" + number, "/job_id");
    }
    setUp("integrate", "/v1/integrations", change, keep);
  }

  ObjectNode change(int number) {
    ObjectNode change = NODES.objectNode().put("repo", name).put("holder", HOLDER).put("change_digest", "sha256:" + "9f".repeat(32));
    change.putArray("paths").add("path" + number);
    change.putArray("fencing_tokens").add(Template.NUMBER + "token" + number);
    return change;
  }

  /** Lets two seconds pass at the server: nothing comes on a queue of no job. */
  void passTime() {
    ObjectNode claim = NODES.objectNode().put("worker", "nobody").put("wait_seconds", 2);
    claim.putArray("queues").add(name + ".none");
    setUp("claimJob", "/v1/jobs/claim", claim, null);
  }

  /** A schedule that enqueues nothing while the conversations last. */
  void schedule(String path) {
    ObjectNode schedule = NODES.objectNode().put("cron", "0 0 29 2 *").put("paused", true);
    schedule.putObject("job").put("queue", name);
    prepare("updateSchedule", "PATCH", path, schedule, null, null);
  }

  /** A webhook that sends nothing, and so keeps its place in the log. */
  void webhook(String path) {
    prepare("updateWebhook", "PATCH", path, NODES.objectNode().put("url", "https://" + HostedServer.WEBHOOK_HOST + "/")
        .put("secret", "whsec_" + "9f".repeat(16)).put("queue", name).put("kinds", "job_failed").put("after", 1).put("paused", true), null, null);
  }

  /** The gate of this conversation alone. */
  String gateId() {
    return Sha256.hex(name.getBytes(StandardCharsets.UTF_8)).substring(0, 32);
  }

  /** A gate whose check has no job. */
  void gate() {
    ObjectNode gate = NODES.objectNode().put("gate_id", gateId()).put("commit", gateId() + "0".repeat(8));
    gate.putArray("checks").addObject().put("name", "unit").put("queue", name);
    setUp("createGate", "/v1/gates", gate, null);
  }

  /** A change of the jobs of its queue that has come to its end, kept as change. */
  void jobChange() {
    setUp("changeJobs", "/v1/job-changes", NODES.objectNode().put("change", "cancel").put("queue", name), Map.of("change", "/job_change_id"));
    prepare("getJobChange", "GET", "/v1/job-changes/${change}", null, null, "/finished_at");
  }

  /** A POST that prepares other calls. */
  void setUp(String operation, String path, JsonNode body, Map<String, String> keep) {
    prepare(operation, "POST", path, body, keep, null);
  }

  private void prepare(String operation, String method, String path, JsonNode body, Map<String, String> keep, String until) {
    String label = "%03d-%s".formatted(exchanges.size(), operation);
    add(new Exchange(name, label, operation, as, new Request(method, path, headers(body != null), body, null, null), keep, until, null));
  }
}

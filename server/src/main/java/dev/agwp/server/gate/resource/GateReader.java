package dev.agwp.server.gate.resource;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import dev.agwp.checks.decision.GateDefinition;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.gate.resource.GateMapper.LabelledJob;
import dev.agwp.server.gate.resource.GateMapper.Reuse;
import dev.agwp.server.gate.resource.GateMapper.ReusedJob;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.message.Gate;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.request.RequestMemory;
import dev.agwp.server.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the checks, jobs and statements of a gate, and passes them to {@link GateEvaluation}. */
final class GateReader {
  /** Memory is reserved after each query, and a job can have a payload and a result of 256 KiB each. */
  private static final int JOBS_PER_QUERY = 20;

  private final Cache<String, StoredJobRecords.Parsed> statements = StoredJobRecords.newCache();

  /** Returns the queues of the gate's checks. */
  static List<String> queues(Transaction tx, GateRow gate) {
    return gate.queues() != null ? List.of(gate.queues().split(","))
        : DerivedChecks.oldestOfEachName(GateMapper.of(tx).jobs(gate.label(), gate.commitId())).stream().map(LabelledJob::queue).toList();
  }

  /** Returns nothing if the caller may not read all of the gate's queues, or if no check is known. */
  Optional<Gate> read(Transaction tx, RequestContext context, GateRow gate) {
    if (!queues(tx, gate).stream().allMatch(context.caller().queues()::allow)) {
      return Optional.empty();
    }
    List<LabelledJob> labelled = GateMapper.of(tx).jobs(gate.label(), gate.commitId());
    List<Check> stored = storedChecks(tx, context.memory(), gate);
    Set<String> wanted = (stored.isEmpty() ? DerivedChecks.oldestOfEachName(labelled).stream().map(job -> job.queue() + " " + job.name())
        : stored.stream().map(check -> check.queue() + " " + check.name())).collect(toSet());
    List<JsonNode> jobs =
        load(tx, context.memory(), labelled.stream().filter(job -> wanted.contains(job.queue() + " " + job.name())).map(LabelledJob::seq).toList());
    List<Check> checks = stored.isEmpty() ? DerivedChecks.of(jobs, labelled) : stored;
    // createGate may have replaced the checks since their queues were read.
    if (checks.isEmpty() || !checks.stream().map(Check::queue).allMatch(context.caller().queues()::allow)) {
      return Optional.empty();
    }

    Map<String, JsonNode> reused = reusedJobs(tx, context.memory(), checks);
    GateDefinition definition = new GateDefinition(new GitCommit(gate.commitId()), checks, gate.requireStatements(),
        (check, received) -> Optional.ofNullable(check.fields().path("input_digest").textValue()));
    GateEvaluation evaluation = new GateEvaluation(definition, jobs, reused,
        new StoredJobRecords(tx, statements, Stream.concat(jobs.stream(), reused.values().stream())), Instant.ofEpochMilli(AuditMapper.of(tx).now()));
    int missingChecks = stored.isEmpty() ? Math.max(0, DerivedChecks.expectedCount(jobs) - checks.size()) : 0;
    return Optional.of(GateMessages.gate(gate, evaluation, missingChecks));
  }

  private static List<Check> storedChecks(Transaction tx, RequestMemory memory, GateRow gate) {
    String json = gate.queues() == null ? null : GateMapper.of(tx).checks(gate.gateId());
    if (json == null) {
      return List.of();
    }
    memory.requireRow(gate.label(), json.length());
    return JsonTrees.parse(json).valueStream()
        .map(fields -> new Check(fields.path("name").asText(), (ObjectNode) fields, fields.path("optional").asBoolean())).toList();
  }

  /** The client only names these jobs. One that could not be reused for the check's queue and inputs is ignored, and stays hidden. */
  private static Map<String, JsonNode> reusedJobs(Transaction tx, RequestMemory memory, List<Check> checks) {
    List<Reuse> claims = checks.stream().filter(check -> check.fields().has("reused_job_id")).map(check -> new Reuse(check.name(),
        check.fields().path("reused_job_id").asText(), check.queue(), check.fields().path("input_digest").asText())).toList();
    List<ReusedJob> valid = claims.isEmpty() ? List.of() : GateMapper.of(tx).reusable(claims);
    Map<String, JsonNode> byId = load(tx, memory, valid.stream().map(ReusedJob::jobSeq).distinct().sorted().toList()).stream()
        .collect(toMap(job -> job.path("job_id").asText(), job -> job));
    return valid.stream().filter(each -> byId.containsKey(each.jobId())).collect(toMap(ReusedJob::checkName, each -> byId.get(each.jobId())));
  }

  /** Returns the Job messages in the order of {@code seqs}, which must ascend. */
  private static List<JsonNode> load(Transaction tx, RequestMemory memory, List<Long> seqs) {
    List<JsonNode> jobs = new ArrayList<>();
    for (int from = 0; from < seqs.size(); from += JOBS_PER_QUERY) {
      List<JobRow> rows = JobMapper.of(tx).findAll(seqs.subList(from, Math.min(seqs.size(), from + JOBS_PER_QUERY)).toArray(Long[]::new));
      for (JobRow row : rows.stream().sorted(Comparator.comparing(JobRow::seq)).toList()) {
        memory.requireRow(row.jobId(), row.bytes());
        jobs.add(JsonTrees.parse(Json.write(row.toMessage())));
      }
    }
    return jobs;
  }
}

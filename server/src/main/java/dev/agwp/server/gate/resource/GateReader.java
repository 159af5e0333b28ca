package dev.agwp.server.gate.resource;

import static java.util.Objects.requireNonNullElse;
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
import dev.agwp.server.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the checks, jobs and statements of gates within one transaction, and passes them to {@link GateEvaluation}. */
final class GateReader {
  /** Memory is reserved after each query, and a job can have a payload and a result of 256 KiB each. */
  private static final int JOBS_PER_QUERY = 20;
  /** An estimate of a check's statement, its job's small fields and its part of the response. */
  private static final long BYTES_PER_CHECK = 2048;

  private final Transaction tx;
  private final RequestContext context;
  private final Cache<String, StoredJobRecords.Parsed> statements;
  private long bytesRead;

  GateReader(Transaction tx, RequestContext context, Cache<String, StoredJobRecords.Parsed> statements) {
    this.tx = tx;
    this.context = context;
    this.statements = statements;
  }

  /** Returns an estimate for all gates so far. */
  long bytesRead() {
    return bytesRead;
  }

  /** Returns nothing if the caller may not read all of the gate's queues, or if retention has just deleted the gate. */
  Optional<Gate> read(GateRow gate) {
    List<Check> checks = gate.isVisibleTo(context.caller()) ? checks(gate) : List.of();
    // createGate may have replaced the checks since their queues were read.
    if (checks.isEmpty() || !checks.stream().map(Check::queue).allMatch(context.caller().queues()::allow)) {
      return Optional.empty();
    }
    Set<String> wanted = checks.stream().map(check -> check.queue() + " " + check.name()).collect(toSet());
    List<JsonNode> jobs = load(GateMapper.of(tx).jobs(gate.label(), gate.commitId()).stream()
        .filter(job -> wanted.contains(job.queue() + " " + job.name())).map(LabelledJob::seq).toList());
    Map<String, JsonNode> reused = reusedJobs(checks);
    GateDefinition definition = new GateDefinition(new GitCommit(gate.commitId()), checks, gate.requireStatements(),
        (check, received) -> Optional.ofNullable(check.fields().path("input_digest").textValue()));
    GateEvaluation evaluation = new GateEvaluation(definition, jobs, reused,
        new StoredJobRecords(tx, statements, Stream.concat(jobs.stream(), reused.values().stream())), Instant.ofEpochMilli(AuditMapper.of(tx).now()));
    return Optional.of(GateMessages.gate(gate, evaluation));
  }

  private List<Check> checks(GateRow gate) {
    String json = requireNonNullElse(GateMapper.of(tx).checks(gate.gateId()), "[]");
    context.memory().requireRow(gate.label(), json.length());
    JsonNode checks = JsonTrees.parse(json);
    bytesRead += json.length() + checks.size() * BYTES_PER_CHECK;
    return checks.valueStream().map(fields -> new Check(fields.path("name").asText(), (ObjectNode) fields, fields.path("optional").asBoolean()))
        .toList();
  }

  /** The client only names these jobs. One that could not be reused for the check's queue and inputs is ignored, and stays hidden. */
  private Map<String, JsonNode> reusedJobs(List<Check> checks) {
    List<Reuse> claims = checks.stream().filter(check -> check.fields().has("reused_job_id")).map(check -> new Reuse(check.name(),
        check.fields().path("reused_job_id").asText(), check.queue(), check.fields().path("input_digest").asText())).toList();
    List<ReusedJob> valid = claims.isEmpty() ? List.of() : GateMapper.of(tx).reusable(claims);
    Map<String, JsonNode> byId = load(valid.stream().map(ReusedJob::jobSeq).distinct().sorted().toList()).stream()
        .collect(toMap(job -> job.path("job_id").asText(), job -> job));
    return valid.stream().filter(each -> byId.containsKey(each.jobId())).collect(toMap(ReusedJob::checkName, each -> byId.get(each.jobId())));
  }

  /** Returns the Job messages in the order of {@code seqs}, which must ascend. Their results have only the fields that are evaluated. */
  private List<JsonNode> load(List<Long> seqs) {
    List<JsonNode> jobs = new ArrayList<>();
    for (int from = 0; from < seqs.size(); from += JOBS_PER_QUERY) {
      List<JobRow> rows = JobMapper.of(tx).findAll(seqs.subList(from, Math.min(seqs.size(), from + JOBS_PER_QUERY)).toArray(Long[]::new));
      for (JobRow row : rows.stream().sorted(Comparator.comparing(JobRow::seq)).toList()) {
        JsonNode job = JsonTrees.parse(Json.write(row.toMessage()));
        if (job.get("result") instanceof ObjectNode result) {
          result.retain(GateEvaluation.RESULT_FIELDS);
        }
        context.memory().requireRow(row.jobId(), job.toString().length());
        bytesRead += row.bytes();
        jobs.add(job);
      }
    }
    return jobs;
  }
}

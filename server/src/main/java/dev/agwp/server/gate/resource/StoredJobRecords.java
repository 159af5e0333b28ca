package dev.agwp.server.gate.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.agwp.attestation.AttestationDocument;
import dev.agwp.checks.decision.JobRecords;
import dev.agwp.checks.verify.CheckStatement;
import dev.agwp.server.attestation.AttestationMapper;
import dev.agwp.server.attestation.StoredAttestation;
import dev.agwp.server.storage.Transaction;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the statements and attempt errors of a gate's jobs within one transaction. */
final class StoredJobRecords implements JobRecords {
  /** Of attestations as they are stored. Their trees are several times larger. */
  private static final long CACHE_BYTES = 2 * 1024 * 1024;

  private final Transaction tx;
  private final Cache<String, Parsed> statementsByDigest;
  private final Set<String> attested;

  /** A statement and the size of its attestation. */
  record Parsed(CheckStatement statement, int bytes) {}

  StoredJobRecords(Transaction tx, Cache<String, Parsed> statementsByDigest, Stream<JsonNode> jobs) {
    this.tx = tx;
    this.statementsByDigest = statementsByDigest;
    // A cached statement must not count after retention has deleted the attestation.
    attested = Set.copyOf(GateMapper.of(tx)
        .attested(jobs.filter(job -> job.has("attestation_digest")).map(job -> job.path("job_id").asText()).toArray(String[]::new)));
  }

  static Cache<String, Parsed> newCache() {
    return Caffeine.newBuilder().maximumWeight(CACHE_BYTES).weigher((String digest, Parsed parsed) -> parsed.bytes()).executor(Runnable::run).build();
  }

  @Override
  public Optional<CheckStatement> statement(JsonNode job) {
    String jobId = job.path("job_id").asText();
    if (!attested.contains(jobId)) {
      return Optional.empty();
    }
    Parsed parsed = statementsByDigest.getIfPresent(job.path("attestation_digest").asText());
    if (parsed == null) {
      StoredAttestation stored = AttestationMapper.of(tx).find(jobId);
      if (stored == null) {
        return Optional.empty();
      }
      parsed = new Parsed(CheckStatement.of(AttestationDocument.parse(stored.body())), stored.body().length);
      statementsByDigest.put(stored.digest(), parsed);
    }
    return Optional.of(parsed.statement());
  }

  @Override
  public Optional<String> attemptError(String jobId, long attempt) {
    return Optional.ofNullable(GateMapper.of(tx).attemptError(jobId, attempt));
  }
}

package dev.agwp.cli.gate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.AttestationDocument;
import dev.agwp.checks.decision.JobRecords;
import dev.agwp.checks.verify.CheckStatement;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.jobs.JobsAttestation;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.GetJobLogQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobError;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads attestations and the errors of attempts from a server, each once, because neither changes. */
final class RemoteJobRecords implements JobRecords {
  /** The highest offset that a log can have. A response from there has the attempt's error and no output. */
  private static final long END_OF_LOG = 1L << 50;
  private static final int CONCURRENT_DOWNLOADS = 4;

  private final Server server;
  private final Map<String, Optional<byte[]>> attestations = new HashMap<>();
  private final Map<String, Optional<CheckStatement>> statements = new HashMap<>();
  private final Map<String, Optional<String>> errors = new HashMap<>();

  RemoteJobRecords(Server server) {
    this.server = server;
  }

  /** Downloads the attestations of the jobs concurrently, because each takes a round trip. Throws the first failure. */
  void prefetch(List<Job> jobs) {
    ExecutorService pool = Executors.newFixedThreadPool(CONCURRENT_DOWNLOADS);
    try {
      Map<String, Future<Optional<byte[]>>> downloads = new LinkedHashMap<>();
      jobs.stream().filter(job -> !attestations.containsKey(job.getJobId())).forEach(job -> downloads.put(job.getJobId(),
          pool.submit(() -> JobsAttestation.download(server.api(), job.getJobId(), job.getAttestationDigest()))));
      for (Map.Entry<String, Future<Optional<byte[]>>> download : downloads.entrySet()) {
        attestations.put(download.getKey(), download.getValue().get());
      }
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
    } catch (InterruptedException stopped) {
      throw CallFailed.withoutAnswer("Interrupted.");
    } finally {
      pool.shutdownNow();
    }
  }

  Optional<byte[]> attestation(JsonNode job) {
    return attestations.computeIfAbsent(job.path("job_id").asText(),
        id -> JobsAttestation.download(server.api(), id, job.path("attestation_digest").textValue()));
  }

  @Override
  public Optional<CheckStatement> statement(JsonNode job) {
    return statements.computeIfAbsent(job.path("job_id").asText(), id -> attestation(job).map(AttestationDocument::parse).map(CheckStatement::of));
  }

  @Override
  public Optional<String> attemptError(String jobId, long attempt) {
    return errors.computeIfAbsent(jobId + " " + attempt, key -> {
      try {
        return Optional.ofNullable(server.api().getJobLog(jobId, new GetJobLogQuery().attempt(attempt).offset(END_OF_LOG)).getError())
            .map(JobError::getReason);
      } catch (AgwpException failed) {
        if (server.explain(failed).isNotFound()) {
          return Optional.empty();
        }
        throw failed;
      }
    });
  }
}

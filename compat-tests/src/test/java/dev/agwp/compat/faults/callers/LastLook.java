package dev.agwp.compat.faults.callers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.faults.cluster.ArchivedJobs;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import dev.agwp.compat.faults.history.History;
import dev.agwp.compat.faults.history.HistoryCheck;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reads every job, its logs and its attestation once more when no caller is left, from a server or else from the archive: what was acknowledged has
 * to be there, and nothing else.
 */
public final class LastLook {
  private final Session caller;
  private final History history;
  private final ArchivedJobs archive;
  private final List<String> faults = new ArrayList<>();

  public LastLook(Session caller, History history, ArchivedJobs archive) {
    this.caller = caller;
    this.history = history;
    this.archive = archive;
  }

  /** Adds to the history how the jobs stand. @return jobs that are nowhere, and attestations that are not what their jobs say */
  public List<String> faults() throws IOException {
    List<String> jobIds = history.calls().stream().filter(call -> call.action().isOfJob())
        .flatMap(call -> Stream.concat(Stream.ofNullable(call.subject()), call.told().at("/step/children").valueStream().map(JsonNode::asText)))
        .distinct().toList();
    Map<String, Set<Long>> logs = LogCalls.attemptsToRead(history);
    history.calls().stream().filter(call -> call.action() == Action.APPEND_ARTIFACT).map(Call::subject).distinct().toList()
        .forEach(jobId -> caller.keep(Session.answered("a read of the artifact of " + jobId, () -> ArtifactCalls.read(caller, jobId))));
    SignalCalls.resendAcknowledged(caller, history);
    List<String> gone = new ArrayList<>();
    for (String jobId : jobIds) {
      // Before the job, so that a log that is removed meanwhile is found in the archive.
      logs.getOrDefault(jobId, Set.of()).forEach(attempt -> LogCalls.readAll(caller, jobId, attempt));
      if (!isOnServer(jobId)) {
        gone.add(jobId);
      }
    }
    archive.readNewFiles();
    for (String jobId : gone) {
      lookInArchive(jobId);
      logs.getOrDefault(jobId, Set.of()).forEach(attempt -> LogCalls.readArchived(history, jobId, attempt, archive.logPages(jobId, attempt)));
    }
    return faults;
  }

  private boolean isOnServer(String jobId) {
    Call job = get(jobId);
    if (!job.isOk()) {
      return false;
    }
    Call attestation = caller.answered("/v1/jobs/" + jobId + "/attestation");
    String stored = attestation.isOk() ? attestation.told("digest") : null;
    if (Objects.equals(stored, job.told("attestation_digest"))) {
      return true;
    }
    // It may have been removed between the two.
    Call again = get(jobId);
    if (again.isOk()) {
      compare(stored, again.told());
    }
    return again.isOk();
  }

  private Call get(String jobId) {
    Call job = caller.answered("/v1/jobs/" + jobId);
    return caller.keep(job.of(jobId, Action.GET, null, job.told()));
  }

  /** Its removal is one more call: one that began when its time was over, and was told the line of the archive. */
  private void lookInArchive(String jobId) throws IOException {
    JsonNode job = archive.find(jobId);
    if (job == null || !job.has("finished_at")) {
      faults.add(jobId + ": is gone, and the archive has " + (job == null ? "nothing of it" : job));
      return;
    }
    compare(job.has("attestation") ? Sha256.of(job.at("/attestation/body").binaryValue()) : null, job);
    long fromMs = Instant.parse(job.get("finished_at").asText()).plus(Cluster.RETAINED).toEpochMilli() - HistoryCheck.CLOCK_MS;
    history.add(new Call(jobId, Action.REMOVE, null, null, null, null, TimeUnit.MILLISECONDS.toNanos(fromMs), History.nowNanos(), Answer.OK, job));
  }

  private void compare(String stored, JsonNode job) {
    if (!Objects.equals(stored, job.path("attestation_digest").textValue())) {
      faults.add(job.get("job_id").asText() + ": has the attestation " + stored + ", and is " + job);
    }
  }
}

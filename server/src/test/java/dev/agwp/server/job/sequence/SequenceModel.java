package dev.agwp.server.job.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The rules of one sequence. Replays its audit events, whose order is that of their transactions, and fails at an event that breaks a rule. */
final class SequenceModel {
  /** The unfinished and halting jobs, in the order in which they must run. */
  private final List<String> line = new ArrayList<>();
  private final Set<String> mayHalt = new HashSet<>();
  private final Set<String> halting = new HashSet<>();
  private final Set<String> haltEndings = new HashSet<>();
  private final List<String> history = new ArrayList<>();
  private String lastJobId = "";

  /** Applies an event of the job, which is given as the API returns it. */
  void apply(JsonNode event, JsonNode job) {
    String jobId = job.get("job_id").asText();
    String kind = event.get("kind").asText();
    String outcome = event.path("outcome").asText();
    history.add(kind + " " + jobId + " " + outcome);
    switch (kind) {
      case "job_enqueued" -> enqueued(jobId, job);
      case "job_claimed" -> check(line.indexOf(jobId) == 0 && !halting.contains(jobId), "the job started before its turn");
      case "job_completed", "job_failed", "job_cancelled" -> changed(jobId, outcome);
      case "job_retried" -> retried(jobId, job);
      case "job_skipped" -> {
        check(endHalt(jobId, "skip"), "the skipped job did not halt the sequence");
        line.remove(jobId);
      }
      default -> {}
    }
  }

  /** The ways in which halts have ended: retry, rerun, skip or successor. */
  Set<String> haltEndings() {
    return haltEndings;
  }

  private void enqueued(String jobId, JsonNode job) {
    String originalId = job.path("rerun_of").asText();
    if (endHalt(originalId, "rerun")) {
      line.set(line.indexOf(originalId), jobId);
      lastJobId = lastJobId.equals(originalId) ? jobId : lastJobId;
    } else {
      line.add(jobId);
      lastJobId = jobId;
    }
    if (!job.path("sequence_mode").asText("wait").equals("wait")) {
      line.removeIf(earlier -> endHalt(earlier, "successor"));
      mayHalt.clear();
    }
    noteOptions(jobId, job);
  }

  private void noteOptions(String jobId, JsonNode job) {
    if (job.path("halt_on_failure").asBoolean()) {
      mayHalt.add(jobId);
    }
  }

  private void changed(String jobId, String outcome) {
    if ((outcome.equals("dead") || outcome.equals("failed")) && mayHalt.contains(jobId)) {
      halting.add(jobId);
    } else if (!outcome.equals("queued")) {
      line.remove(jobId);
    }
  }

  private void retried(String jobId, JsonNode job) {
    if (!endHalt(jobId, "retry")) {
      check(jobId.equals(lastJobId), "the retried job has a successor");
      line.add(jobId);
      noteOptions(jobId, job);
    }
  }

  private boolean endHalt(String jobId, String how) {
    boolean halted = halting.remove(jobId);
    if (halted) {
      haltEndings.add(how);
    }
    return halted;
  }

  private void check(boolean holds, String violation) {
    assertThat(holds).withFailMessage(() -> violation + ", with the line " + line + " after\n" + String.join("\n", history)).isTrue();
  }
}

package dev.agwp.server.job.step;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.job.step.StepMapper.Owner;
import dev.agwp.server.message.Step;
import dev.agwp.server.storage.Database;
import java.io.IOException;
import java.util.List;

/** Reads the steps of jobs, one job at a time. */
public final class StepExport {
  private StepExport() {}

  /** Receives the steps, outside any transaction. */
  public interface Sink {
    /** Accepts the fields of a Step, with {@code job_id}. */
    void add(ObjectNode step) throws IOException;
  }

  /** Exports the steps in the order of listJobSteps. */
  public static void write(Database database, Long[] jobSeqs, Sink sink) throws IOException {
    for (Owner job : database.read(tx -> StepMapper.of(tx).jobsWithSteps(jobSeqs))) {
      List<Step> steps = database.read(
          tx -> StepMapper.of(tx).list(job.seq(), 0, StepWriter.MAX_STEPS).stream().map(step -> step.toMessage(StepMapper.of(tx))).toList());
      for (Step step : steps) {
        sink.add(Json.MAPPER.<ObjectNode>valueToTree(step).put("job_id", job.jobId()));
      }
    }
  }
}

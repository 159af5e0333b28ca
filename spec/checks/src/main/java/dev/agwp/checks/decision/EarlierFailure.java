package dev.agwp.checks.decision;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.checks.run.TestSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * An attempt of a check that failed before the attempt that counts.
 *
 * @param attempt its fencing token
 * @param reason the error's reason, {@code failed} if the attempt completed with that outcome, or which try of the script or which flaky test failed
 */
public record EarlierFailure(String jobId, long attempt, String reason) {
  /** Each attempt costs a lookup, and a restore advances the attempt number by millions. */
  private static final int MAX_ATTEMPTS_PER_JOB = 100;

  /** @param jobs the jobs of one check, oldest first */
  static List<EarlierFailure> find(List<JsonNode> jobs, JobRecords records) {
    List<EarlierFailure> failures = new ArrayList<>();
    for (int i = 0; i < jobs.size(); i++) {
      JsonNode job = jobs.get(i);
      String id = job.path("job_id").asText();
      long attempts = job.path("attempts").asLong();
      boolean replaced = i < jobs.size() - 1;
      long last = replaced ? attempts : attempts - 1;
      LongStream.rangeClosed(Math.max(1, last - MAX_ATTEMPTS_PER_JOB + 1), last)
          .forEach(attempt -> records.attemptError(id, attempt).ifPresent(reason -> failures.add(new EarlierFailure(id, attempt, reason))));
      int tries = RunSpec.isIn(job.path("payload")) ? Math.min(job.at("/result/tries").asInt(), RunSpec.MAX_RETRIES + 1) : 1;
      IntStream.range(1, tries).forEach(number -> failures.add(new EarlierFailure(id, attempts, "try " + number + " failed")));
      TestSummary.inResult(job.path("result"))
          .ifPresent(tests -> tests.flakes().forEach(name -> failures.add(new EarlierFailure(id, attempts, "test " + name + " failed"))));
      if (replaced && job.path("outcome").asText().equals("failed")) {
        failures.add(new EarlierFailure(id, attempts, "failed"));
      }
    }
    return failures;
  }
}

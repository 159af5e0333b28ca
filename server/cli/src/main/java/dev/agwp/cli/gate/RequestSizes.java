package dev.agwp.cli.gate;

import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.cli.client.Json;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Keeps a gate's requests within the server's limits. Its jobs can take several requests, but its definition must fit in one. */
final class RequestSizes {
  /** The limit of a body, less room for the fields that describe the commit. */
  private static final int MAX_BYTES = (4 << 20) - (32 << 10);
  /** The limit for all entries of {@code after} in one enqueueJobs call. A single check has fewer than 1,000. */
  private static final int MAX_DEPENDENCIES = 10_000;
  /** The keys of a definition besides the check's fields, and the job and digest of a reused result. */
  private static final int DEFINITION_OVERHEAD_BYTES = 200;

  private RequestSizes() {}

  /**
   * Requires that each file fits in a gate as a whole, because the commit's file becomes the next base.
   *
   * @throws InvalidInputException with the line of the check that exceeds the limit
   */
  static void validate(RequiredChecks required) {
    required.gates().forEach(gate -> validate(gate.source().file()));
  }

  private static void validate(ChecksFile file) {
    long bytes = 0;
    for (Check check : file.checks()) {
      bytes += size(check.fields()) + check.name().length() + DEFINITION_OVERHEAD_BYTES;
      if (bytes > MAX_BYTES) {
        boolean byDependencies = size(check.after()) > size(check.payload());
        throw new InvalidInputException(file.location(check, byDependencies ? "after" : check.isRun() ? "run" : "payload") + ": with check "
            + check.name() + ", the gate exceeds the server's limit of 4 MiB. "
            + (byDependencies ? "Each combination lists all its " + check.after().size() + " dependencies; put a single check between the matrices."
                : "Each combination has a copy of its script or payload; move long ones to files in the repository."));
      }
    }
  }

  /** Returns the jobs of as many of the first checks as fit in one call, and at least one. */
  static List<EnqueueJobRequest> firstBatch(List<Check> checks, Function<Check, EnqueueJobRequest> jobs) {
    List<EnqueueJobRequest> batch = new ArrayList<>();
    long bytes = 0;
    int dependencies = 0;
    for (Check check : checks) {
      EnqueueJobRequest job = jobs.apply(check);
      bytes += size(job) + 1;
      dependencies += Objects.requireNonNullElse(job.getAfter(), List.of()).size();
      if (!batch.isEmpty() && (bytes > MAX_BYTES || dependencies > MAX_DEPENDENCIES)) {
        break;
      }
      batch.add(job);
    }
    return batch;
  }

  /** An upper bound, because this JSON escapes every character that is not ASCII. */
  private static int size(Object value) {
    return Json.line(value).length();
  }
}

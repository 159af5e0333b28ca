package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.Problems;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.Rejected;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobResult;
import dev.agwp.server.message.JobResults;
import dev.agwp.server.problem.ApiException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Converts requests to holder calls, and their results to responses. */
final class ManyCalls {
  /** Each returns a job regardless of the memory budget. */
  private static final int CLAIMS_MAX = 100;

  private ManyCalls() {}

  /**
   * Makes the calls, or refuses the whole request before any of them is applied.
   *
   * @param list the name of the list in the request
   * @param member the name of what each item holds beside its {@code job_id}
   */
  static <R, C extends OfHolder> List<C> of(String list, String member, List<R> requests, Function<R, C> call) {
    Map<String, Integer> places = new HashMap<>();
    List<C> calls = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      String place = list + "[" + i + "]";
      try {
        calls.add(call.apply(requests.get(i)));
      } catch (ApiException refusal) {
        throw refusal.within(place + "." + member);
      }
      Integer before = places.put(calls.get(i).call().jobId(), i);
      if (before != null) {
        throw new ApiException(INVALID_ARGUMENT,
            place + ".job_id duplicates " + list + "[" + before + "]; send one entry per job").at(place + ".job_id");
      }
    }
    if (calls.stream().filter(each -> each.next() != null).count() > CLAIMS_MAX) {
      throw new ApiException(INVALID_ARGUMENT, list + " must have at most " + CLAIMS_MAX + " entries with claim_next").at(list);
    }
    return calls;
  }

  static JobResults toMessage(Caller caller, List<WriteResult> results) {
    return toMessage(caller, results, index -> false);
  }

  /** @param omitsJob whether the result at an index is empty if its call was applied */
  static JobResults toMessage(Caller caller, List<WriteResult> results, IntPredicate omitsJob) {
    return new JobResults().results(IntStream.range(0, results.size()).mapToObj(index -> results.get(index) instanceof Rejected rejected
        ? new JobResult().error(Problems.error(rejected.error()))
        : new JobResult().job(omitsJob.test(index) ? null : toJob(caller, results.get(index)))).toList());
  }

  /** Returns the call's job with its {@code next_job}, or throws the call's error. */
  static Job toJob(Caller caller, WriteResult result) {
    List<JobRow> jobs = result.jobs();
    // An earlier delivery may have claimed the next job with another credential of the same principal.
    boolean hasNext = jobs.size() > 1 && caller.queues().allow(jobs.get(1).queue());
    return jobs.get(0).toMessage().nextJob(hasNext ? jobs.get(1).toMessage() : null);
  }
}

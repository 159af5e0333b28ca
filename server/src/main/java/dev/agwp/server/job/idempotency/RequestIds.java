package dev.agwp.server.job.idempotency;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static java.util.Objects.requireNonNull;

import dev.agwp.server.job.idempotency.RequestMapper.Request;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.storage.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** The jobs of one call that have a {@code request_id}. */
public final class RequestIds {
  public static final RequestIds NONE = new RequestIds("", List.of(), List.of(), place -> "");

  private final String principal;
  /** Sorted by request ID, so that concurrent calls lock their rows in the same order. */
  private final Map<String, Entry> entries = new TreeMap<>();

  private record Entry(Request request, String field) {}

  /**
   * @param jobs one for each request
   * @param prefix the path of the job at a place in the call, such as {@code jobs[3].}
   * @throws ApiException {@code invalid_argument} if two jobs have the same request ID
   */
  public RequestIds(String principal, List<EnqueueJobRequest> requests, List<NewJob> jobs, IntFunction<String> prefix) {
    this.principal = principal;
    for (int place = 0; place < requests.size(); place++) {
      String id = requests.get(place).getRequestId();
      if (id != null) {
        Entry entry = new Entry(new Request(id, RequestDigest.of(requests.get(place)), jobs.get(place).jobId()), prefix.apply(place) + "request_id");
        if (entries.put(id, entry) != null) {
          throw new ApiException(INVALID_ARGUMENT, entry.field() + " must be unique within the batch, got " + Quoted.text(id)).at(entry.field());
        }
      }
    }
  }

  /**
   * Records the new request IDs. A concurrent call with one of them waits until this transaction ends.
   *
   * @return the ID of the original job of each resent request, by the ID of the job that must therefore not be stored
   * @throws ApiException {@code already_exists} if a request ID was used for another job
   */
  public Map<String, String> reserve(Transaction tx) {
    Map<String, String> originals = new HashMap<>();
    if (entries.isEmpty()) {
      return originals;
    }
    Set<String> reserved = Set.copyOf(RequestMapper.of(tx).reserve(principal, entries.values().stream().map(Entry::request).toList()));
    String[] resent = entries.keySet().stream().filter(id -> !reserved.contains(id)).toArray(String[]::new);
    for (Request earlier : resent.length == 0 ? List.<Request>of() : RequestMapper.of(tx).find(principal, resent)) {
      Entry entry = entry(earlier.requestId());
      if (!earlier.bodyDigest().equals(entry.request().bodyDigest())) {
        throw conflict(entry, "was used for a job with other fields; use a new ID for each job");
      }
      originals.put(entry.request().jobId(), earlier.jobId());
    }
    return originals;
  }

  /** Returns the error for a resent request whose original job no longer exists. */
  public ApiException deleted(NewJob job, String originalId) {
    return conflict(entry(requireNonNull(job.submission().requestId())), "has created job " + originalId + ", which has since been deleted")
        .because(Reason.REMOVED);
  }

  /** Records that new requests returned the jobs with their unique keys, so that a resent request returns that job too. */
  public void deduplicated(Transaction tx, Map<String, String> existingIds) {
    List<Request> changed = entries.values().stream().map(Entry::request).filter(request -> existingIds.containsKey(request.jobId()))
        .map(request -> new Request(request.requestId(), request.bodyDigest(), requireNonNull(existingIds.get(request.jobId())))).toList();
    if (!changed.isEmpty()) {
      RequestMapper.of(tx).setJobs(principal, changed);
    }
  }

  private Entry entry(String requestId) {
    return requireNonNull(entries.get(requestId));
  }

  private static ApiException conflict(Entry entry, String problem) {
    return new ApiException(ALREADY_EXISTS, entry.field() + " " + Quoted.text(entry.request().requestId()) + " " + problem).at(entry.field());
  }
}

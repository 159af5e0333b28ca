package dev.agwp.bench.product;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Claims and completes the jobs of a queue over plain HTTP. An empty attestation stands for none. */
public record HttpWorker(LeanHttp http, String queue, String worker) {
  public List<Claimed> claim(int jobs) throws IOException {
    return Claimed.in(http.post("/v1/jobs/claim",
        "{\"queues\":[\"" + queue + "\"],\"worker\":\"" + worker + "\",\"lease_seconds\":60,\"max_jobs\":" + jobs + "}"));
  }

  public void complete(Claimed job) throws IOException {
    complete(job, Agwp.ATTESTATION);
  }

  void complete(Claimed job, String attestation) throws IOException {
    http.post("/v1/jobs/" + job.id() + "/complete", Agwp.completion(worker, job, attestation));
  }

  /** Completes the jobs in one request. {@code attestation} returns a job's attestation in base64. */
  public void completeAll(List<Claimed> jobs, Function<Claimed, String> attestation) throws IOException {
    http.post("/v1/jobs/complete", jobs.stream()
        .map(job -> "{\"job_id\":\"" + job.id() + "\",\"completion\":" + Agwp.completion(worker, job, attestation.apply(job)) + "}")
        .collect(Collectors.joining(",", "{\"completions\":[", "]}")));
  }
}

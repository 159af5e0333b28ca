package dev.agwp.sdk;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.EnqueueJobsRequest;
import dev.agwp.sdk.model.EnqueueJobsResponse;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Responds to the calls of a {@link RecordingClient} in place of a server. */
@NullMarked
final class Recorder {
  private final List<EnqueueJobRequest> requests = new ArrayList<>();

  /** Returns the body of the response. */
  byte[] respond(Call<?> call, HttpRequest request) throws IOException {
    String path = request.uri().getPath();
    if (!call.enqueues()) {
      throw new UnsupportedOperationException(
          "a RecordingClient only enqueues jobs, and does not support " + request.method() + " " + path + "; use a TestServer");
    }
    boolean isBatch = path.endsWith("/batch");
    List<EnqueueJobRequest> received = isBatch ? copy(call.requestBody(), EnqueueJobsRequest.class).getJobs()
        : List.of(copy(call.requestBody(), EnqueueJobRequest.class));
    List<Job> jobs = received.stream().map(job -> TestJob.queued(job).payload(job.getPayload())).toList();
    synchronized (this) {
      requests.addAll(received);
    }
    return Transport.JSON.writeValueAsBytes(isBatch ? new EnqueueJobsResponse().jobs(jobs) : jobs.get(0));
  }

  synchronized List<EnqueueJobRequest> requests() {
    return requests.stream().map(request -> copy(request, EnqueueJobRequest.class)).toList();
  }

  synchronized void clear() {
    requests.clear();
  }

  private static <T> T copy(@Nullable Object message, Class<T> type) {
    try {
      return Answers.read(VerbatimDecimals.JSON, Enqueueing.toJson(message).getBytes(StandardCharsets.UTF_8), type);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}

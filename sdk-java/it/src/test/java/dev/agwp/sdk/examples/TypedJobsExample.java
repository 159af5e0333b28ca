package dev.agwp.sdk.examples;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobFailedException;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.OpenTelemetryMiddleware;
import dev.agwp.sdk.model.Job;
import java.util.List;

/** A job type, its producer and its router. */
final class TypedJobsExample {
  // tag::type
  record Review(String text) {}

  static final JobTypeWithResult<Review, Integer> REVIEW = JobType.of("texts", Review.class).named("review").returning(int.class);
  // end::type

  private TypedJobsExample() {}

  static List<Job> enqueue(AgwpClient client) {
    // tag::enqueue
    client.enqueueJob(REVIEW.request(new Review("urgent")).priority(9));
    return client.enqueueJobs(List.of(REVIEW.request(new Review("first")), REVIEW.request(new Review("second"))));
    // end::enqueue
  }

  static JobRouter router() {
    // tag::router
    return new JobRouter()
        .use(new OpenTelemetryMiddleware())
        .use((job, next) -> {
          job.log().println("attempt " + job.attempts());
          return next.run(job);
        })
        .handle(REVIEW, (review, job) -> {
          if (review.text().isBlank()) {
            throw new JobFailedException("the text is empty");
          }
          return review.text().length();
        });
    // end::router
  }
}

package dev.agwp.sdk.examples;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.NoAnswerException;
import dev.agwp.sdk.model.Job;
import java.time.Duration;

/** Handles errors, and overrides the retry settings for one call. */
final class ErrorsExample {
  private ErrorsExample() {}

  static String stateOf(AgwpClient client, String jobId) {
    // tag::errors
    try {
      return client.getJob(jobId).getState();
    } catch (NoAnswerException noResponse) {
      return "retry later: " + noResponse.getMessage();
    } catch (AgwpException rejected) {
      if ("unknown_job".equals(rejected.reason())) {
        return "no such job";
      }
      throw rejected;
    }
    // end::errors
  }

  static Job atOnce(AgwpClient client, String jobId) {
    // tag::retries
    return client.withTriesMax(1).withRequestTimeout(Duration.ofSeconds(2)).getJob(jobId);
    // end::retries
  }
}

package dev.agwp.kotlin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.agwp.kotlin.apis.JobsApi;
import dev.agwp.kotlin.models.EnqueueJobRequest;
import org.junit.jupiter.api.Test;

/** Java knows nothing of Kotlin's defaults. */
final class JavaCallerTest {
  @Test
  void a_message_keeps_the_constructor_of_an_earlier_release() {
    EnqueueJobRequest request = new EnqueueJobRequest("validate", null, 3, null, null, "key", null);

    assertEquals("key", request.getUniqueKey());
    assertNull(request.getLabels());
  }

  @Test
  void java_calls_an_operation_with_the_parameters_that_it_came_with() {
    JobsApi jobs = new Agwp("http://localhost", Agwp.http()).getJobs();

    assertEquals("http://localhost/v1/jobs/j1", jobs.getJob("j1").request().url().toString());
    assertEquals("queue=q&state=dead&page_size=1&page_token=t", jobs.listJobs("q", "dead", 1, "t").request().url().query());
  }
}

package dev.agwp.server.telemetry;

import dev.agwp.server.http.Call;
import dev.agwp.server.message.Job;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One debug line for each step of a job, with the id of the job's own trace: a claim is of many jobs, and of no trace. */
final class JobLog implements ContainerResponseFilter {
  private static final Logger LOG = LoggerFactory.getLogger("agwp.jobs");

  static boolean isWanted() {
    return LOG.isDebugEnabled();
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    Call call = new Call(request);
    for (JobStep step : JobStep.of(call.operation(), response.getEntity())) {
      Job job = step.job();
      call.withIds(LOG.atDebug(), job.getJobId(), job.getTraceparent())
          .log("{} in {}, attempts {}", step.kind().word(), job.getQueue(), job.getAttempts());
    }
  }
}

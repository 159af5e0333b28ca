package app;

import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.FencingGuard;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.internal.ApiClient;
import dev.agwp.sdk.internal.ApiException;
import dev.agwp.sdk.internal.stock.JobsApi;
import dev.agwp.sdk.model.EnqueueJobRequest;
import java.net.URI;
import java.util.List;

/** What JavaModuleTest compiles and runs as a module. */
public final class Main {
  public static void main(String[] args) throws ApiException {
    try (AgwpClient client = AgwpClient.builder(URI.create(args[0])).build();
        Worker worker = Worker.builder(client, "w", List.of(args[1])).handler(job -> Outcome.passed("done"))) {
      String jobId = client.enqueueJob(new EnqueueJobRequest().queue(args[1])).getJobId();
      worker.runOne();
      ApiClient raw = new ApiClient();
      raw.updateBaseUri(args[0]);

      System.out.println("automatic, which jlink refuses: "
          + ModuleLayer.boot().modules().stream().filter(one -> one.getDescriptor().isAutomatic()).toList());
      client.listJobsAll(new ListJobsQuery().queue(args[1])).forEach(job -> System.out.println("listed: " + job.getSummary()));
      System.out.println("raw: " + new JobsApi(raw).getJob(jobId, 0).getState());
      System.out.println("guard: " + FencingGuard.createTable().contains("create table"));
      System.out.println("evidence: " + DsseEnvelope.class.getModule().getName());
    }
  }
}

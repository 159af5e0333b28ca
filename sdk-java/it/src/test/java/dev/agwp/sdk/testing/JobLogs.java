package dev.agwp.sdk.testing;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.GetJobLogQuery;
import dev.agwp.sdk.model.JobLog;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Reads logs back from a server. */
public final class JobLogs {
  private JobLogs() {}

  /** Everything that is stored for an attempt so far, without the gaps. */
  public static String read(AgwpClient client, String jobId, long attempt) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    GetJobLogQuery query = new GetJobLogQuery().attempt(attempt);
    for (JobLog part = client.getJobLog(jobId, query); part.getData() != null; part = client.getJobLog(jobId, query.offset(part.getNextOffset()))) {
      bytes.writeBytes(part.getData());
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }
}

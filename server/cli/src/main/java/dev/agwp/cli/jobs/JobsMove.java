package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.Server;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.ChangeJobsRequest;
import dev.agwp.sdk.model.JobChangeKind;
import dev.agwp.sdk.nullness.Nullable;
import java.time.OffsetDateTime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code agwp jobs move}. */
@Command(name = "move", description = "Changes the priority or the earliest run time of queued jobs.")
final class JobsMove extends BulkCommand {
  @Option(names = "--priority", paramLabel = "N", description = "New priority; higher priorities are claimed first (default: unchanged).")
  private @Nullable Integer priority;

  @Option(names = "--run-at", paramLabel = "TIME",
      description = "New earliest run time, such as 2027-01-31T06:00:00Z or \"2027-01-31 08:00:00+0200\" (default: unchanged).")
  private @Nullable String runAt;

  JobsMove() {
    super(JobChangeKind.MOVE, JobState.QUEUED);
  }

  @Override
  int apply(Server server, ChangeJobsRequest request) {
    if (priority == null && runAt == null) {
      throw wrong("Specify --priority, --run-at or both");
    }
    OffsetDateTime time = request("--run-at", Json.MAPPER.createObjectNode().put("run_at", runAt), ChangeJobsRequest.class).getRunAt();
    return super.apply(server, request.priority(priority).runAt(time));
  }
}

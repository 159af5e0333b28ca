package dev.agwp.server.worker;

import dev.agwp.server.api.WorkersApi;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.message.ListWorkersResponse;
import dev.agwp.server.message.ReportToolchainRequest;
import dev.agwp.server.message.ReportToolchainResponse;
import dev.agwp.server.message.WorkerInfo;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The workers that recently contacted any replica or that hold a claim, and their toolchains. */
public final class WorkerResource implements WorkersApi {
  private static final int PAGE_SIZE_DEFAULT = 100;
  private static final int TOOLCHAIN_TTL_SECONDS = 30;
  private static final long TOOLCHAIN_TTL_MS = TOOLCHAIN_TTL_SECONDS * 1_000L;
  private static final String TOKEN_PREFIX = "workers:";
  private static final Pattern COMMA = Pattern.compile(",");

  private final Database database;

  public WorkerResource(Database database) {
    this.database = database;
  }

  @Override
  public ListWorkersResponse listWorkers(RequestContext context, @Nullable String queue, @Nullable Integer pageSize, @Nullable String pageToken) {
    if (queue != null) {
      context.caller().checkQueue("queue", queue);
    }
    NamePatterns visible = context.caller().queues();
    int workersMax = pageSize == null ? PAGE_SIZE_DEFAULT : pageSize;
    String afterHolder = pageToken == null ? "" : PageToken.readText(pageToken, TOKEN_PREFIX);
    // One extra row shows whether there is a next page.
    List<WorkerMapper.Row> rows = database.browse(context.deadline(), tx -> WorkerMapper.of(tx)
        .list(queue, visible.areAll() ? null : visible.patterns(), afterHolder, WorkerRecorder.LISTED_FOR.toMillis(), workersMax + 1));
    ListWorkersResponse page = new ListWorkersResponse().workers(rows.stream().limit(workersMax).map(WorkerResource::toMessage).toList());
    if (queue != null) {
      List<String> toolchains = database.browse(context.deadline(), tx -> ToolchainMapper.of(tx).current(queue, TOOLCHAIN_TTL_MS));
      page.toolchains(toolchains.isEmpty() ? null : toolchains);
    }
    return rows.size() <= workersMax ? page : page.nextPageToken(PageToken.of(TOKEN_PREFIX + rows.get(workersMax - 1).holder()));
  }

  @Override
  public ReportToolchainResponse reportToolchain(RequestContext context, ReportToolchainRequest request) {
    context.caller().checkQueues("queues", request.getQueues());
    String holder = Holder.of(context.caller(), request.getWorker()).name();
    return database.inTransaction(context.deadline(), tx -> {
      // The queues are sorted, so that concurrent reports lock rows in the same order.
      for (String queue : new TreeSet<>(request.getQueues())) {
        ToolchainMapper.of(tx).deleteExpired(queue, TOOLCHAIN_TTL_MS);
        ToolchainMapper.of(tx).store(queue, holder, request.getToolchain());
      }
      return new ReportToolchainResponse().ttlSeconds(TOOLCHAIN_TTL_SECONDS);
    });
  }

  private static WorkerInfo toMessage(WorkerMapper.Row row) {
    Holder holder = Holder.parse(row.holder());
    String queues = row.queues();
    return new WorkerInfo()
        .principal(holder.principal())
        .worker(holder.worker())
        .queues(queues == null ? List.of() : COMMA.splitAsStream(queues).distinct().sorted().toList())
        .lastSeenAt(Timestamps.ofMillis(row.lastSeenAt()))
        .claims(row.claims());
  }
}

package dev.agwp.server.queue;

import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;

import dev.agwp.server.attestation.AttestationMapper;
import dev.agwp.server.attestation.FaultRow;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.message.AttestationFaults;
import dev.agwp.server.message.ListQueuesResponse;
import dev.agwp.server.message.Queue;
import dev.agwp.server.message.UnfencedCalls;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** getQueue and listQueues. */
public final class ReadQueues {
  /** A worker that did not call for 30 days would break nothing any more. */
  public static final long CALLERS_MS_KEPT = Duration.ofDays(30).toMillis();
  private static final int CALLERS_MAX = 1000;
  private static final int PAGE_SIZE_DEFAULT = 1000;

  private final Database database;

  public ReadQueues(Database database) {
    this.database = database;
  }

  Queue one(RequestContext context, String name) {
    Caller caller = context.caller();
    caller.checkQueue("queue", name);
    return database.browse(context.deadline(), tx -> one(tx, name));
  }

  static Queue one(Transaction tx, String name) {
    QueueRow row = QueueMapper.of(tx).find(name);
    if (row == null) {
      throw unknown(name);
    }
    List<UnfencedCalls> unfenced = QueueMapper.of(tx).unfenced(name, CALLERS_MS_KEPT, CALLERS_MAX).stream()
        .map(UnfencedRow::toMessage).toList();
    List<AttestationFaults> faults = AttestationMapper.of(tx).faults(name, CALLERS_MS_KEPT, CALLERS_MAX).stream()
        .map(FaultRow::toMessage).toList();
    return messages(tx, List.of(row)).get(0)
        .unfencedCalls(unfenced.isEmpty() ? null : unfenced)
        .attestationFaults(faults.isEmpty() ? null : faults);
  }

  static ApiException unknown(String name) {
    return new ApiException(NOT_FOUND, "there is no queue named " + name + "; check the name, or enqueue a job there first");
  }

  /** One page of the queues that the caller may see, in the order of the names. */
  public ListQueuesResponse page(RequestContext context, Integer pageSize, String pageToken) {
    NamePatterns names = context.caller().queues();
    int queuesMax = pageSize == null ? PAGE_SIZE_DEFAULT : pageSize;
    String afterName = pageToken == null ? "" : PageToken.read(pageToken);
    return database.browse(context.deadline(), tx -> {
      // One more than asked for tells whether there is a next page.
      List<QueueRow> rows = QueueMapper.of(tx).list(names.areAll() ? null : names.patterns(), afterName, queuesMax + 1);
      boolean last = rows.size() <= queuesMax;
      List<QueueRow> page = last ? rows : rows.subList(0, queuesMax);
      return new ListQueuesResponse()
          .queues(messages(tx, page))
          .nextPageToken(last ? null : PageToken.of(page.get(queuesMax - 1).name()));
    });
  }

  /** Of the first queues, in the order of their names. */
  public List<QueueDemand> loads(int queuesMax) {
    return database.read(tx -> QueueDemand.of(tx, QueueMapper.of(tx).names(queuesMax)));
  }

  /** Who called without a fencing token, of all queues, latest first. */
  public List<UnfencedRow> unfenced() {
    return database.read(tx -> QueueMapper.of(tx).unfenced(null, CALLERS_MS_KEPT, CALLERS_MAX));
  }

  /** Whose evidence is faulty, of all queues, latest first. */
  public List<FaultRow> attestationFaults() {
    return database.read(tx -> AttestationMapper.of(tx).faults(null, CALLERS_MS_KEPT, CALLERS_MAX));
  }

  private static List<Queue> messages(Transaction tx, List<QueueRow> rows) {
    List<QueueDemand> loads = QueueDemand.of(tx, rows.stream().map(QueueRow::name).toList());
    return IntStream.range(0, rows.size()).mapToObj(i -> rows.get(i).toMessage(loads.get(i))).toList();
  }
}

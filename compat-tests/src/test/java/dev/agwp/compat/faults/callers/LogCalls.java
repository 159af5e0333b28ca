package dev.agwp.compat.faults.callers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import dev.agwp.compat.faults.history.History;
import dev.agwp.compat.faults.history.LogRules;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Appends to logs and reads them. Each append has random bytes, so the checker can trace every byte of a log to its call. */
final class LogCalls {
  private static final int MAX_GAP_BYTES = 4;

  /** The largest acknowledged size of each log, by job and fencing token. */
  private final Map<String, Long> sizes = new ConcurrentHashMap<>();

  /** Usually appends at the known end of the log. Some appends repeat an earlier offset, and some leave a gap. */
  void append(Session caller, Call holder, ObjectNode body) {
    String log = holder.subject() + " " + holder.token();
    long size = sizes.getOrDefault(log, 0L);
    long offset = switch (caller.random.nextInt(8)) {
      case 0, 1 -> caller.random.nextLong(size + 1);
      case 2 -> size + 1 + caller.random.nextInt(MAX_GAP_BYTES);
      default -> size;
    };
    String data = HexFormat.of().toHexDigits(caller.random.nextInt());
    body.put("offset", offset).put("data", data.getBytes(US_ASCII));
    Call call = caller.keep(caller.post("/v1/jobs/" + holder.subject() + "/log", body, holder.subject(), Action.APPEND_LOG, holder.by(),
        holder.token(), LogRules.describeAppend(offset, data)));
    if (call.isOk()) {
      sizes.merge(log, call.toldNumber("size"), Math::max);
    }
  }

  /** The attempts of each job that anyone tried to append to. A misdirected append could be in the log of any of them. */
  static Map<String, Set<Long>> attemptsToRead(History history) {
    Set<String> jobIds = history.calls().stream().filter(call -> call.action() == Action.APPEND_LOG).map(Call::subject).collect(toSet());
    return history.calls().stream().filter(call -> call.action() == Action.CLAIM && call.isOk() && jobIds.contains(call.subject()))
        .collect(groupingBy(Call::subject, mapping(Call::token, toSet())));
  }

  /** Adds reads of a whole log to the history. */
  static void readAll(Session caller, String jobId, long attempt) {
    long offset = 0;
    while (true) {
      long from = offset;
      Call part = caller.keep(Session.answered("a read of the log of " + jobId, () -> caller.readLog(jobId, attempt, from)));
      offset = part.toldNumber("next_offset");
      if (offset <= from || offset >= part.toldNumber("size")) {
        return;
      }
    }
  }

  /** Adds an archived log to the history as reads. A server that archived the job during its removal may have added incomplete pages. */
  static void readArchived(History history, String jobId, long attempt, List<JsonNode> pages) {
    long size = pages.stream().mapToLong(page -> page.get("size").asLong()).max().orElse(0);
    long offset = 0;
    do {
      long from = offset;
      JsonNode next = pages.stream().filter(page -> page.has("data") && page.get("offset").asLong() >= from)
          .min(comparingLong((JsonNode page) -> page.get("offset").asLong()).thenComparingLong(page -> -page.get("next_offset").asLong()))
          .orElse(Session.body().put("attempt", attempt).put("offset", from).put("next_offset", size).put("size", size));
      long now = History.nowNanos();
      history.add(new Call(jobId, Action.READ_LOG, LogRules.ARCHIVE, attempt, null, String.valueOf(from), now, now, Answer.OK, next));
      offset = next.get("next_offset").asLong();
    } while (offset < size);
  }
}

package dev.agwp.compat.faults.history;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** All calls of a run. */
public final class History {
  public static final ObjectMapper JSON = new ObjectMapper();

  private static final long SINCE_1970_NANOS = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();

  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

  /** The clock of all calls, in nanoseconds since 1970: that of the machine, as the database's is. */
  public static long nowNanos() {
    return SINCE_1970_NANOS + System.nanoTime();
  }

  public void add(Call call) {
    calls.add(call);
  }

  public Collection<Call> calls() {
    return calls;
  }

  /** A line a call, which {@link #read} reads. */
  public void write(Path file) throws IOException {
    try (Writer lines = Files.newBufferedWriter(file)) {
      for (Call call : calls) {
        lines.write(JSON.writeValueAsString(call) + "\n");
      }
    }
  }

  public static History read(Path file) throws IOException {
    History history = new History();
    for (String line : Files.readAllLines(file)) {
      ObjectNode call = (ObjectNode) JSON.readTree(line);
      history.add(new Call(call.path("subject").textValue(), Action.valueOf(call.get("action").asText()), call.path("by").textValue(),
          call.path("token").isNull() ? null : call.get("token").asLong(), call.path("requestId").textValue(), call.path("said").textValue(),
          call.get("beganNanos").asLong(), call.get("endedNanos").asLong(), Answer.valueOf(call.get("answer").asText()), call.get("told")));
    }
    return history;
  }
}

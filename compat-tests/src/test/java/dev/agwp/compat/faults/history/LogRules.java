package dev.agwp.compat.faults.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The contract of one attempt's log, whose state is its content. {@link JobRules} checks which appends may be accepted. These rules check that the
 * log consists of the accepted appends with its fencing token, and of nothing else.
 */
public final class LogRules implements Rules<String> {
  /** The value of {@link Call#by} for a read from the archive. */
  public static final String ARCHIVE = "archive";
  /** Stands for a byte in a gap. Callers append only hexadecimal digits. */
  private static final String GAP = "_";

  private LogRules() {}

  /** The value of {@link Call#said} for an append. For a read, that value is the offset. */
  public static String describeAppend(long offset, String data) {
    return offset + " " + data;
  }

  /** Checks every log that the calls append to or read. */
  static List<String> faults(List<Call> calls) {
    List<String> faults = new ArrayList<>();
    Map<String, Long> removableAtNanos =
        calls.stream().filter(call -> call.action() == Action.REMOVE).collect(toMap(Call::subject, Call::beganNanos));
    calls.stream().filter(call -> constrainsLog(call) && !overlapsRemoval(call, removableAtNanos.getOrDefault(call.subject(), Call.NEVER)))
        .collect(groupingBy(call -> call.subject() + ", log of attempt " + call.token())).forEach((log, ofLog) -> {
          String fault = new Linearization<>(new LogRules(), ofLog).fault();
          if (fault != null) {
            faults.add(log + ": " + fault);
          }
        });
    return faults;
  }

  private static boolean constrainsLog(Call call) {
    return call.action() == Action.APPEND_LOG ? !call.isRefused() && call.token() != null
        : call.action() == Action.READ_LOG && call.answer() != Answer.UNKNOWN && !call.saysRemoved();
  }

  /** If retention removes a job during a read, the response reports the rest of the log as a gap. */
  private static boolean overlapsRemoval(Call call, long removableAtNanos) {
    return call.action() == Action.READ_LOG && call.isOk() && !call.told().has("data") && call.endedNanos() >= removableAtNanos
        && call.toldNumber("offset") > Long.parseLong(call.said());
  }

  @Override
  public String first() {
    return "";
  }

  @Override
  public Stream<String> after(String before, Call call) {
    if (call.action() == Action.READ_LOG) {
      return call.isOk() && matches(before, call) ? Stream.of(before) : Stream.empty();
    }
    String log = append(before, call);
    return !call.isOk() || call.toldNumber("size") == log.length() ? Stream.of(log) : Stream.empty();
  }

  @Override
  public boolean isTooLate(String now, Call call) {
    return append(now, call).equals(now);
  }

  /** Bytes before the end of the log are ignored, and an offset beyond the end leaves a gap. */
  private static String append(String log, Call call) {
    int space = call.said().indexOf(' ');
    String padded = GAP.repeat(Integer.parseInt(call.said().substring(0, space))) + call.said().substring(space + 1);
    return log + padded.substring(Math.min(log.length(), padded.length()));
  }

  /** A read skips a gap at the requested offset, and returns at least one byte unless the log ends there. */
  private static boolean matches(String log, Call read) {
    int requested = Integer.parseInt(read.said());
    int offset = (int) read.toldNumber("offset");
    String data = new String(Base64.getDecoder().decode(read.told().path("data").asText()), ISO_8859_1);
    return read.toldNumber("attempt") == read.token() && read.toldNumber("size") == log.length() && offset >= requested
        && log.startsWith(GAP.repeat(offset - requested) + data, requested) && (!data.isEmpty() || requested == log.length());
  }
}

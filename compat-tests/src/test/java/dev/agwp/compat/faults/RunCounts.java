package dev.agwp.compat.faults;

import dev.agwp.compat.faults.Troubles.Trouble;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * What one run came to.
 *
 * @param wrong what the checker told, of whatever kind
 * @param answered requests, also those for many jobs
 * @param fenced answered calls that sent a token, each of those that went together by itself
 * @param fencedRequests in how many they came
 * @param fencedOff the fenced calls that were refused
 * @param removed jobs that retention took, and the checker found in the archive
 * @param troubled while any fault lasted
 * @param brokenOff why it could not be judged; null where it was
 */
public record RunCounts(long seed, boolean onPostgres, List<String> languages, int wrong, long answered, long fenced, long fencedRequests,
    long fencedOff, long unanswered, long removed, Meanwhile troubled, Map<Fault.Kind, Meanwhile> kinds, String brokenOff) {

  /**
   * What callers met while faults lasted.
   *
   * @param answered requests
   * @param calls the same, but each fenced call of a request for many by itself; null in a line that is older than this count
   */
  public record Meanwhile(int times, long ms, long answered, Long calls, long unanswered, long silentMsMax) {
    public static final Meanwhile NEVER = new Meanwhile(0, 0, 0, 0L, 0, 0);

    public Meanwhile plus(Meanwhile other) {
      return new Meanwhile(times + other.times, ms + other.ms, answered + other.answered,
          calls == null || other.calls == null ? null : calls + other.calls,
          unanswered + other.unanswered, Math.max(silentMsMax, other.silentMsMax));
    }

    public double answersASecond() {
      return 1e3 * answered / Math.max(1, ms);
    }

    public double callsASecond() {
      return 1e3 * calls / Math.max(1, ms);
    }
  }

  static RunCounts of(long seed, boolean onPostgres, List<String> languages, FaultRun.Result run) {
    List<Call> calls = List.copyOf(run.history().calls());
    // Calls that went in one request began and ended at once.
    long[] answers = calls.stream().filter(Call::wasAnswered).mapToLong(Call::endedNanos).sorted().distinct().toArray();
    long[] unanswered = calls.stream().filter(call -> call.answer() == Answer.UNKNOWN).mapToLong(Call::beganNanos).distinct().toArray();
    List<Call> fenced = calls.stream()
        .filter(call -> call.wasAnswered() && call.token() != null && call.action() != Action.CLAIM && call.action() != Action.ACQUIRE
            && call.action() != Action.READ_LOG)
        .toList();
    long[] fencedAnswers = fenced.stream().mapToLong(Call::endedNanos).toArray();
    Map<Fault.Kind, Meanwhile> kinds = new TreeMap<>();
    Meanwhile troubled = Meanwhile.NEVER;
    long countedNanos = 0;
    for (Trouble trouble : run.troubles().stream().sorted(Comparator.comparingLong(Trouble::beganNanos)).toList()) {
      kinds.merge(trouble.kind(), between(trouble.beganNanos(), trouble.endedNanos(), answers, fencedAnswers, unanswered), Meanwhile::plus);
      // A time in which two lasted counts once.
      long fromNanos = Math.max(countedNanos, trouble.beganNanos());
      countedNanos = Math.max(countedNanos, trouble.endedNanos());
      troubled = troubled.plus(between(fromNanos, countedNanos, answers, fencedAnswers, unanswered));
    }
    return new RunCounts(seed, onPostgres, languages, run.faults().size(), answers.length, fenced.size(),
        Arrays.stream(fencedAnswers).distinct().count(), fenced.stream().filter(Call::isRefused).count(), unanswered.length,
        calls.stream().filter(call -> call.action() == Action.REMOVE).count(), troubled, kinds, null);
  }

  public static RunCounts brokenOff(long seed, boolean onPostgres, String why) {
    return new RunCounts(seed, onPostgres, List.of(), 0, 0, 0, 0, 0, 0, 0, Meanwhile.NEVER, Map.of(), why);
  }

  /** @param answers when they came, the first first */
  private static Meanwhile between(long fromNanos, long untilNanos, long[] answers, long[] fencedAnswers, long[] unanswered) {
    long answered = 0;
    long silentNanos = 0;
    long last = fromNanos;
    for (long at : answers) {
      if (at >= fromNanos && last < untilNanos) {
        answered += at < untilNanos ? 1 : 0;
        silentNanos = Math.max(silentNanos, at - last);
        last = at;
      }
    }
    LongPredicate meanwhile = at -> at >= fromNanos && at < untilNanos;
    long moreInThem = Arrays.stream(fencedAnswers).filter(meanwhile).count() - Arrays.stream(fencedAnswers).filter(meanwhile).distinct().count();
    return new Meanwhile(1, TimeUnit.NANOSECONDS.toMillis(untilNanos - fromNanos), answered, answered + moreInThem,
        Arrays.stream(unanswered).filter(meanwhile).count(), TimeUnit.NANOSECONDS.toMillis(silentNanos));
  }
}

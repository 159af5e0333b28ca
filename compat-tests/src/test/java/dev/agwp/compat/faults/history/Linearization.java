package dev.agwp.compat.faults.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Looks for an order of calls that explains all answers, in which each call has its effect between its begin and its end: the search of Wing and
 * Gong, which remembers where it has been. A call that nobody knows of may come at any time after its begin, or never.
 */
final class Linearization<S> {
  /** More than any history here takes by far: a search that goes on says so and decides nothing. */
  private static final int PLACES_MAX = 300_000;

  private final Rules<S> rules;
  private final List<Call> calls;
  private final Set<Place<S>> seen = new HashSet<>();
  private Place<S> furthest;

  Linearization(Rules<S> rules, List<Call> calls) {
    this.rules = rules;
    this.calls = calls.stream().sorted(Comparator.comparingLong(Call::beganNanos)).toList();
  }

  /** @param done the calls that had their effect, or can have none any more */
  private record Place<S>(BitSet done, S state) {}

  /** Null when there is such an order, else the call that fits nowhere. */
  String fault() {
    furthest = new Place<>(new BitSet(), rules.first());
    Deque<Place<S>> open = new ArrayDeque<>(List.of(furthest));
    while (!open.isEmpty()) {
      Place<S> place = open.pop();
      long horizon = horizon(place.done());
      if (horizon == Call.NEVER) {
        return null;
      }
      if (horizon > horizon(furthest.done())) {
        furthest = place;
      }
      next(place, horizon).forEach(next -> rules.after(place.state(), calls.get(next)).filter(state -> !isIdle(place.state(), state, next))
          .map(state -> after(place.done(), next, state)).filter(seen::add).forEach(open::push));
      if (seen.size() > PLACES_MAX) {
        return "undecided after " + PLACES_MAX + " places, of " + calls.size() + " calls";
      }
    }
    return told();
  }

  /** The first end of a call that had no effect yet: none that begins later may come before it. */
  private long horizon(BitSet done) {
    long horizon = Call.NEVER;
    for (int i = done.nextClearBit(0); i < calls.size() && calls.get(i).beganNanos() <= horizon; i = done.nextClearBit(i + 1)) {
      horizon = Math.min(horizon, calls.get(i).endedNanos());
    }
    return horizon;
  }

  /** The calls that may come now, the most likely last: the one that ended first. */
  private List<Integer> next(Place<S> place, long horizon) {
    List<Integer> next = new ArrayList<>();
    BitSet done = place.done();
    for (int i = done.nextClearBit(0); i < calls.size() && calls.get(i).beganNanos() <= horizon; i = done.nextClearBit(i + 1)) {
      Call call = calls.get(i);
      // Of those that are alike the first comes first: it can come whenever the others can.
      if (call.endedNanos() != Call.NEVER || next.stream().noneMatch(other -> calls.get(other).isLike(call))) {
        next.add(i);
      }
    }
    next.sort(Comparator.comparingLong((Integer i) -> calls.get(i).endedNanos()).reversed());
    return next;
  }

  /** What nobody knows of and would change nothing need not be tried: it may still come later. */
  private boolean isIdle(S before, S after, int call) {
    return calls.get(call).endedNanos() == Call.NEVER && after.equals(before);
  }

  /** What comes too late from now on counts as done, so that ways which differ in nothing else meet. */
  private Place<S> after(BitSet before, int call, S state) {
    BitSet done = (BitSet) before.clone();
    done.set(call);
    for (int i = done.nextClearBit(0); i < calls.size(); i = done.nextClearBit(i + 1)) {
      if (calls.get(i).endedNanos() == Call.NEVER && rules.isTooLate(state, calls.get(i))) {
        done.set(i);
      }
    }
    return new Place<>(done, state);
  }

  private String told() {
    long horizon = horizon(furthest.done());
    Call stuck = calls.stream().filter(call -> call.endedNanos() == horizon).findFirst().orElseThrow();
    return stuck.action() + " by " + stuck.by() + " with token " + stuck.token() + " was " + stuck.answer() + ", but the best order of "
        + calls.size() + " calls has " + furthest.state() + " there; told: " + stuck.told();
  }
}

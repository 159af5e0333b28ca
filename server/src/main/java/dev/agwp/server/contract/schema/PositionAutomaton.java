package dev.agwp.server.contract.schema;

import dev.agwp.spec.pattern.Alphabet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The Glushkov automaton of a pattern: one state for each character position, and the start state 0. A transition is listed once for each way in
 * which the pattern allows it, so the automaton's paths are those that a backtracking engine would try. Immutable.
 */
final class PositionAutomaton {
  private static final int STATE_STEPS = 20;
  private static final int PAIR_STEPS = 10;

  /** The symbols that lead into each state. */
  private final BitSet[] symbols;
  private final int[][] successors;
  private final BitSet accepting = new BitSet();

  PositionAutomaton(Regex regex, Budget budget) {
    Builder builder = new Builder(budget);
    Fragment start = builder.state(new BitSet());
    builder.concatenate(start, builder.expand(regex)).last().forEach(accepting::set);
    symbols = builder.symbols.toArray(BitSet[]::new);
    successors = builder.successors.stream().map(states -> states.stream().mapToInt(Integer::intValue).toArray()).toArray(int[][]::new);
  }

  /** Whether the text contains a match. All paths advance together, so the time is linear in the length of the text. */
  boolean find(String text, Budget budget) {
    budget.spend(STATE_STEPS + symbols.length);
    int[] active = new int[symbols.length];
    int[] next = new int[symbols.length];
    // A state is active at an index if its entry is that index plus one.
    int[] activeAt = new int[symbols.length];
    int count = 0;
    int index = 0;
    while (true) {
      active[count++] = 0;
      boolean atEnd = index == text.length();
      for (int i = 0; i < count; i++) {
        if (accepting.get(active[i])) {
          return true;
        }
        budget.spend(1L + successors[active[i]].length);
        // Anchors consume nothing, so the states behind them join the current list.
        count = index == 0 ? follow(active[i], Alphabet.START, active, count, activeAt, index) : count;
        count = atEnd ? follow(active[i], Alphabet.END, active, count, activeAt, index) : count;
      }
      if (atEnd) {
        return false;
      }
      int codePoint = text.codePointAt(index);
      index += Character.charCount(codePoint);
      int nextCount = 0;
      for (int i = 0; i < count; i++) {
        nextCount = follow(active[i], Alphabet.symbol(codePoint), next, nextCount, activeAt, index);
      }
      int[] spare = active;
      active = next;
      next = spare;
      count = nextCount;
    }
  }

  /** Appends the states that the symbol leads to, and returns the new length of the list. */
  private int follow(int from, char symbol, int[] list, int length, int[] activeAt, int index) {
    int appended = length;
    for (int to : successors[from]) {
      if (activeAt[to] != index + 1 && symbols[to].get(symbol)) {
        activeAt[to] = index + 1;
        list[appended++] = to;
      }
    }
    return appended;
  }

  boolean acceptsEmpty() {
    return accepting.get(0);
  }

  /** Whether two different paths read the same string and meet in one state. Paths through anchors do not count, since they cannot repeat. */
  boolean isAmbiguous(Budget budget) {
    record Pair(int left, int right) {}
    Set<Pair> seen = new HashSet<>();
    Deque<Pair> pending = new ArrayDeque<>(List.of(new Pair(0, 0)));
    while (!pending.isEmpty()) {
      Pair from = pending.remove();
      int[] lefts = successors[from.left()];
      int[] rights = successors[from.right()];
      budget.spend((long) PAIR_STEPS * lefts.length * rights.length);
      for (int i = 0; i < lefts.length; i++) {
        for (int j = 0; j < rights.length; j++) {
          BitSet read = symbols[lefts[i]];
          if (read.get(Alphabet.START) || read.get(Alphabet.END) || !read.intersects(symbols[rights[j]])) {
            continue;
          }
          if (lefts[i] == rights[j] && (from.left() != from.right() || i != j)) {
            return true;
          }
          Pair to = new Pair(Math.min(lefts[i], rights[j]), Math.max(lefts[i], rights[j]));
          if (seen.add(to)) {
            pending.add(to);
          }
        }
      }
    }
    return false;
  }

  /** The states at which a part of the pattern can begin and end, and its number of empty matches, of which 2 stands for more. */
  private record Fragment(List<Integer> first, List<Integer> last, int emptyMatches) {
    static final Fragment EMPTY = new Fragment(List.of(), List.of(), 1);
  }

  private static final class Builder {
    private final List<BitSet> symbols = new ArrayList<>();
    private final List<List<Integer>> successors = new ArrayList<>();
    private final Budget budget;

    Builder(Budget budget) {
      this.budget = budget;
    }

    Fragment expand(Regex regex) {
      budget.spend(1);
      if (regex instanceof Regex.Symbols leaf) {
        return state(leaf.members());
      }
      if (regex instanceof Regex.Sequence sequence) {
        return sequence.parts().stream().map(this::expand).reduce(Fragment.EMPTY, this::concatenate);
      }
      return regex instanceof Regex.Union union ? unite(union.parts()) : repeat((Regex.Repeat) regex);
    }

    Fragment state(BitSet members) {
      budget.spend(STATE_STEPS);
      List<Integer> state = List.of(symbols.size());
      symbols.add(members);
      successors.add(new ArrayList<>());
      return new Fragment(state, state, 0);
    }

    Fragment concatenate(Fragment head, Fragment tail) {
      link(head.last(), tail.first());
      return new Fragment(join(head.first(), tail.first(), head.emptyMatches()), join(tail.last(), head.last(), tail.emptyMatches()),
          Math.min(2, head.emptyMatches() * tail.emptyMatches()));
    }

    private Fragment unite(List<Regex> parts) {
      List<Fragment> fragments = parts.stream().map(this::expand).toList();
      Fragment union = new Fragment(fragments.stream().flatMap(each -> each.first().stream()).toList(),
          fragments.stream().flatMap(each -> each.last().stream()).toList(), Math.min(2, fragments.stream().mapToInt(Fragment::emptyMatches).sum()));
      budget.spend((long) union.first().size() + union.last().size());
      return union;
    }

    private Fragment repeat(Regex.Repeat repeat) {
      boolean loops = repeat.max() == Regex.Repeat.UNBOUNDED;
      Fragment required = Fragment.EMPTY;
      for (int i = loops ? 1 : 0; i < repeat.min(); i++) {
        required = concatenate(required, expand(repeat.body()));
      }
      if (!loops) {
        return concatenate(required, atMost(repeat.body(), repeat.max() - repeat.min()));
      }
      Fragment loop = expand(repeat.body());
      link(loop.last(), loop.first());
      return concatenate(required, new Fragment(loop.first(), loop.last(), repeat.min() == 0 ? 1 : loop.emptyMatches()));
    }

    /** Chains optional copies of the body. As in ECMA-262, an optional iteration is never empty, so each copy leads only to the next. */
    private Fragment atMost(Regex body, int count) {
      List<Integer> first = List.of();
      List<Integer> previous = List.of();
      List<Integer> last = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        Fragment copy = expand(body);
        link(previous, copy.first());
        first = i == 0 ? copy.first() : first;
        previous = copy.last();
        last.addAll(previous);
      }
      return new Fragment(first, last, 1);
    }

    private void link(List<Integer> from, List<Integer> to) {
      budget.spend(from.size() * (1L + to.size()));
      from.forEach(state -> successors.get(state).addAll(to));
    }

    private List<Integer> join(List<Integer> states, List<Integer> others, int times) {
      if (times == 0) {
        return states;
      }
      budget.spend(states.size() + (long) times * others.size());
      List<Integer> joined = new ArrayList<>(states);
      for (int i = 0; i < times; i++) {
        joined.addAll(others);
      }
      return joined;
    }
  }
}

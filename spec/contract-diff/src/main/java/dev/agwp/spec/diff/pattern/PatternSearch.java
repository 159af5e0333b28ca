package dev.agwp.spec.diff.pattern;

import dev.agwp.spec.pattern.Alphabet;
import dk.brics.automaton.Automaton;
import dk.brics.automaton.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Searches for a string that matches some ECMA-262 patterns but not another. The automata are determinised during a breadth-first search, because
 * the library's subset test can take exponential time and cannot be stopped. The limit counts steps, so results do not depend on the machine.
 */
public final class PatternSearch {
  private static final int MAX_STEPS = 20_000_000;
  private static final int MAX_POSITIONS = 20_000;
  /** Examples use the most readable characters available. */
  private static final List<BitSet> PREFERRED = List.of(Alphabet.ranges("az"), Alphabet.ranges("09AZ"), Alphabet.ranges("!~"), Alphabet.ranges("  "),
      Alphabet.range(0xA1, Character.MAX_VALUE), Alphabet.all());

  /** The automaton that must reject comes first. */
  private final List<Automaton> automata = new ArrayList<>();
  private long steps;

  /** The active states of each automaton, and the length so far, counted only as far as it matters. */
  private record Position(List<Set<State>> states, int length) {}

  private record Candidate(Position position, String text, int length) {}

  /** An empty pattern matches every string. */
  public PatternSearch(List<String> accepting, String rejecting) throws UndecidableException {
    automata.add(AutomatonBuilder.containing(rejecting));
    for (String pattern : accepting) {
      automata.add(AutomatonBuilder.containing(pattern));
    }
  }

  /** Returns the first such string among these values. */
  public Optional<String> among(List<String> values) throws UndecidableException {
    for (String value : values) {
      List<Set<State>> states = start();
      for (int codePoint : value.codePoints().toArray()) {
        states = step(states, Alphabet.symbol(codePoint));
      }
      if (isExample(states, value.isEmpty())) {
        return Optional.of(value);
      }
    }
    return Optional.empty();
  }

  /** Returns a shortest such string within these lengths, which count code points. */
  public Optional<String> shortest(int minLength, int maxLength) throws UndecidableException {
    List<Character> symbols = distinctSymbols();
    Set<Position> seen = new HashSet<>();
    Deque<Candidate> queue = new ArrayDeque<>(List.of(new Candidate(new Position(start(), 0), "", 0)));
    while (!queue.isEmpty() && queue.element().length() <= maxLength) {
      Candidate candidate = queue.remove();
      if (candidate.length() >= minLength && isExample(candidate.position().states(), candidate.length() == 0)) {
        return Optional.of(candidate.text());
      }
      for (char symbol : symbols) {
        Position next = new Position(step(candidate.position().states(), symbol), Math.min(candidate.length() + 1, minLength));
        if (next.states().get(0).stream().noneMatch(State::isAccept) && seen.add(next)) {
          queue.add(new Candidate(next, candidate.text() + Character.toString(Alphabet.codePoint(symbol)), candidate.length() + 1));
        }
      }
      if (seen.size() > MAX_POSITIONS) {
        throw UndecidableException.tooLarge();
      }
    }
    return Optional.empty();
  }

  /** One symbol from each set of symbols that no transition distinguishes. */
  private List<Character> distinctSymbols() throws UndecidableException {
    Set<BitSet> labels = new HashSet<>();
    for (Automaton automaton : automata) {
      for (State state : automaton.getStates()) {
        Map<State, BitSet> byTarget = new HashMap<>();
        state.getTransitions().forEach(each -> byTarget.computeIfAbsent(each.getDest(), none -> new BitSet()).set(each.getMin(), each.getMax() + 1));
        labels.addAll(byTarget.values());
      }
    }
    List<Character> symbols = new ArrayList<>();
    BitSet remaining = Alphabet.all();
    for (BitSet preferred : PREFERRED) {
      for (int symbol = remaining.nextSetBit(0); symbol >= 0; symbol = remaining.nextSetBit(symbol + 1)) {
        if (preferred.get(symbol)) {
          symbols.add((char) symbol);
          remaining.andNot(equivalents(symbol, labels));
        }
      }
    }
    return symbols;
  }

  private BitSet equivalents(int symbol, Set<BitSet> labels) throws UndecidableException {
    BitSet equivalents = Alphabet.all();
    for (BitSet label : labels) {
      charge(label.length() / Long.SIZE);
      if (label.get(symbol)) {
        equivalents.and(label);
      } else {
        equivalents.andNot(label);
      }
    }
    return equivalents;
  }

  private List<Set<State>> start() {
    return automata.stream().map(automaton -> pastAnchors(Set.of(automaton.getInitialState()), List.of(Alphabet.START))).toList();
  }

  private List<Set<State>> step(List<Set<State>> states, char symbol) throws UndecidableException {
    List<Set<State>> next = new ArrayList<>();
    for (Set<State> active : states) {
      Set<State> targets = new HashSet<>();
      for (State state : active) {
        charge(state.getTransitions().size());
        state.step(symbol, targets);
      }
      // Once a pattern has matched, it matches whatever follows, so the other states no longer matter.
      if (targets.stream().anyMatch(State::isAccept)) {
        targets.removeIf(state -> !state.isAccept());
      }
      next.add(Set.copyOf(targets));
    }
    return next;
  }

  private static boolean isExample(List<Set<State>> states, boolean empty) {
    List<Character> anchors = empty ? List.of(Alphabet.START, Alphabet.END) : List.of(Alphabet.END);
    Predicate<Set<State>> accepts = active -> pastAnchors(active, anchors).stream().anyMatch(State::isAccept);
    return !accepts.test(states.get(0)) && states.stream().skip(1).allMatch(accepts);
  }

  /** Anchors consume no input, so any number of them can be passed where they apply. */
  private static Set<State> pastAnchors(Set<State> states, List<Character> anchors) {
    Set<State> reached = new HashSet<>();
    Deque<State> pending = new ArrayDeque<>(states);
    while (!pending.isEmpty()) {
      State state = pending.remove();
      if (reached.add(state)) {
        anchors.forEach(anchor -> state.step(anchor, pending));
      }
    }
    return reached;
  }

  private void charge(int cost) throws UndecidableException {
    steps += cost;
    if (steps > MAX_STEPS) {
      throw UndecidableException.tooLarge();
    }
  }
}

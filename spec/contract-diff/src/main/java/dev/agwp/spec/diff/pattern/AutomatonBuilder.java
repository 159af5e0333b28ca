package dev.agwp.spec.diff.pattern;

import dev.agwp.spec.pattern.Alphabet;
import dev.agwp.spec.pattern.EcmaParser;
import dev.agwp.spec.pattern.PatternBuilder;
import dev.agwp.spec.pattern.PatternException;
import dk.brics.automaton.Automaton;
import dk.brics.automaton.State;
import dk.brics.automaton.Transition;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/** Combines automata within a size limit. The library has no limit of its own, so each operation's cost is estimated before it runs. */
final class AutomatonBuilder implements PatternBuilder<Automaton> {
  private static final long MAX_TRANSITIONS = 1_000_000;
  /** A state with its hash set takes about as much memory as this many transitions. */
  private static final int STATE_COST = 5;

  private long transitions;

  private AutomatonBuilder() {}

  /** Returns a nondeterministic automaton of all strings that contain a match. The library's own syntax is a different language. */
  static Automaton containing(String pattern) throws UndecidableException {
    AutomatonBuilder builder = new AutomatonBuilder();
    try {
      Automaton match = EcmaParser.parse(pattern, builder);
      Automaton anything = builder.anyOf(Alphabet.all()).repeat();
      return builder.sequence(List.of(anything, match, anything));
    } catch (PatternException rejected) {
      throw switch (rejected.kind()) {
        case MALFORMED -> UndecidableException.malformed();
        case UNSUPPORTED -> UndecidableException.unsupported(rejected.syntax());
        case TOO_LARGE -> UndecidableException.tooLarge();
      };
    }
  }

  @Override
  public Automaton symbol(char symbol) {
    return Automaton.makeChar(symbol);
  }

  @Override
  public Automaton anyOf(BitSet symbols) throws PatternException {
    Automaton automaton = new Automaton();
    State end = new State();
    end.setAccept(true);
    for (int first = symbols.nextSetBit(0); first >= 0; first = symbols.nextSetBit(symbols.nextClearBit(first))) {
      automaton.getInitialState().addTransition(new Transition((char) first, (char) (symbols.nextClearBit(first) - 1), end));
    }
    chargeCopy(automaton);
    return automaton;
  }

  @Override
  public Automaton union(List<Automaton> parts) throws PatternException {
    if (parts.size() == 1) {
      return parts.get(0);
    }
    for (Automaton part : parts) {
      chargeCopy(part);
    }
    return Automaton.union(parts);
  }

  @Override
  public Automaton sequence(List<Automaton> parts) throws PatternException {
    if (parts.size() == 1) {
      return parts.get(0);
    }
    chargeSequence(parts);
    return Automaton.concatenate(parts);
  }

  @Override
  public Automaton atLeast(Automaton part, int min) throws PatternException {
    chargeSequence(Collections.nCopies(min + 2, part));
    return part.repeat(min);
  }

  @Override
  public Automaton between(Automaton part, int min, int max) throws PatternException {
    chargeSequence(Collections.nCopies(max, part));
    return part.repeat(min, max);
  }

  /** Concatenation copies a part's first transitions to every state at which the preceding parts can end. */
  private void chargeSequence(List<Automaton> parts) throws PatternException {
    long ends = 0;
    for (Automaton part : parts) {
      transitions += ends * (1 + part.getInitialState().getTransitions().size());
      chargeCopy(part);
      ends = part.getAcceptStates().size() + (part.getInitialState().isAccept() ? ends : 0);
    }
  }

  private void chargeCopy(Automaton part) throws PatternException {
    for (State state : part.getStates()) {
      transitions += STATE_COST + state.getTransitions().size();
    }
    if (transitions > MAX_TRANSITIONS) {
      throw PatternException.tooLarge();
    }
  }
}

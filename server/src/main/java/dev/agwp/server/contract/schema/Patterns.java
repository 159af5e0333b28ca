package dev.agwp.server.contract.schema;

import dev.agwp.spec.pattern.EcmaParser;
import dev.agwp.spec.pattern.PatternBuilder;
import dev.agwp.spec.pattern.PatternException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Compiles the patterns of one contract, each once and all within one budget. Not thread-safe while patterns are added. */
final class Patterns {
  private static final int MAX_STEPS = 2_000_000;
  /** An ambiguous part may repeat this often, as in the usual pattern for an IPv4 address. */
  private static final int HARMLESS_REPETITIONS = 4;
  private static final Pattern LOOKAROUND = Pattern.compile("\\(\\?<?[=!]");
  private static final Pattern BACK_REFERENCE = Pattern.compile("\\\\[1-9k]");
  private static final String TOO_LARGE = "is too large, alone or with the contract's other patterns; replace a large count with maxLength";

  private final Map<String, PositionAutomaton> automata = new HashMap<>();
  private final Budget budget = new Budget(MAX_STEPS);
  private final TreeBuilder trees = new TreeBuilder();

  /** Compiles a pattern, or rejects the document at this place. */
  void add(String pattern, Place place) {
    if (automata.containsKey(pattern)) {
      return;
    }
    try {
      Regex regex = EcmaParser.parse(pattern, trees);
      if (isExponential(regex, 1)) {
        throw place.invalid("can take exponential time in a backtracking engine, because a repeated group matches the same text in several ways");
      }
      automata.put(pattern, new PositionAutomaton(regex, budget));
    } catch (PatternException rejected) {
      throw place.invalid(switch (rejected.kind()) {
        case MALFORMED -> "is not a valid ECMA-262 regular expression";
        case UNSUPPORTED -> "must not use " + feature(rejected.syntax());
        case TOO_LARGE -> TOO_LARGE;
      });
    } catch (Budget.ExhaustedException tooLarge) {
      throw place.invalid(TOO_LARGE);
    }
  }

  /** Returns the automaton of a pattern that has been added. */
  PositionAutomaton get(String pattern) {
    return Objects.requireNonNull(automata.get(pattern));
  }

  private static String feature(String syntax) {
    if (LOOKAROUND.matcher(syntax).matches()) {
      return "lookaround: " + syntax;
    }
    return (BACK_REFERENCE.matcher(syntax).matches() ? "a back reference: " : "unsupported syntax: ") + Wording.shown(syntax);
  }

  /** A large count is tested like a loop: 2 to the power of 50 paths are no better than exponentially many. */
  private boolean isExponential(Regex regex, long repetitions) {
    if (regex instanceof Regex.Sequence sequence) {
      return sequence.parts().stream().anyMatch(part -> isExponential(part, repetitions));
    }
    if (regex instanceof Regex.Union union) {
      return union.parts().stream().anyMatch(part -> isExponential(part, repetitions));
    }
    if (!(regex instanceof Regex.Repeat repeat)) {
      return false;
    }
    if (repetitions * repeat.max() <= HARMLESS_REPETITIONS) {
      return isExponential(repeat.body(), repetitions * repeat.max());
    }
    PositionAutomaton loop = new PositionAutomaton(new Regex.Repeat(repeat.body(), 1, Regex.Repeat.UNBOUNDED), budget);
    // Required iterations can be empty, so an engine tries every way to distribute the text among them.
    return (loop.acceptsEmpty() && repetitions * repeat.min() > HARMLESS_REPETITIONS) || loop.isAmbiguous(budget);
  }

  private final class TreeBuilder implements PatternBuilder<Regex> {
    private static final int BITS_HASHED_PER_STEP = 512;

    /** A set can take 8 KiB, so equal sets are shared. */
    private final Map<BitSet, Regex> leaves = new HashMap<>();

    @Override
    public Regex symbol(char symbol) {
      BitSet single = new BitSet();
      single.set(symbol);
      return anyOf(single);
    }

    @Override
    public Regex anyOf(BitSet symbols) {
      budget.spend(symbols.size() / BITS_HASHED_PER_STEP);
      return leaves.computeIfAbsent(symbols, members -> {
        budget.spend(members.size() / Integer.SIZE);
        return new Regex.Symbols(members);
      });
    }

    @Override
    public Regex union(List<Regex> parts) {
      return parts.size() == 1 ? parts.get(0) : new Regex.Union(parts);
    }

    @Override
    public Regex sequence(List<Regex> parts) {
      return parts.size() == 1 ? parts.get(0) : new Regex.Sequence(parts);
    }

    @Override
    public Regex atLeast(Regex part, int min) {
      return new Regex.Repeat(part, min, Regex.Repeat.UNBOUNDED);
    }

    @Override
    public Regex between(Regex part, int min, int max) {
      return new Regex.Repeat(part, min, max);
    }
  }
}

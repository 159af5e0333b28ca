package dev.agwp.spec.diff.pattern;

import dk.brics.automaton.Automaton;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates an ECMA-262 pattern into a nondeterministic automaton; the library's own syntax is a different language. Anchors become transitions on
 * {@link Alphabet#START} and {@link Alphabet#END}. Syntax that suggests another dialect, such as {@code \A} or {@code [[:alpha:]]}, is unsupported,
 * because its ECMA-262 meaning is not what the server enforces.
 */
final class EcmaParser {
  private static final int MAX_DEPTH = 50;
  private static final int MAX_COUNT_DIGITS = 6;
  private static final Pattern COUNT = Pattern.compile("\\{(\\d+)(?:,(\\d*))?}");
  private static final Pattern GROUP_PREFIX = Pattern.compile("\\?:|\\?<\\w+>");
  private static final Pattern UNSUPPORTED_ATOM = Pattern.compile("\\(\\?(?!:|<\\w+>)<?.|\\{,\\d+}");
  private static final Pattern FOREIGN_CLASS = Pattern.compile("\\[:\\^?\\w+:]|&&");
  private static final Pattern CLASS_ESCAPE = Pattern.compile("\\\\([dDwWsS]|[pP]\\{([\\w=]+)})");
  private static final Pattern HEX_ESCAPE = Pattern.compile("x\\p{XDigit}{2}|u\\p{XDigit}{4}|u\\{\\p{XDigit}{1,6}}");
  private static final Pattern CONTROL_ESCAPE = Pattern.compile("c[a-zA-Z]");
  private static final Pattern NUL_ESCAPE = Pattern.compile("0(?!\\d)");
  private static final Pattern RANGE_DASH = Pattern.compile("-(?!]|\\\\[dDwWsSpP])");
  private static final String LINE_TERMINATORS = "\n\n\r\r\u2028\u2029";
  private static final String WHITESPACE = "\t\r  \u00a0\u00a0\u1680\u1680\u2000\u200a\u2028\u2029\u202f\u202f\u205f\u205f\u3000\u3000\ufeff\ufeff";

  private final AutomatonBuilder builder = new AutomatonBuilder();
  private final String source;
  private final Matcher token;
  private int position;

  private EcmaParser(String source) {
    this.source = source;
    token = COUNT.matcher(source);
  }

  /** The automaton of all strings that contain a match. */
  static Automaton parse(String pattern) throws UndecidableException {
    EcmaParser parser = new EcmaParser(pattern);
    Automaton match = parser.alternatives(0);
    if (parser.position < pattern.length()) {
      throw UndecidableException.malformed();
    }
    Automaton anything = parser.builder.anyOf(Alphabet.all()).repeat();
    return parser.builder.sequence(List.of(anything, match, anything));
  }

  private Automaton alternatives(int depth) throws UndecidableException {
    if (depth > MAX_DEPTH) {
      throw UndecidableException.tooLarge();
    }
    List<Automaton> alternatives = new ArrayList<>();
    do {
      List<Automaton> terms = new ArrayList<>();
      while (position < source.length() && "|)".indexOf(source.charAt(position)) < 0) {
        terms.add(consume('^') ? Automaton.makeChar(Alphabet.START) : consume('$') ? Automaton.makeChar(Alphabet.END) : quantified(atom(depth)));
      }
      alternatives.add(builder.sequence(terms));
    } while (consume('|'));
    return builder.union(alternatives);
  }

  private Automaton quantified(Automaton atom) throws UndecidableException {
    Automaton repeated;
    if (consume('*')) {
      repeated = builder.atLeast(atom, 0);
    } else if (consume('+')) {
      repeated = builder.atLeast(atom, 1);
    } else if (consume('?')) {
      repeated = builder.between(atom, 0, 1);
    } else if (consume(COUNT)) {
      repeated = counted(atom, token.group(1), token.group(2) == null ? token.group(1) : token.group(2));
    } else {
      return atom;
    }
    // A lazy quantifier matches the same strings.
    consume('?');
    return repeated;
  }

  private Automaton counted(Automaton atom, String min, String max) throws UndecidableException {
    if (Math.max(min.length(), max.length()) > MAX_COUNT_DIGITS) {
      throw UndecidableException.tooLarge();
    }
    if (max.isEmpty()) {
      return builder.atLeast(atom, Integer.parseInt(min));
    }
    require(Integer.parseInt(min) <= Integer.parseInt(max));
    return builder.between(atom, Integer.parseInt(min), Integer.parseInt(max));
  }

  private Automaton atom(int depth) throws UndecidableException {
    reject(UNSUPPORTED_ATOM);
    require("*+?".indexOf(source.charAt(position)) < 0 && !consume(COUNT));
    if (consume('(')) {
      consume(GROUP_PREFIX);
      Automaton group = alternatives(depth + 1);
      require(consume(')'));
      return group;
    }
    if (consume('.')) {
      return builder.anyOf(Alphabet.complement(Alphabet.ranges(LINE_TERMINATORS)));
    }
    if (consume('[')) {
      return builder.anyOf(characterClass());
    }
    return consume(CLASS_ESCAPE) ? builder.anyOf(classEscape()) : Automaton.makeChar(character(false));
  }

  private BitSet characterClass() throws UndecidableException {
    boolean negated = consume('^');
    BitSet members = new BitSet();
    while (!consume(']')) {
      reject(FOREIGN_CLASS);
      if (consume(CLASS_ESCAPE)) {
        members.or(classEscape());
        // A dash after a class such as \w is literal, and so is the character after the dash.
        if (consume(RANGE_DASH)) {
          members.set('-');
          members.set(character(true));
        }
      } else {
        char first = character(true);
        char last = consume(RANGE_DASH) ? character(true) : first;
        require(first <= last);
        members.or(Alphabet.range(first, last));
      }
    }
    return negated ? Alphabet.complement(members) : members;
  }

  private BitSet classEscape() throws UndecidableException {
    char letter = token.group(1).charAt(0);
    BitSet members = switch (Character.toLowerCase(letter)) {
      case 'd' -> Alphabet.ranges("09");
      case 'w' -> Alphabet.ranges("azAZ09__");
      case 's' -> Alphabet.ranges(WHITESPACE);
      default -> Alphabet.category(token.group(2));
    };
    if (members.isEmpty()) {
      throw UndecidableException.unsupported(token.group());
    }
    return Character.isUpperCase(letter) ? Alphabet.complement(members) : members;
  }

  private char character(boolean inClass) throws UndecidableException {
    int start = position;
    int codePoint = consume('\\') ? escape(inClass) : next();
    if (!Character.isBmpCodePoint(codePoint) || Character.isSurrogate((char) codePoint)) {
      throw UndecidableException.unsupported(source.substring(start, position));
    }
    return (char) codePoint;
  }

  private int escape(boolean inClass) throws UndecidableException {
    if (consume(HEX_ESCAPE)) {
      return Integer.parseInt(token.group().replaceAll("[xu{}]", ""), 16);
    }
    if (consume(CONTROL_ESCAPE)) {
      return token.group().charAt(1) % 32;
    }
    if (consume(NUL_ESCAPE)) {
      return 0;
    }
    int escaped = next();
    int control = (inClass ? "tnvfrb" : "tnvfr").indexOf(escaped);
    if (control >= 0) {
      return "\t\n\013\f\r\b".charAt(control);
    }
    if (Character.isLetterOrDigit(escaped)) {
      throw UndecidableException.unsupported("\\" + Character.toString(escaped));
    }
    return escaped;
  }

  private int next() throws UndecidableException {
    require(position < source.length());
    int codePoint = source.codePointAt(position);
    position += Character.charCount(codePoint);
    return codePoint;
  }

  private boolean consume(char expected) {
    boolean found = position < source.length() && source.charAt(position) == expected;
    position += found ? 1 : 0;
    return found;
  }

  /** Leaves the match in {@link #token}. */
  private boolean consume(Pattern expected) {
    boolean found = token.usePattern(expected).region(position, source.length()).lookingAt();
    position = found ? token.end() : position;
    return found;
  }

  private void reject(Pattern unsupported) throws UndecidableException {
    if (consume(unsupported)) {
      throw UndecidableException.unsupported(token.group());
    }
  }

  private static void require(boolean wellFormed) throws UndecidableException {
    if (!wellFormed) {
      throw UndecidableException.malformed();
    }
  }
}

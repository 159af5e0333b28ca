package dev.agwp.spec.pattern;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses an ECMA-262 pattern that describes a regular language. Anchors become the symbols {@link Alphabet#START} and {@link Alphabet#END}. Syntax
 * that suggests another dialect, such as {@code \A} or {@code [[:alpha:]]}, is unsupported, because it means something else in ECMA-262.
 */
public final class EcmaParser<T> {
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

  private final PatternBuilder<T> builder;
  private final String source;
  private final Matcher token;
  private int position;

  private EcmaParser(String source, PatternBuilder<T> builder) {
    this.source = source;
    this.builder = builder;
    token = COUNT.matcher(source);
  }

  /** Returns what the builder makes of the whole pattern. */
  public static <T> T parse(String pattern, PatternBuilder<T> builder) throws PatternException {
    EcmaParser<T> parser = new EcmaParser<>(pattern, builder);
    T match = parser.alternatives(0);
    require(parser.position == pattern.length());
    return match;
  }

  private T alternatives(int depth) throws PatternException {
    if (depth > MAX_DEPTH) {
      throw PatternException.tooLarge();
    }
    List<T> alternatives = new ArrayList<>();
    do {
      List<T> terms = new ArrayList<>();
      while (position < source.length() && "|)".indexOf(source.charAt(position)) < 0) {
        terms.add(consume('^') ? builder.symbol(Alphabet.START) : consume('$') ? builder.symbol(Alphabet.END) : quantified(atom(depth)));
      }
      alternatives.add(builder.sequence(terms));
    } while (consume('|'));
    return builder.union(alternatives);
  }

  private T quantified(T atom) throws PatternException {
    T repeated;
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

  private T counted(T atom, String min, String max) throws PatternException {
    if (Math.max(min.length(), max.length()) > MAX_COUNT_DIGITS) {
      throw PatternException.tooLarge();
    }
    if (max.isEmpty()) {
      return builder.atLeast(atom, Integer.parseInt(min));
    }
    require(Integer.parseInt(min) <= Integer.parseInt(max));
    return builder.between(atom, Integer.parseInt(min), Integer.parseInt(max));
  }

  private T atom(int depth) throws PatternException {
    reject(UNSUPPORTED_ATOM);
    require("*+?".indexOf(source.charAt(position)) < 0 && !consume(COUNT));
    if (consume('(')) {
      consume(GROUP_PREFIX);
      T group = alternatives(depth + 1);
      require(consume(')'));
      return group;
    }
    if (consume('.')) {
      return builder.anyOf(Alphabet.complement(Alphabet.ranges(LINE_TERMINATORS)));
    }
    if (consume('[')) {
      return builder.anyOf(characterClass());
    }
    return consume(CLASS_ESCAPE) ? builder.anyOf(classEscape()) : builder.symbol(character(false));
  }

  private BitSet characterClass() throws PatternException {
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

  private BitSet classEscape() throws PatternException {
    char letter = token.group(1).charAt(0);
    BitSet members = switch (Character.toLowerCase(letter)) {
      case 'd' -> Alphabet.ranges("09");
      case 'w' -> Alphabet.ranges("azAZ09__");
      case 's' -> Alphabet.ranges(WHITESPACE);
      default -> Alphabet.category(token.group(2));
    };
    if (members.isEmpty()) {
      throw PatternException.unsupported(token.group());
    }
    return Character.isUpperCase(letter) ? Alphabet.complement(members) : members;
  }

  private char character(boolean inClass) throws PatternException {
    int start = position;
    int codePoint = consume('\\') ? escape(inClass) : next();
    if (!Character.isBmpCodePoint(codePoint) || Character.isSurrogate((char) codePoint)) {
      throw PatternException.unsupported(source.substring(start, position));
    }
    return (char) codePoint;
  }

  private int escape(boolean inClass) throws PatternException {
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
      throw PatternException.unsupported("\\" + Character.toString(escaped));
    }
    return escaped;
  }

  private int next() throws PatternException {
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

  private void reject(Pattern unsupported) throws PatternException {
    if (consume(unsupported)) {
      throw PatternException.unsupported(token.group());
    }
  }

  private static void require(boolean wellFormed) throws PatternException {
    if (!wellFormed) {
      throw PatternException.malformed();
    }
  }
}

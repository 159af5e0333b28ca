package dev.agwp.spec.pattern;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Maps code points to the 16-bit symbols of an automaton. A character below U+10000 is its own symbol. The surrogate range, which contains no
 * characters, provides symbols for the two anchors and one for each general category of the higher code points.
 */
public final class Alphabet {
  public static final char START = 0xDFFE;
  public static final char END = 0xDFFF;

  private static final int FIRST_CATEGORY = Character.MIN_SURROGATE;
  /** Indexed by {@link Character#getType(int)}, which does not use 17. */
  private static final List<String> CATEGORIES =
      List.of("Cn Lu Ll Lt Lm Lo Mn Me Mc Nd Nl No Zs Zl Zp Cc Cf -- Co Cs Pd Ps Pe Pc Po Sm Sc Sk So Pi Pf".split(" "));
  /** One code point for each category that occurs above U+FFFF. */
  private static final int[] REPRESENTATIVES = {0x10FFFF, 0x10400, 0x10428, 0x16B40, 0x20000, 0x101FD, 0x11000, 0x104A0, 0x10140, 0x10107, 0x110BD,
      0xF0000, 0x10EAD, 0x10100, 0x1D6C1, 0x11FDD, 0x1F3FB, 0x1F600};
  /** Finding the members of a category takes milliseconds, and a pattern can name it many times. */
  private static final Map<String, BitSet> MEMBERS = new ConcurrentHashMap<>();

  private Alphabet() {}

  public static char symbol(int codePoint) {
    return (char) (Character.isBmpCodePoint(codePoint) ? codePoint : FIRST_CATEGORY + Character.getType(codePoint));
  }

  public static int codePoint(int symbol) {
    return Character.isSurrogate((char) symbol) ? IntStream.of(REPRESENTATIVES).filter(each -> symbol(each) == symbol).findFirst().orElseThrow()
        : symbol;
  }

  public static BitSet all() {
    BitSet all = range(Character.MIN_VALUE, Character.MAX_VALUE);
    IntStream.of(REPRESENTATIVES).forEach(each -> all.set(symbol(each)));
    return all;
  }

  public static BitSet range(int first, int last) {
    BitSet range = new BitSet();
    range.set(first, last + 1);
    range.clear(Character.MIN_SURROGATE, Character.MAX_SURROGATE + 1);
    return range;
  }

  /** The union of ranges, each written as its first and its last character. */
  public static BitSet ranges(String pairs) {
    BitSet union = new BitSet();
    for (int i = 0; i < pairs.length(); i += 2) {
      union.or(range(pairs.charAt(i), pairs.charAt(i + 1)));
    }
    return union;
  }

  static BitSet complement(BitSet symbols) {
    BitSet others = all();
    others.andNot(symbols);
    return others;
  }

  /** The symbols of a general category such as L or Nd; empty for any other name. */
  static BitSet category(String name) {
    BitSet copy = new BitSet();
    if (CATEGORIES.stream().anyMatch(category -> category.startsWith(name))) {
      copy.or(MEMBERS.computeIfAbsent(name, Alphabet::findMembers));
    }
    return copy;
  }

  private static BitSet findMembers(String name) {
    BitSet members = new BitSet();
    all().stream().filter(symbol -> CATEGORIES.get(Character.getType(codePoint(symbol))).startsWith(name)).forEach(members::set);
    return members;
  }
}

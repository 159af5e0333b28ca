package dev.agwp.spec.diff.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.spec.pattern.Alphabet;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the translation and the search against java.util.regex, on random patterns that are written in both dialects. */
final class PatternSearchTest {
  private static final String NOTHING = "[]";
  private static final String SPACE = "\\t-\\r\\p{Z}\\ufeff";
  private static final List<Regex> ATOMS = Stream.concat(
      Stream.of("a", "b", "ab", "1", "-", "@", "\\.", "\\n", "\\cJ", "\\x61", "\\u00e9", "\\d", "\\D", "\\w", "\\W", "[ab]", "[^a]", "[0-a]", "[a-]",
          "[^\\d\\n]", "[$^.]", "\\p{Ll}", "\\P{S}").map(same -> new Regex(same, same)),
      Stream.of(new Regex(".", "[^\\n\\r\\u2028\\u2029]"), new Regex("\\s", "[" + SPACE + "]"), new Regex("\\S", "[^" + SPACE + "]"),
          new Regex("[^]", "(?s:.)"), new Regex(NOTHING, "(?!)"), new Regex("[\\d-a]", "[\\d\\-a]")))
      .toList();
  private static final List<String> QUANTIFIERS = List.of("", "", "", "", "*", "+", "?", "*?", "{0}", "{0,2}", "{1,3}?", "{1,}");
  private static final List<String> CHARACTERS = List.of("", "a", "b", "1", "-", ".", "\n", "\u00a0", "é", "😀");
  private static final List<String> STRINGS = CHARACTERS.stream().flatMap(first -> CHARACTERS.stream().map(first::concat))
      .flatMap(two -> CHARACTERS.stream().map(two::concat)).distinct().toList();

  private final Random random = new Random(262);

  private record Regex(String ecma, String java) {
    Regex then(Regex next) {
      return new Regex(ecma + next.ecma, java + next.java);
    }

    Regex wrap(String prefix, String suffix) {
      return new Regex(prefix + ecma + suffix, prefix + java + suffix);
    }

    /** Skips whole code points, because find() can start inside a surrogate pair. */
    Predicate<String> oracle() {
      return Pattern.compile("(?s:.*?)(?:" + java + ")(?s:.*)").asMatchPredicate();
    }
  }

  @Test
  void translation_accepts_the_same_strings_as_a_regex_engine() throws UndecidableException {
    for (int i = 0; i < 200; i++) {
      Regex regex = regex(2);
      Map<Boolean, List<String>> matching = STRINGS.stream().collect(Collectors.partitioningBy(regex.oracle()));

      assertThat(new PatternSearch(List.of(), regex.ecma()).among(matching.get(true))).as(regex.ecma()).isEmpty();
      assertThat(new PatternSearch(List.of(regex.ecma()), NOTHING).among(matching.get(false))).as(regex.ecma()).isEmpty();
    }
  }

  @Test
  void every_example_is_real_and_none_is_missed() throws UndecidableException {
    int examples = 0;
    for (int i = 0; i < 200; i++) {
      Regex old = regex(1);
      Regex now = regex(1);
      Predicate<String> newlyRejected = old.oracle().and(now.oracle().negate());
      Optional<String> example = shortest(old.ecma(), now.ecma());
      if (example.isPresent()) {
        examples++;
        assertThat(example.get()).as("%s to %s", old, now).matches(newlyRejected);
      } else {
        assertThat(STRINGS).as("%s to %s", old, now).noneMatch(newlyRejected);
      }
    }
    assertThat(examples).isBetween(40, 160);
  }

  @Test
  void long_counted_patterns_fit_the_size_limit() throws UndecidableException {
    assertThat(shortest("^[a-z]{2,4096}$", "^[\\w-]{2,4096}$")).isEmpty();
    assertThat(shortest("^\\p{L}{1,128}$", "^[\\p{L}\\p{N}]{1,128}$")).isEmpty();
    assertThat(shortest("^[a-z]{3,255}$", "^[a-z]{3,254}$")).contains("a".repeat(255));
    assertThat(shortest("^a{2,}$", "^a{3,}$")).contains("aa");
  }

  @Test
  void every_category_of_supplementary_characters_has_a_symbol() {
    BitSet symbols = Alphabet.all();

    assertThat(IntStream.rangeClosed(0x10000, Character.MAX_CODE_POINT).filter(each -> !symbols.get(Alphabet.symbol(each))).findFirst()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"(?=a)", "(?<!a)", "(?i)a", "(a)\\1", "\\ba", "\\Aa\\z", "[[:alpha:]]", "\\p{Script=Greek}", "😀", "a{,3}"})
  void unsupported_syntax_is_undecidable(String pattern) {
    assertThatThrownBy(() -> shortest("a", pattern)).isInstanceOf(UndecidableException.class).hasMessageContaining("does not support");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(a", "a)", "[a", "[a-", "a\\", "*a", "a++", "[z-a]", "a{3,2}"})
  void malformed_patterns_are_undecidable(String pattern) {
    assertThatThrownBy(() -> shortest("a", pattern)).isInstanceOf(UndecidableException.class).hasMessageContaining("not a valid");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a[ab]{30}$", "((a{999}){999}){999}", "(a?){5000}", "a{99999999999}"})
  void the_size_limit_stops_large_comparisons(String pattern) {
    assertThatThrownBy(() -> shortest(pattern, pattern)).isInstanceOf(UndecidableException.class).hasMessageContaining("size limit");
  }

  private static Optional<String> shortest(String accepting, String rejecting) throws UndecidableException {
    return new PatternSearch(List.of(accepting), rejecting).shortest(0, Integer.MAX_VALUE);
  }

  private Regex regex(int depth) {
    Regex regex = random.nextInt(3) <= depth - 1 || random.nextInt(8) == 0 ? new Regex("^", "\\A") : new Regex("", "");
    for (int terms = 1 + random.nextInt(3); terms > 0; terms--) {
      Regex atom = depth > 0 && random.nextInt(3) == 0 ? regex(depth - 1).wrap(pick(List.of("(", "(?:")), ")") : pick(ATOMS);
      regex = regex.then(atom.wrap("", pick(QUANTIFIERS)));
    }
    regex = random.nextInt(4) <= depth ? regex.then(new Regex("$", "\\z")) : regex;
    return random.nextInt(4) == 0 ? regex.then(regex(depth).wrap("|", "")) : regex;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}

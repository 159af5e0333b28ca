package dev.agwp.server.contract.schema;

import static dev.agwp.server.contract.schema.TestContracts.SCHEMA;
import static dev.agwp.server.contract.schema.TestContracts.checkField;
import static dev.agwp.server.contract.schema.TestContracts.document;
import static dev.agwp.server.contract.schema.TestContracts.quoted;
import static dev.agwp.server.contract.schema.TestContracts.rejection;
import static dev.agwp.server.contract.schema.TestContracts.withField;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.problem.ApiException;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which patterns a contract may have, and what they match. */
final class PatternsTest {
  private static final String SEMVER = "^(0|[1-9]\\d*)\\.(0|[1-9]\\d*)\\.(0|[1-9]\\d*)(?:-((?:0|[1-9]\\d*|\\d*[a-zA-Z-][0-9a-zA-Z-]*)"
      + "(?:\\.(?:0|[1-9]\\d*|\\d*[a-zA-Z-][0-9a-zA-Z-]*))*))?(?:\\+([0-9a-zA-Z-]+(?:\\.[0-9a-zA-Z-]+)*))?$";

  private final Random random = new Random(262);

  @ParameterizedTest
  @CsvSource(delimiter = ' ', value = {"^[a-z]+(-[a-z]+)*$ a-bc a-", SEMVER + " 1.0.0-rc.1+b 1.0.0-01", "^.{1,255}$ 😀 ''", "\\p{L}+ 1ö2 12",
      "^\\p{L}{1,255}$ 𐐀ö 😀", "^([0-9a-f]{2})+$ 0a1b 0a1", "^((25[0-5]|2[0-4]\\d|[01]?\\d\\d?)\\.?){4}$ 192.0.2.1 192.0.2.256",
      "^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+[a-z]{2,63}$ a-b.example a-.example", "^([a-z]+(,|$))+$ a,b a,,b", "^.{1,64}@.{1,255}$ a@b@c @a",
      "^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$ aGk= aGk", "^\\d{0,10000}$ 12 ١٢", "^a$ a 'a\n'"})
  void ordinary_pattern_is_accepted(String pattern, String matching, String other) {
    JobContract contract = withField("{pattern: " + quoted(pattern) + "}");

    assertThat(checkField(contract, quoted(matching))).isEmpty();
    assertThat(checkField(contract, quoted(other))).singleElement().asString().startsWith("payload/v must match ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"^(a+)+$", "^(a|a)*$", "^(\\w+\\s?)*$", "^(a*)*$", "^(a|aa)+$", "^(a|b|ab)*$", "^(\\d|\\w)+$", "^(a?b?)*$", "^(.*,)+$",
      "^(a(b?|c?))*$", "^(a{1,2})+$", "^(a+){1,50}$", "^(a?){30}a{30}$", "^(((a|a){4}){4}){4}$", "^x(y|(\\p{L}|ö)+)?$"})
  void exponential_pattern_is_rejected(String pattern) {
    assertThat(rejected(pattern)).startsWith("can take exponential time");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a(?=b)              | must not use lookaround: (?=
      (?<!a)b             | must not use lookaround: (?<!
      (a)\\1              | must not use a back reference: \\1
      (?<n>a)\\k<n>       | must not use a back reference: \\k
      \\Aa                | must not use unsupported syntax: \\A
      [z-a]               | is not a valid ECMA-262 regular expression
      a{999999}           | is too large
      ((){9999}){0,9999}  | is too large
      """)
  void unsupported_pattern_is_rejected(String pattern, String error) {
    assertThat(rejected(pattern)).startsWith(error);
  }

  @Test
  void long_patterns_are_rejected_within_the_budget() {
    assertThat(List.of("(".repeat(10_000), "\\p{L}".repeat(40_000), "a?".repeat(10_000), "a" + "(|)".repeat(100)))
        .allSatisfy(pattern -> assertThat(rejected(pattern)).startsWith("is too large"));
  }

  @Test
  void matching_agrees_with_a_regex_engine() {
    List<String> strings = IntStream.range(1, 64).mapToObj(i -> Integer.toBinaryString(i).substring(1).replace('0', 'a').replace('1', 'b')).toList();
    int compared = 0;
    for (int i = 0; i < 1000; i++) {
      String source = pick("", "^") + randomPattern(2) + pick("", "$");
      Patterns patterns = new Patterns();
      try {
        patterns.add(source, Place.root(TestContracts.tree("{}")));
      } catch (ApiException exponential) {
        assertThat(exponential).hasMessageContaining("exponential");
        continue;
      }
      compared++;
      assertThat(strings.stream().filter(text -> patterns.get(source).find(text, new Budget(Long.MAX_VALUE))).toList()).as(source)
          .isEqualTo(strings.stream().filter(Pattern.compile(source).asPredicate()).toList());
    }
    assertThat(compared).isGreaterThan(500);
  }

  private String randomPattern(int depth) {
    StringBuilder pattern = new StringBuilder();
    for (int terms = 1 + random.nextInt(3); terms > 0; terms--) {
      pattern.append(depth > 0 && random.nextInt(3) == 0 ? "(" + randomPattern(depth - 1) + ")" : pick("a", "b", ".", "[^a]"));
      pattern.append(pick("", "", "", "*", "+", "?", "{0}", "{2}", "{0,2}", "{1,3}?", "{2,}"));
    }
    return random.nextInt(4) == 0 ? pattern + "|" + pick("", randomPattern(0)) : pattern.toString();
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static String rejected(String pattern) {
    return rejection(document("{pattern: " + quoted(pattern) + "}", "")).substring((SCHEMA + "/pattern ").length());
  }
}

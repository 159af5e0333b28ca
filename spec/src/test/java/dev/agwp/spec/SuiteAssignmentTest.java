package dev.agwp.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The suites of {@code .ci/suites} run everything that only the thorough tier checks, and run it once. */
final class SuiteAssignmentTest {
  private static final Pattern MARKED = Pattern.compile("(?m)^(  )?@(Thorough|Extended)\\b");
  private static final Pattern MARKED_CLASS = Pattern.compile("(?m)^@(Thorough|Extended)\\b");
  private static final Pattern TEST = Pattern.compile("(?m)^  @(\\w*Test|Test\\w+|EveryDatabase|Property)\\b");
  private static final Pattern COMMENT_OR_IMPORT = Pattern.compile("(?m)^ *(import |/?\\*|//).*\n");
  private static final Pattern BEFORE_MEMBER = Pattern.compile("(?m)(?<=[;{}]\n)\n*(?=^  [^ }])");
  private static final Pattern MEMBER_NAME = Pattern.compile("(?m)^  (?=\\w)[^=(\n]*?(\\w+) ?[=({]");
  private static final String READS_THE_TIER = "WallClock\\.|Thorough\\.ASKED";

  /** The source of each test class, by its path below dev/agwp. */
  private static final Map<String, String> SOURCES = sources();

  private record Assignment(String suite, String glob) {
    boolean matches(String testClass) {
      return FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(testClass));
    }
  }

  @Test
  void every_thorough_test_is_in_exactly_one_suite() {
    List<Assignment> assignments = assignments();
    Map<String, List<String>> wrong = new TreeMap<>();
    for (String testClass : thoroughClasses()) {
      List<String> suites = assignments.stream().filter(each -> each.matches(testClass)).map(Assignment::suite).distinct().toList();
      if (suites.size() != 1) {
        wrong.put(testClass, suites);
      }
    }

    assertThat(wrong).as("classes with their suites: in .ci/suites.txt, add each path to a line of exactly one suite").isEmpty();
  }

  @Test
  void every_entry_of_a_suite_matches_a_thorough_test() {
    List<String> classes = thoroughClasses();

    assertThat(assignments()).isNotEmpty().filteredOn(each -> classes.stream().noneMatch(each::matches)).as("remove from .ci/suites.txt").isEmpty();
  }

  @Test
  void a_test_that_checks_more_in_the_thorough_tier_is_marked() {
    List<String> unmarked = new ArrayList<>();
    SOURCES.forEach((testClass, source) -> unmarkedTests(source).forEach(method -> unmarked.add(testClass + "#" + method)));

    assertThat(unmarked).as("no suite runs these tests, which depend on -Dthorough: annotate them with @Extended").isEmpty();
  }

  @Test
  void use_of_the_tier_is_traced_through_fields_and_helpers() {
    String source = """
        class SampleTest {
          int other = 1;
          int rounds = %s.ASKED ? 9 : 1;

          @Test
          void unmarked() {
            helper();
          }

          @Test
          @Extended
          void marked() {
            helper();
          }

          @Test
          void unrelated() {
            run(other);
          }

          void helper() {
            run(rounds);
          }
        }
        """.formatted("Thorough");

    assertThat(unmarkedTests(source)).containsExactly("unmarked");
    assertThat(unmarkedTests("@MethodSource(\"helper\")\n" + source)).contains("(the whole class)");
    assertThat(unmarkedTests("@Extended\n" + source)).isEmpty();
  }

  /** Returns the unmarked tests that read the tier, directly or through other members of their class. Relies on the formatter's indentation. */
  private static List<String> unmarkedTests(String source) {
    List<String> unmarked = new ArrayList<>();
    String code = COMMENT_OR_IMPORT.matcher(source).replaceAll("");
    List<String> members = new ArrayList<>(MARKED_CLASS.matcher(code).find() ? List.of() : List.of(BEFORE_MEMBER.split(code)));
    List<String> uses = new ArrayList<>(List.of(READS_THE_TIER));
    for (int i = 0; i < uses.size(); i++) {
      for (String member : members.stream().filter(Pattern.compile(uses.get(i)).asPredicate()).toList()) {
        members.remove(member);
        Matcher name = MEMBER_NAME.matcher(member);
        if (!name.find()) {
          unmarked.add("(the whole class)");
        } else if (!TEST.matcher(member).find()) {
          uses.add("\\b" + name.group(1) + "\\b");
        } else if (!MARKED.matcher(member).find()) {
          unmarked.add(name.group(1));
        }
      }
    }
    return unmarked;
  }

  private static List<Assignment> assignments() {
    return Repository.read(Path.of(".ci/suites.txt")).lines().filter(line -> line.matches("[a-z].*")).map(line -> List.of(line.split(" +")))
        .flatMap(words -> words.stream().skip(1).map(glob -> new Assignment(words.get(0), glob))).toList();
  }

  private static List<String> thoroughClasses() {
    return SOURCES.keySet().stream().filter(testClass -> MARKED.matcher(SOURCES.get(testClass)).find()).toList();
  }

  private static Map<String, String> sources() {
    Map<String, String> sources = new TreeMap<>();
    for (Path file : Repository.files("Test.java")) {
      Matcher path = Pattern.compile(".+/src/test/java/dev/agwp/(.*)\\.java").matcher(file.toString());
      if (path.matches()) {
        assertThat(sources.put(path.group(1), Repository.read(file))).as("another module has a class like %s", file).isNull();
      }
    }
    return sources;
  }
}

package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.source.ChangeLines;
import dev.agwp.spec.diff.source.Location;
import dev.agwp.spec.diff.source.SourceFiles;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every change is told on the line of the text where it was made, which a comparison of the two texts knows without knowing OpenAPI. */
@Thorough
final class ChangeLinesTest {

  private static final ObjectWriter JSON =
      new ObjectMapper().writer(new DefaultPrettyPrinter().withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE));

  static Stream<Mutation> mutations() {
    return Stream.concat(BreakingMutations.all().stream(), CompatibleMutations.all().stream());
  }

  @ParameterizedTest
  @MethodSource("mutations")
  void a_change_is_told_on_the_line_where_it_was_made(Mutation mutation) throws IOException {
    String before = aValueOnEachLine(mutation.before());
    String after = aValueOnEachLine(mutation.after());
    TextDiff made = TextDiff.of(before, after);
    ChangeLines lines = new ChangeLines(new SourceFiles(file -> before), new SourceFiles(file -> after));

    for (Change change : ContractDiff.between(Contract.parse(before), Contract.parse(after))) {
      ChangeLines.Lines told = lines.of(change);
      assertMade(change, change.before(), told.before().line(), before, made.removed());
      assertMade(change, change.after(), told.after().line(), after, made.added());
    }
  }

  @Test
  void lines_of_yaml_are_those_that_people_see() {
    String before = """
        # A comment, then words over more than one line.
        openapi: 3.1.0
        info: {title: Shop, version: 1.0.0, description: |
          Many
          words}
        x-limits: &short
          maxLength: 10
        paths:
          /orders:
            get:
              parameters:
              - {name: q, in: query, schema: {type: string}}
              - name: city
                in: query
                schema:
                  <<: *short
                  type: string
        """.replace("|\n  Many\n  words", "Words");
    String after = before.replace("maxLength: 10", "maxLength: 5").replace("/orders:\n", "/orders:\n    summary: Orders\n");
    ChangeLines lines = new ChangeLines(new SourceFiles(file -> before), new SourceFiles(file -> after));

    assertThat(lines.of(new Change(Rule.REQUEST_LIMIT_TIGHTENED, "get /orders city", "maxLength 10", "maxLength 5")))
        .isEqualTo(new ChangeLines.Lines(new Location("", 5), new Location("", 5)));
    assertThat(lines.of(new Change(Rule.PARAMETER_REMOVED, "get /orders q", "query", "")))
        .isEqualTo(new ChangeLines.Lines(new Location("", 10), new Location("", 11)));
  }

  /** What a rule of tomorrow calls a place may not be found here: the nearest thing around it is better than nothing. */
  @Test
  void what_cannot_be_found_is_told_at_the_nearest_thing_around_it() {
    String text = "openapi: 3.0.3\npaths:\n  /a:\n    get:\n      operationId: a\n      responses:\n        200: {description: x}\n";
    ChangeLines lines = new ChangeLines(new SourceFiles(file -> text), new SourceFiles(file -> text));

    assertThat(lines.of(new Change(Rule.RESPONSE_HEADER_REMOVED, "a 200 header X-Gone", "x", "")).before().line()).isEqualTo(7);
    assertThat(lines.of(new Change(Rule.RESPONSE_HEADER_REMOVED, "a somewhere.else", "x", "")).before().line()).isEqualTo(4);
    assertThat(lines.of(new Change(Rule.RESPONSE_HEADER_REMOVED, "nobody knows", "x", "")).before().line()).isEqualTo(1);
  }

  private static String aValueOnEachLine(Contract contract) throws IOException {
    return JSON.writeValueAsString(contract.document()).replaceAll("(?m)^( *)\\{\\n *", "$1{ ");
  }

  /** A change that says nothing of a document, or was made in the other one alone, has only what is around it there. */
  private static void assertMade(Change change, String said, int line, String text, Set<Integer> made) {
    List<String> lines = text.lines().toList();
    assertThat(line).isBetween(1, lines.size());
    // A generated name is not in the document, so such a finding is located at its operation, schema or property.
    boolean located = change.rule() != Rule.PARAMETER_ORDER_CHANGED && !RuleCasesTest.GENERATED_CLIENT.contains(change.rule());
    if (!said.isEmpty() && !made.isEmpty() && located) {
      assertThat(made).as(change + " is told on " + lines.get(line - 1).strip()).contains(line);
    }
  }
}

package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds of every document, asked of documents that nobody wrote. */
final class EveryDocumentTest {
  static LongStream seeds() {
    return LongStream.range(0, Thorough.ASKED ? 2_000 : 200);
  }

  private static List<Change> between(Contract before, Contract after) {
    return ContractDiff.between(before, after);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Extended
  void a_document_is_silent_against_itself_in_whatever_order_it_is_written(long seed) {
    AnyDocument any = new AnyDocument(seed);
    ObjectNode document = any.document();

    assertThat(between(AnyDocument.contract(document), AnyDocument.contract(document))).isEmpty();
    // The order of properties determines the arguments of a generated constructor.
    assertThat(Mutation.between(AnyDocument.contract(document), AnyDocument.contract(any.shuffled(document)))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Extended
  void there_and_back_the_same_is_told_with_its_sides_swapped(long seed) {
    AnyDocument any = new AnyDocument(seed);
    ObjectNode document = any.document();
    Contract before = AnyDocument.contract(document);
    Contract after = AnyDocument.contract(any.changed(document));

    assertThat(told(after, before, true)).isEqualTo(told(before, after, false));
  }

  /** But for a generated type that loses its name: one that wins a name has a new one. */
  private static Set<String> told(Contract before, Contract after, boolean swapped) {
    return Mutation.between(before, after).stream().filter(change -> change.rule() != Rule.SCHEMA_INLINED)
        .map(change -> change.place() + ": " + (swapped ? change.after() + " → " + change.before() : change.before() + " → " + change.after()))
        // Only the finding for a compatible change to a list names the type of its items.
        .map(finding -> finding.replaceAll("array of \\w*", "array"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Extended
  void what_is_added_and_may_be_left_out_breaks_nobody(long seed) {
    AnyDocument any = new AnyDocument(seed);
    ObjectNode document = any.document();

    assertThat(Mutation.between(AnyDocument.contract(document), AnyDocument.contract(any.grown(document)))).isNotEmpty()
        .noneMatch(change -> change.rule().isBreaking());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Extended
  void a_schema_may_be_written_where_it_was_referred_to(long seed) {
    AnyDocument any = new AnyDocument(seed);
    ObjectNode document = any.document();
    ObjectNode inlined = document.deepCopy();
    inlined.set("paths", any.inlined(document.get("paths"), document.at("/components/schemas")));

    assertThat(between(AnyDocument.contract(document), AnyDocument.contract(inlined)))
        .noneMatch(change -> change.rule().breaks().contains(Breaks.OLD_CLIENTS));
  }
}

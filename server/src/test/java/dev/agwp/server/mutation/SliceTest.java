package dev.agwp.server.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.mutation.Slice.Equivalent;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What needs no PIT of the mutation tests. */
final class SliceTest {
  private static final String LINE = "return age < limit;";

  private final Slice slice =
      new Slice(List.of("A", "B"), List.of(), List.of(), List.of(new Equivalent("A", "age < limit", "boundary", "never equal")));

  @Test
  void a_survivor_is_a_fault_unless_that_very_change_is_said_to_be_equivalent() {
    Mutant equivalent = new Mutant(7, LINE, "changed conditional boundary", "SURVIVED");

    assertThat(slice.faults("A", List.of(equivalent, new Mutant(7, LINE, "negated conditional", "KILLED")))).isEmpty();
    assertThat(slice.faults("B", List.of(equivalent))).containsExactly("B:7 SURVIVED, changed conditional boundary: " + LINE);
    for (String status : List.of("SURVIVED", "NO_COVERAGE", "RUN_ERROR", "MEMORY_ERROR")) {
      assertThat(slice.faults("A", List.of(equivalent, new Mutant(7, LINE, "negated conditional", status)))).singleElement().asString()
          .contains(status, "negated conditional");
    }
  }

  @Test
  void what_is_said_to_be_equivalent_and_is_noticed_is_a_fault() {
    assertThat(slice.faults("A", List.of(new Mutant(7, LINE, "changed conditional boundary", "KILLED")))).singleElement().asString()
        .contains("take it out");
  }

  @Test
  void the_slices_name_classes_tests_and_lines_that_there_are() throws IOException {
    for (Slice each : Slice.all().values()) {
      assertThat(each.classes()).isNotEmpty().allSatisfy(name -> assertThat(Slice.source("main", name)).exists());
      assertThat(each.tests()).isNotEmpty().allSatisfy(name -> assertThat(Slice.source("test", name)).exists());
      assertThat(each.methods()).allSatisfy(method -> assertThat(each.tests())
          .anySatisfy(name -> assertThat(Slice.source("test", name)).content().contains("void " + method + "(")));
      for (Equivalent equivalent : each.equivalent()) {
        assertThat(each.classes()).contains(equivalent.in());
        assertThat(Slice.source("main", equivalent.in())).content().contains(equivalent.line());
        assertThat(equivalent.why()).isNotBlank();
      }
    }
  }
}

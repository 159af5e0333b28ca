package dev.agwp.server.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.mutation.Findings.Found;
import dev.agwp.server.mutation.Slice.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What needs no PIT of the mutation tests. */
final class SliceTest {
  private static final String LINE = "return age < limit;";
  private static final String CLASS = "job.CancelJob";

  private final Slice slice = new Slice(List.of(), Map.of("A", List.of(new Reason("age < limit", "boundary", null, "never equal"))));

  @Test
  void a_survivor_is_a_fault_unless_that_very_change_has_a_reason() {
    Mutant explained = mutant("changed conditional boundary", "SURVIVED");

    assertThat(slice.faults("A", List.of(explained))).isEmpty();
    assertThat(slice.faults("B", List.of(explained))).containsExactly("B:7 SURVIVED, changed conditional boundary: " + LINE);
    assertThat(slice.faults("A", List.of(explained, mutant("negated conditional", "SURVIVED")))).singleElement().asString().contains("negated");
  }

  @Test
  void a_reason_that_fits_more_survivors_than_it_says_is_for_none() {
    assertThat(slice.faults("A", List.of(mutant("boundary", "SURVIVED"), mutant("another boundary", "SURVIVED")))).hasSize(2);
  }

  @Test
  void a_reason_without_a_survivor_is_a_fault() {
    assertThat(slice.faults("A", List.of())).singleElement().asString().contains("take it out");
  }

  @Test
  void a_change_is_noticed_by_a_test_that_fails_or_does_not_end_and_by_nothing_else(@TempDir Path folder) throws IOException {
    Findings findings = new Findings(folder);

    findings.add(CLASS, List.of("KILLED", "TIMED_OUT", "SURVIVED", "NO_COVERAGE", "RUN_ERROR", "MEMORY_ERROR").stream()
        .map(status -> mutant(status, status)).toList());

    Found found = findings.of(CLASS).orElseThrow();
    assertThat(List.of(found.changes(), found.timedOut())).containsExactly(6, 2);
    assertThat(found.survivors()).extracting(Mutant::status).containsExactly("SURVIVED", "NO_COVERAGE", "RUN_ERROR");
  }

  @Test
  void runs_add_up_as_long_as_the_source_is_the_same(@TempDir Path folder) throws IOException {
    Findings findings = new Findings(folder);
    findings.add(CLASS, List.of(mutant("a", "KILLED"), mutant("b", "SURVIVED"), mutant("c", "SURVIVED")));

    findings.add(CLASS, List.of(mutant("a", "NO_COVERAGE"), mutant("b", "KILLED"), mutant("c", "NO_COVERAGE")));

    Found found = findings.of(CLASS).orElseThrow();
    assertThat(found.changes()).isEqualTo(3);
    assertThat(found.survivors()).containsExactly(mutant("c", "SURVIVED"));
    edit(found, folder);
    assertThat(findings.of(CLASS)).isEmpty();
  }

  @Test
  void the_tests_that_noticed_a_change_are_remembered_when_the_source_is_another(@TempDir Path folder) throws IOException {
    Findings findings = new Findings(folder);
    findings.add(CLASS, List.of(mutant("b", "KILLED"), mutant("c", "SURVIVED"), mutant("d", "TIMED_OUT")));
    edit(findings.of(CLASS).orElseThrow(), folder);

    findings.add(CLASS, List.of(mutant("a", "KILLED")));

    assertThat(findings.noticedBy(CLASS)).containsExactly("test of a", "test of b");
  }

  @Test
  void the_slices_name_classes_tests_and_lines_that_there_are() throws IOException {
    assertThat(Slice.all()).isNotEmpty().allSatisfy((name, each) -> {
      assertThat(each.tests()).isNotEmpty()
          .allSatisfy(test -> assertThat(test.endsWith(".*") ? Slice.folder("test", test.replace(".*", "")) : Slice.source("test", test)).exists());
      assertThat(Slice.classes(name)).isNotEmpty().containsAll(each.survivors().keySet());
      each.survivors().forEach((survivesIn, reasons) -> assertThat(reasons).allSatisfy(reason -> {
        assertThat(Slice.source("main", survivesIn)).content().contains(reason.line());
        assertThat(reason.why()).isNotBlank();
      }));
    });
  }

  private static void edit(Found found, Path folder) throws IOException {
    Files.writeString(folder.resolve("job.jsonl"), Files.readString(folder.resolve("job.jsonl")).replace(found.source(), "another"));
  }

  private static Mutant mutant(String change, String status) {
    return new Mutant(change, 7, LINE, change, status, status.equals("KILLED") ? "test of " + change : null);
  }
}

package dev.agwp.compat.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.api.GeneratorResult.Outcome;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the verdict of contract-diff on generated source against the clients that OpenAPI Generator really writes. */
@Thorough
final class GeneratorVerdictTest {
  private static final Path PAGE = Path.of("../spec/contract-diff/generators.md");
  private static final String HEADING = "\n## Results\n\n";

  private static List<GeneratorResult> javaResults = List.of();

  @BeforeAll
  static void compareJavaClients(@TempDir Path scratch) throws IOException {
    javaResults = compare(new StockJavaClients(), DocumentPair.all(), scratch);
  }

  private static List<GeneratorResult> compare(StockClients clients, List<DocumentPair> pairs, Path scratch) throws IOException {
    clients.generate(pairs.stream().flatMap(pair -> Stream.of(pair.before(), pair.after())).toList());
    List<GeneratorResult> results = new ArrayList<>();
    for (DocumentPair pair : pairs) {
      results.add(new GeneratorResult(clients.language(), pair, DiffVerdict.of(pair, List.of(), scratch), clients.breakingChanges(pair)));
    }
    return results;
  }

  @Test
  void whatever_breaks_the_java_client_fails_the_default_mode() {
    assertThat(javaResults.stream().filter(result -> result.outcome() == Outcome.MISS)).as("pairs that break the client but pass").isEmpty();
  }

  @Test
  void the_comparison_finds_changes_that_keep_the_erased_signature() {
    assertThat(javaResults.stream().flatMap(result -> result.findings().stream()))
        .contains("DefaultApi.addPet(start, end) PARAMETER_MOVED", "Pet.getTag() result METHOD_RETURN_TYPE_GENERICS_CHANGED");
  }

  @Test
  void the_published_table_is_current(@TempDir Path scratch) throws IOException {
    List<DocumentPair> sample = DocumentPair.all().stream().filter(DocumentPair::sample).toList();
    List<GeneratorResult> results = new ArrayList<>(javaResults);
    results.addAll(compare(new StockPythonClients(), sample, scratch));
    results.addAll(compare(new StockTypeScriptClients(), sample, scratch));
    String page = Files.readString(PAGE);
    String expected = page.substring(0, page.indexOf(HEADING)) + HEADING + GeneratorTable.of(results);
    if (Boolean.getBoolean("updateDocs")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(PAGE).as("run this test with -DupdateDocs to rewrite the page").hasContent(expected);
  }
}

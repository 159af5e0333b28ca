package dev.agwp.compat.conformance.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes the table of what each language has from what the scenarios of this run showed, and fails when the committed one says otherwise. */
public final class ConformanceTable implements BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  private static final Path COMMITTED = Path.of("../sdk-generated/conformance.md");
  private static final Path MADE = Path.of("target/conformance.md");
  private static final Map<ConformancePage.Cell, String> SHOWN = new ConcurrentHashMap<>();

  /** A test of one language. */
  public interface Column {
    String language();
  }

  @Override
  public void beforeEach(ExtensionContext test) {
    ConformancePage.Cell cell = cellOf(test);
    said("lacks", cell).ifPresent(why -> {
      SHOWN.put(cell, "no" + ConformancePage.BECAUSE + why);
      Assumptions.abort(why);
    });
  }

  @Override
  public void afterEach(ExtensionContext test) {
    if (test.getExecutionException().isEmpty()) {
      ConformancePage.Cell cell = cellOf(test);
      SHOWN.put(cell, "yes" + said("limit", cell).map(limit -> ConformancePage.BECAUSE + limit).orElse(""));
    }
  }

  @Override
  public void afterAll(ExtensionContext scenarios) throws IOException {
    synchronized (SHOWN) {
      String committed = Files.readString(COMMITTED);
      Map<ConformancePage.Cell, String> cells = ConformancePage.read(committed);
      cells.putAll(SHOWN);
      String made = ConformancePage.write(cells);
      Files.writeString(MADE, made);
      assertThat(made).withFailMessage(() -> "conformance.md is out of date; the first differences are " + differences(made, committed)
          + ". To update it: cp compat-tests/target/conformance.md sdk-generated/").isEqualTo(committed);
    }
  }

  private static String differences(String made, String committed) {
    return Stream.concat(made.lines(), committed.lines()).filter(line -> made.contains(line + "\n") != committed.contains(line + "\n")).limit(4)
        .toList().toString();
  }

  private static ConformancePage.Cell cellOf(ExtensionContext test) {
    return new ConformancePage.Cell(test.getRequiredTestMethod().getName(), ((Column) test.getRequiredTestInstance()).language());
  }

  /** What a language says of a scenario in its sdk.properties, as {@code <key>.<name of the test>=<sentence>}. */
  private static Optional<String> said(String key, ConformancePage.Cell cell) {
    return Driver.toolchainOf(cell.language()).map(sdk -> sdk.properties().getProperty(key + "." + cell.scenario()));
  }
}

package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tells who adds a database all that is still to be written for it, at once. */
final class DialectsTest {
  @ParameterizedTest
  @EnumSource
  void each_database_has_its_own_of_the_statements_that_two_others_write_differently(DatabaseKind kind) throws IOException {
    List<String> ofBoth = statements(DatabaseKind.SQLITE).stream().filter(statements(DatabaseKind.POSTGRESQL)::contains).toList();

    assertThat(statements(kind)).containsAll(ofBoth).contains("Dialect.xml now_ms");
  }

  @ParameterizedTest
  @EnumSource
  void each_database_has_its_folder_wherever_there_are_scripts(DatabaseKind kind) throws IOException {
    assertThat(resources("postgresql")).isNotEmpty().allSatisfy(folder -> assertThat(folder.resolveSibling(kind.databaseId())).isNotEmptyDirectory());
  }

  private static List<String> statements(DatabaseKind kind) throws IOException {
    Pattern own = Pattern.compile(" id=\"(\\w+)\"[^>]*databaseId=\"" + kind.databaseId() + "\"");
    List<String> statements = new ArrayList<>();
    for (Path mapper : resources(".xml")) {
      own.matcher(Files.readString(mapper)).results().forEach(id -> statements.add(mapper.getFileName() + " " + id.group(1)));
    }
    return statements;
  }

  private static List<Path> resources(String end) throws IOException {
    try (Stream<Path> all = Files.walk(Path.of("src/main/resources"))) {
      return all.filter(each -> each.toString().endsWith(end)).toList();
    }
  }
}

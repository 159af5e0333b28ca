package dev.agwp.checks.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PathPatternsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      src | src/a/b.py | true
      ./src/ | src | true
      src | src2/a | false
      src | a/src/b | false
      *.toml | a.toml | true
      *.toml | a/b.toml | false
      **/*.toml | a.toml | true
      **/*.toml | a/b/c.toml | true
      a/**/reports | a/b/c/reports/x.xml | true
      a/** | a/b/c | true
      packages/*/src | packages/x/src/.hidden | true
      app/[id]/page.ts | app/[id]/page.ts | true
      app/[id]/page.ts | app/i/page.ts | false
      a?c | a/c | false
      . | any/file | true
      """)
  void a_pattern_matches_files_and_everything_in_directories(String pattern, String path, boolean matches) {
    PathPatterns patterns = new PathPatterns(List.of(PathPatterns.normalize(pattern)));

    assertThat(patterns.matches(path)).isEqualTo(matches);
    for (Path parent = Path.of(path).getParent(); matches && parent != null; parent = parent.getParent()) {
      assertThat(patterns.mayMatchBelow(parent.toString())).as(parent.toString()).isTrue();
    }
  }
}

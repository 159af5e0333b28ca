package dev.agwp.checks.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the values, @ stands for the directory that contains the work tree {@code my shop}. */
final class WorkTreePathsTest {
  private static final String LAYOUT = """
      mkdir -p 'my shop'/{src,.git,node_modules/.bin,.venv/bin,agwp/{bin,lib}} bin pipx venv/{bin,lib/python3.12/site-packages}
      touch 'my shop'/{src/cli,.venv/pyvenv.cfg,agwp/lib/agwp.jar} venv/{pyvenv.cfg,bin/tool}
      ln -s 'my shop' alias && ln -s '../my shop/src/cli' bin/cli && ln -s ../venv/bin/tool pipx/tool
      echo "MAPPING = {'shop': '$PWD/my shop/src'}" > venv/lib/python3.12/site-packages/__editable___shop_finder.py
      """;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiterString = " | ", textBlock = """
      PYTHONPATH | /missing:@/my shop/src | src
      NODE_PATH | @/alias/src | src
      CFLAGS | -O2 -I@/my shop/src -g | src
      PATH | @/bin | src/cli
      PATH | @/venv/bin | src
      PATH | @/pipx | src
      UV_PROJECT_ENVIRONMENT | @/venv | src
      script | @/venv/bin/tool test | src
      PYTHONPATH | src:. | ''
      PYTHONPATH | @/my shop/.git | ''
      PATH | @/my shop/.venv/bin:@/my shop/node_modules/.bin | ''
      PATH | @/my shop/agwp/bin | ''
      OLDPWD | @/my shop/src | ''
      """)
  void finds_the_paths_that_lead_to_sources_in_the_work_tree(String variable, String value, String expected) throws IOException {
    Command.run(directory, List.of("bash", "-ec", LAYOUT)).orThrow();
    Path root = directory.toRealPath().resolve("my shop");
    Map<String, String> setting = Map.of(variable, value.replace("@", directory.toRealPath().toString()));
    boolean isScript = variable.equals("script");

    assertThat(WorkTreePaths.find(List.of(root), isScript ? Map.of() : setting, isScript ? setting : Map.of()))
        .extracting(WorkTreePaths.Reference::path).isEqualTo(expected.isEmpty() ? List.of() : List.of(root.resolve(expected)));
  }
}

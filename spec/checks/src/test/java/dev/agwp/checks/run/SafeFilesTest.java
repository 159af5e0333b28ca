package dev.agwp.checks.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SafeFilesTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "/outside", "../outside", "a/../../outside", "a//b", "a/", "./a", "..\\outside", "C:/outside", ".GIT/config", "a/.. ",
      "a\nb", "link/outside"})
  void a_name_cannot_leave_the_directory(String name) throws IOException {
    Path root = Files.createDirectory(directory.resolve("root"));
    Files.createSymbolicLink(root.resolve("link"), directory);

    assertThatThrownBy(() -> SafeFiles.create(root, name)).isInstanceOf(IOException.class);
    assertThat(directory.resolve("outside")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"..", "own", "missing"})
  void no_link_is_left_if_one_leads_outside_or_dangles(String target) throws IOException {
    Path root = Files.createDirectory(directory.resolve("root"));
    Files.createSymbolicLink(root.resolve("own"), directory);

    assertThatThrownBy(() -> SafeFiles.createLinks(root, Map.of("a", "b", "b", target))).hasMessageContaining("does not lead to an artifact");
    assertThat(root.toFile().list()).containsExactly("own");
  }

  @Test
  void a_link_is_replaced_and_not_followed() throws IOException {
    Path outside = Files.writeString(directory.resolve("outside"), "old");
    Path root = Files.createDirectories(directory.resolve("root/dist")).getParent();
    Files.createSymbolicLink(root.resolve("dist/.gitignore"), outside);

    try (OutputStream file = SafeFiles.create(root, "dist/.gitignore")) {
      file.write('x');
    }

    assertThat(outside).hasContent("old");
    assertThat(root.resolve("dist/.gitignore")).hasContent("x");
  }
}

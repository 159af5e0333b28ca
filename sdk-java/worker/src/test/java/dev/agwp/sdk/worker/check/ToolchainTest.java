package dev.agwp.sdk.worker.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class ToolchainTest {
  private static final Map<String, String> PATH = Map.of("PATH", "/tools/bin:relative:/missing");

  private final Path directory;
  private final Path program;
  private final List<Mount> mounts;

  ToolchainTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    program = write(Files.createDirectory(directory.resolve("bin")).resolve("lint"), "v1", 1);
    mounts = List.of(mount(directory, "/tools"));
  }

  @Test
  void names_sizes_and_times_of_programs_change_the_fingerprint() throws IOException {
    Toolchain toolchain = bubblewrap(mounts, List.of());
    List<String> fingerprints = new ArrayList<>(List.of(toolchain.fingerprint(PATH)));
    write(program, "v1", 2);
    fingerprints.add(toolchain.fingerprint(PATH));
    write(program, "v10", 2);
    fingerprints.add(toolchain.fingerprint(PATH));
    Files.move(program, program.resolveSibling("renamed"));
    fingerprints.add(toolchain.fingerprint(PATH));
    Files.createSymbolicLink(program, write(directory.resolve("target"), "v1", 1));
    fingerprints.add(toolchain.fingerprint(PATH));
    write(directory.resolve("target"), "v2", 2);
    fingerprints.add(toolchain.fingerprint(PATH));

    assertThat(fingerprints).doesNotHaveDuplicates();
  }

  @Test
  void program_counts_if_it_is_mounted_alone_but_not_if_checks_cannot_see_it() throws IOException {
    Map<String, String> hostPath = Map.of("PATH", directory.resolve("bin").toString());
    Toolchain alone = bubblewrap(List.of(mount(program, "/tools/bin/lint")), List.of());
    String visible = alone.fingerprint(PATH);
    String hidden = alone.fingerprint(hostPath);

    write(program, "v2", 2);

    assertThat(alone.fingerprint(PATH)).isNotEqualTo(visible);
    assertThat(alone.fingerprint(hostPath)).isEqualTo(hidden);
  }

  @Test
  void images_mounts_and_variable_names_change_the_fingerprint() {
    assertThat(List.of(bubblewrap(mounts, List.of()), bubblewrap(mounts, List.of("JAVA_HOME")),
        bubblewrap(List.of(mounts.get(0), mount(directory, "/data")), List.of()), container("sha256:1"), container("sha256:2")))
        .map(toolchain -> toolchain.fingerprint(PATH)).doesNotHaveDuplicates();
  }

  @Test
  void override_replaces_everything_else() {
    assertThat(new Toolchain(Optional.of("v1"), Optional.empty(), mounts, List.of("JAVA_HOME")).fingerprint(PATH))
        .isEqualTo(new Toolchain(Optional.of("v1"), Optional.of("sha256:1"), List.of(), List.of()).fingerprint(Map.of()))
        .isNotEqualTo(new Toolchain(Optional.of("v2"), Optional.empty(), mounts, List.of("JAVA_HOME")).fingerprint(PATH));
  }

  private static Toolchain bubblewrap(List<Mount> mounts, List<String> variableNames) {
    return new Toolchain(Optional.empty(), Optional.empty(), mounts, variableNames);
  }

  private static Toolchain container(String image) {
    return new Toolchain(Optional.empty(), Optional.of(image), List.of(), List.of());
  }

  private static Mount mount(Path source, String target) {
    return new Mount(source, Path.of(target), Mount.Mode.READ_ONLY);
  }

  private static Path write(Path file, String content, long seconds) throws IOException {
    Files.setPosixFilePermissions(Files.writeString(file, content), PosixFilePermissions.fromString("rwxr-xr-x"));
    return Files.setLastModifiedTime(file, FileTime.fromMillis(seconds * 1_000));
  }
}

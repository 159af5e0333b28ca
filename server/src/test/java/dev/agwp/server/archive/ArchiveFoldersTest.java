package dev.agwp.server.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where archives lie: on another volume, behind a symbolic link, or in a folder that others have written to. */
final class ArchiveFoldersTest {
  @TempDir
  private Path folder;

  @Test
  void what_was_written_through_a_link_is_found_through_it() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("volume")));
    write(link, "jobs-1");

    assertThat(Archive.toRead(link).files("jobs-")).singleElement().asString().contains("jobs-1");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_file_system_that_cannot_force_a_folder_is_no_fault_but_a_folder_that_is_gone_is() throws IOException {
    assertThat(ArchiveFile.forceNames(folder)).isTrue();
    assertThat(ArchiveFile.forceNames(Path.of("/proc"))).isFalse();
    assertThatIOException().isThrownBy(() -> ArchiveFile.forceNames(folder.resolve("gone")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost+found", ".snapshot"})
  void what_a_file_system_keeps_for_root_is_not_looked_into(String name) throws IOException {
    Files.createFile(Files.createDirectory(folder.resolve(name)).resolve("jobs-1" + Archive.SUFFIX));

    assertThat(Archive.toRead(folder).files("jobs-")).isEmpty();
  }

  @Test
  void no_file_is_left_where_no_digest_can_be_written() throws IOException {
    Path sums = Files.createDirectories(folder.resolve("1970-01-01/SHA256SUMS"));

    assertThatIOException().isThrownBy(() -> write(folder, "jobs-1"));

    assertThat(sums.getParent().toFile().list()).containsExactly("SHA256SUMS");
  }

  private static void write(Path archive, String name) throws IOException {
    try (ArchiveFile file = Archive.toRead(archive).begin(Instant.EPOCH)) {
      file.keepAs(name);
    }
  }
}

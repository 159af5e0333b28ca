package dev.agwp.server.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An archive on another volume is often reached by a symbolic link. */
final class LinkedArchiveTest {
  @Test
  void what_was_written_through_a_link_is_found_through_it(@TempDir Path folder) throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("volume")));
    try (ArchiveFile file = Archive.toRead(link).begin(Instant.EPOCH)) {
      file.keepAs("jobs-1");
    }

    assertThat(Archive.toRead(link).files("jobs-")).singleElement().asString().contains("jobs-1");
  }
}

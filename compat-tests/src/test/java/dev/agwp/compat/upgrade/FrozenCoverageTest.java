package dev.agwp.compat.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FrozenCoverageTest {
  @Test
  void every_listed_schema_has_a_database_and_a_recording_for_both_engines() {
    assertThat(FrozenData.all()).isNotEmpty().allSatisfy(data -> {
      assertThat(data.databaseFile()).isNotEmptyFile();
      assertThat(data.recordingFile()).isNotEmptyFile();
    });
  }

  @Test
  void every_frozen_schema_is_listed() throws IOException {
    try (Stream<Path> files = Files.list(FrozenData.ROOT)) {
      assertThat(files.filter(Files::isDirectory).map(directory -> directory.getFileName().toString()).filter(name -> name.matches("\\d+"))
          .map(Integer::valueOf)).containsExactlyInAnyOrderElementsOf(FrozenData.SCHEMAS);
    }
  }
}

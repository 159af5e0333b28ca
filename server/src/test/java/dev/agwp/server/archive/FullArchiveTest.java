package dev.agwp.server.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agwp.server.background.FileWatchdog;
import dev.agwp.testing.Command;
import dev.agwp.testing.SmallDisk;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An archive on a disk that gets full. */
@Thorough
final class FullArchiveTest {
  @Test
  void a_file_does_not_count_as_kept_when_the_disk_takes_only_a_part_of_its_digest(@TempDir Path folder) throws IOException {
    try (SmallDisk disk = new SmallDisk(folder.resolve("disk"))) {
      int pageBytes = Integer.parseInt(Command.run(folder, List.of("getconf", "PAGESIZE")).orThrow().strip());
      String almostAPage = "x".repeat(pageBytes - 10) + "\n";
      Path day = Files.createDirectory(disk.folderFromOutside().resolve("1970-01-01"));
      Path sums = Files.writeString(day.resolve("SHA256SUMS"), almostAPage);
      Path roomForTheFile = Files.writeString(day.resolve("room"), almostAPage);
      disk.fill();
      Files.delete(roomForTheFile);

      try (ArchiveFile file = new ArchiveFile(day, new FileWatchdog("the small disk"))) {
        file.add("a job");

        assertThatIOException().isThrownBy(() -> file.keepAs("jobs")).withMessageContaining("digest");
      }
      assertThat(Files.readString(sums)).isEqualTo(almostAPage);
    }
  }
}

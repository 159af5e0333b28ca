package dev.agwp.server.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQLite in a container, whose write-ahead log must be on the volume too. */
final class MountedFileTest {
  @TempDir
  private Path folder;

  @Test
  void a_database_that_is_mounted_without_its_folder_is_warned_of() throws IOException {
    Path file = Files.createFile(folder.resolve("our jobs.db"));
    Path mounts = folder.resolve("mounts");
    assertThat(SetUp.ofFile(file, mounts)).as("where the system lists none").isEmpty();

    Files.writeString(mounts, "/dev/sda1 " + folder.toRealPath() + " ext4 rw 0 0\n");
    assertThat(SetUp.ofFile(file, mounts)).isEmpty();

    Files.writeString(mounts, "overlay / overlay rw 0 0\n/dev/sda1 " + folder.toRealPath() + "/our\\040jobs.db ext4 rw 0 0\n");
    assertThat(SetUp.ofFile(file, mounts)).singleElement().asString().contains("Mount its directory");
  }
}

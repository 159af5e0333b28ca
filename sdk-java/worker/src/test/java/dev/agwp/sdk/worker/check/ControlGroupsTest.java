package dev.agwp.sdk.worker.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cgroup layouts of different machines, as plain files. */
final class ControlGroupsTest {
  @TempDir
  private Path directory;

  @Test
  void version_2_shows_the_unit_with_the_lower_limits_of_its_slice() throws IOException {
    write("cgroup", "0::/ci.slice/worker.service\n");
    write("mountinfo", "1 0 8:1 / / rw - ext4 /dev/sda rw\n2 1 0:2 / " + directory + "/fs rw shared:9 - cgroup2 cgroup2 rw,nsdelegate\n");
    write("fs/ci.slice/memory.max", "1024\n");
    write("fs/ci.slice/worker.service/memory.max", "max\n");
    write("fs/ci.slice/cpu.max", "20000 10000\n");
    write("fs/ci.slice/worker.service/cpu.max", "100000 100000\n");

    assertThat(shown()).isEqualTo(Map.of("/sys/fs/cgroup", "fs/ci.slice/worker.service", "/sys/fs/cgroup/memory.max", "1024\n"));
  }

  @Test
  void version_1_in_a_container_shows_each_hierarchy() throws IOException {
    write("cgroup", "3:cpu,cpuacct:/docker/1/worker\n2:memory:/docker/1\n1:name=systemd:/\n0::/\n");
    write("mountinfo", """
        1 0 0:1 /docker/1 DIRECTORY/cpu rw - cgroup cgroup rw,cpu,cpuacct
        2 0 0:2 /docker/12 DIRECTORY/cpu rw - cgroup cgroup rw,memory
        3 0 0:2 /docker/1 DIRECTORY/memory rw - cgroup cgroup rw,memory
        4 0 0:3 / DIRECTORY rw - cgroup2 cgroup2 rw
        """.replace("DIRECTORY", directory.toString()));
    write("memory/memory.limit_in_bytes", "1024\n");
    write("cpu/cpu.cfs_quota_us", "5000\n");
    write("cpu/cpu.cfs_period_us", "10000\n");
    write("cpu/worker/cpu.cfs_quota_us", "-1\n");
    write("cpu/worker/cpu.cfs_period_us", "100000\n");

    assertThat(shown()).isEqualTo(Map.of("/sys/fs/cgroup/memory", "memory", "/sys/fs/cgroup/cpu,cpuacct", "cpu/worker",
        "/sys/fs/cgroup/cpu", "-> cpu,cpuacct", "/sys/fs/cgroup/cpuacct", "-> cpu,cpuacct",
        "/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "5000\n", "/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "10000\n"));
  }

  @Test
  void a_cgroup_that_is_not_mounted_is_left_out() throws IOException {
    assertThat(shown()).isEmpty();

    write("cgroup", "0::/../other\n");
    write("mountinfo", "1 0 0:1 / " + directory + "/fs rw - cgroup2 cgroup2 rw\n");
    write("fs/memory.max", "max\n");
    write("other/memory.max", "max\n");

    assertThat(shown()).isEmpty();
  }

  /** Returns the source directory, the content or the link's target for each path in the sandbox. */
  private Map<String, String> shown() throws IOException {
    Map<String, String> shown = new TreeMap<>();
    try (Workspace workspace = new Workspace("", warning -> {})) {
      List<String> arguments = ControlGroups.arguments(directory, workspace);
      for (int index = 0; index < arguments.size(); index++) {
        if (arguments.get(index).equals("--symlink")) {
          shown.put(arguments.get(index + 2), "-> " + arguments.get(index + 1));
        } else if (arguments.get(index).equals("--ro-bind")) {
          Path source = Path.of(arguments.get(index + 1));
          shown.put(arguments.get(index + 2), Files.isDirectory(source) ? directory.relativize(source).toString() : Files.readString(source));
        }
      }
    }
    return shown;
  }

  private void write(String name, String content) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), content);
  }
}

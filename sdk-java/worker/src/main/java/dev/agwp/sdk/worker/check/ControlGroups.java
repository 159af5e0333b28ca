package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shows the worker's cgroup to a script in bubblewrap, read-only, so that runtimes size themselves for its limits. The script's cgroup namespace
 * makes that cgroup the root, as in a container.
 */
final class ControlGroups {
  private static final Path TARGET = Path.of("/sys/fs/cgroup");
  private static final Set<String> V1_CONTROLLERS = Set.of("cpu", "cpuacct", "cpuset", "memory", "pids");
  /** The files of each limit, in both versions. Together they contain an amount, and for the CPU also a period. */
  private static final List<List<String>> LIMITS = List.of(List.of("memory.max"), List.of("memory.high"), List.of("cpu.max"), List.of("pids.max"),
      List.of("memory.limit_in_bytes"), List.of("cpu.cfs_quota_us", "cpu.cfs_period_us"));

  /**
   * The worker's cgroup in one hierarchy.
   *
   * @param controllers separated by commas, and empty in version 2
   */
  private record Group(String controllers, Path mountPoint, Path directory) {}

  private ControlGroups() {}

  /** Returns bubblewrap's arguments for the cgroups of a process such as {@code /proc/self}. */
  static List<String> arguments(Path process, Workspace workspace) throws IOException {
    List<String> arguments = new ArrayList<>();
    for (Group group : groups(process)) {
      Path target = TARGET.resolve(group.controllers());
      arguments.addAll(List.of("--dir", target.toString(), "--ro-bind", group.directory().toString(), target.toString()));
      if (group.controllers().contains(",")) {
        for (String controller : group.controllers().split(",", -1)) {
          arguments.addAll(List.of("--symlink", group.controllers(), TARGET.resolve(controller).toString()));
        }
      }
      for (List<String> files : LIMITS) {
        Path tightest = tightest(group, files);
        for (String name : tightest.equals(group.directory()) ? List.<String>of() : files) {
          // A mount of the parent's own file would look like another hierarchy to programs that read the mount table.
          Path copy = Files.writeString(workspace.file(name), Files.readString(tightest.resolve(name)));
          arguments.addAll(List.of("--ro-bind", copy.toString(), target.resolve(name).toString()));
        }
      }
    }
    return arguments;
  }

  private static List<Group> groups(Path process) throws IOException {
    if (!Files.isReadable(process.resolve("cgroup"))) {
      return List.of();
    }
    List<String> mountTable = Files.readAllLines(process.resolve("mountinfo"), ISO_8859_1);
    List<String[]> memberships = Files.readAllLines(process.resolve("cgroup"), ISO_8859_1).stream().map(line -> line.split(":", 3)).toList();
    List<String[]> version1 = memberships.stream().filter(fields -> Stream.of(fields[1].split(",")).anyMatch(V1_CONTROLLERS::contains)).toList();
    return (version1.isEmpty() ? memberships.stream().filter(fields -> fields[1].isEmpty()) : version1.stream())
        .flatMap(fields -> mountTable.stream().flatMap(mount -> locate(fields[1], fields[2], mount).stream()).limit(1)).toList();
  }

  /** Finds a cgroup in a line of the mount table: {@code ID PARENT DEVICE ROOT MOUNT_POINT ... - TYPE SOURCE OPTIONS}. */
  private static Optional<Group> locate(String controllers, String cgroup, String mount) {
    String[] fields = mount.split(" ", -1);
    String type = fields[fields.length - 3];
    boolean matches = controllers.isEmpty() ? type.equals("cgroup2")
        : type.equals("cgroup") && List.of(fields[fields.length - 1].split(",")).containsAll(List.of(controllers.split(",")));
    // A cgroup outside the worker's own cgroup namespace starts with two dots.
    if (!matches || cgroup.startsWith("/..") || !(cgroup + "/").startsWith(fields[3].replaceFirst("/?$", "/"))) {
      return Optional.empty();
    }
    Path directory = Path.of(fields[4], cgroup.substring(fields[3].length()));
    return Optional.of(new Group(controllers, Path.of(fields[4]), directory)).filter(group -> Files.isReadable(directory));
  }

  /** Returns the cgroup or the ancestor, such as a systemd slice, with the lowest limit. Only a file that the cgroup has can be replaced. */
  private static Path tightest(Group group, List<String> files) throws IOException {
    Path tightest = group.directory();
    if (Files.isReadable(tightest.resolve(files.get(0)))) {
      for (Path parent = tightest.getParent(); parent != null && parent.startsWith(group.mountPoint()); parent = parent.getParent()) {
        if (Files.isReadable(parent.resolve(files.get(0))) && limit(parent, files) < limit(tightest, files)) {
          tightest = parent;
        }
      }
    }
    return tightest;
  }

  private static double limit(Path directory, List<String> files) throws IOException {
    List<String> values = new ArrayList<>();
    for (String name : files) {
      values.addAll(List.of(Files.readString(directory.resolve(name)).strip().split(" ")));
    }
    // No limit is "max" or -1.
    if (!values.stream().allMatch(value -> value.matches("[0-9]+"))) {
      return Double.POSITIVE_INFINITY;
    }
    return Double.parseDouble(values.get(0)) / (values.size() > 1 ? Double.parseDouble(values.get(1)) : 1);
  }
}

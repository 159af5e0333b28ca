package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.attestation.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The tools that a sandbox gives to checks.
 *
 * @param override the operator's name for the tools, which replaces everything else
 * @param image the digest of the container image, which replaces the programs
 * @param variableNames the names of the operator's variables. Their values can be credentials, which change without changing the tools.
 */
record Toolchain(Optional<String> override, Optional<String> image, List<Mount> mounts, Collection<String> variableNames) {
  /** Returns the fingerprint for a check with these variables. Every call reads the programs again, because they can be upgraded at any time. */
  String fingerprint(Map<String, String> variables) {
    return Sha256.of(override.orElseGet(() -> String.join("\0", description(variables))).getBytes(UTF_8));
  }

  private List<String> description(Map<String, String> variables) {
    List<String> entries = new ArrayList<>();
    if (image.isPresent()) {
      entries.add("image " + image.get());
    } else {
      path(variables).forEach(directory -> programs(directory)
          .forEach((name, file) -> sizeAndTime(file).ifPresent(text -> entries.add("program " + directory + "/" + name + " " + text))));
    }
    mounts.stream().map(mount -> "mount " + mount.source() + ":" + mount.target()).sorted().forEach(entries::add);
    variableNames.stream().map(name -> "variable " + name).sorted().distinct().forEach(entries::add);
    return entries;
  }

  /** A relative directory is in the checkout, so its programs belong to the commit. */
  private static Stream<Path> path(Map<String, String> variables) {
    String path = variables.get("PATH");
    Stream<Path> directories = path == null ? HostCommand.path() : Stream.of(path.split(":", -1)).filter(each -> each.startsWith("/")).map(Path::of);
    return directories.map(Path::normalize).distinct();
  }

  /** Returns the host's files that appear in a directory of the sandbox, by their names there. */
  private Map<String, Path> programs(Path directory) {
    Map<String, Path> files = new TreeMap<>();
    onHost(directory).ifPresent(source -> entries(source).forEach(file -> files.put(String.valueOf(file.getFileName()), file)));
    mounts.stream().filter(mount -> directory.equals(mount.target().getParent()))
        .forEach(mount -> files.put(String.valueOf(mount.target().getFileName()), mount.source()));
    return files;
  }

  private static List<Path> entries(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    } catch (IOException | UncheckedIOException missing) {
      return List.of();
    }
  }

  private Optional<Path> onHost(Path directory) {
    return mounts.stream().filter(mount -> directory.startsWith(mount.target())).max(Comparator.comparing(mount -> mount.target().getNameCount()))
        .map(mount -> mount.source().resolve(mount.target().relativize(directory))).or(() -> Optional.of(directory).filter(SystemFiles::contains));
  }

  /** Follows symbolic links, because a version manager changes only their targets. */
  private static Optional<String> sizeAndTime(Path file) {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return attributes.isRegularFile() && Files.isExecutable(file) ? Optional.of(attributes.size() + " " + attributes.lastModifiedTime().toMillis())
          : Optional.empty();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }
}

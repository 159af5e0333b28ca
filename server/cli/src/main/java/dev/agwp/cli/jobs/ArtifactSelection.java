package dev.agwp.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.checks.run.ArtifactLinks;
import dev.agwp.checks.run.SignedArtifact;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.Artifact;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The artifacts to download: the requested ones, and all that their symbolic links lead to. */
final class ArtifactSelection {
  private final Map<String, Artifact> selected = new TreeMap<>();
  private final Map<String, String> targets = new TreeMap<>();
  private final List<String> invalidLinks = new ArrayList<>();

  /** Downloads the targets of the job's links, if a link is requested. */
  ArtifactSelection(AgwpClient api, List<Artifact> all, List<Artifact> requested) throws IOException {
    Map<String, String> allTargets = requested.stream().anyMatch(ArtifactSelection::isLink) ? readTargets(api, all) : Map.of();
    ArtifactLinks links = new ArtifactLinks(all.stream().filter(artifact -> !isLink(artifact)).map(Artifact::getName).toList(), allTargets);
    Set<String> seen = new HashSet<>();
    Deque<Artifact> pending = new ArrayDeque<>(requested);
    while (!pending.isEmpty()) {
      Artifact artifact = pending.removeFirst();
      String name = artifact.getName();
      if (!isLink(artifact)) {
        selected.put(name, artifact);
      } else if (seen.add(name)) {
        String target = allTargets.getOrDefault(name, "");
        Optional<List<String>> needed = links.resolve(name, target);
        needed.ifPresentOrElse(paths -> {
          selected.put(name, artifact);
          targets.put(name, target);
          all.stream().filter(other -> paths.stream().anyMatch(path -> matches(other, path))).forEach(pending::add);
        }, () -> invalidLinks.add(name));
      }
    }
  }

  private static Map<String, String> readTargets(AgwpClient api, List<Artifact> all) throws IOException {
    Map<String, String> targets = new HashMap<>();
    for (Artifact artifact : all) {
      if (isLink(artifact) && artifact.getSize() <= ArtifactLinks.MAX_TARGET_BYTES) {
        ByteArrayOutputStream target = new ByteArrayOutputStream();
        ArtifactDownload.copy(api, artifact, target);
        targets.put(artifact.getName(), target.toString(UTF_8));
      }
    }
    return targets;
  }

  static boolean matches(Artifact artifact, String fileOrDirectory) {
    return (artifact.getName() + "/").startsWith(fileOrDirectory.endsWith("/") ? fileOrDirectory : fileOrDirectory + "/");
  }

  private static boolean isLink(Artifact artifact) {
    return SignedArtifact.SYMLINK.equals(artifact.getKind());
  }

  List<Artifact> files() {
    return selected.values().stream().filter(artifact -> !isLink(artifact)).toList();
  }

  List<Artifact> links() {
    return selected.values().stream().filter(ArtifactSelection::isLink).toList();
  }

  /** Returns the target of each of the {@link #links}, by its name. */
  Map<String, String> targets() {
    return targets;
  }

  /** Returns the names of the links that dangle or leave the artifacts. They are not among the {@link #links}. */
  List<String> invalidLinks() {
    return invalidLinks;
  }
}

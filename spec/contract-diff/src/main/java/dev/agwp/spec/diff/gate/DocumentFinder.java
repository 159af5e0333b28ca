package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.report.DocumentResult.Status;
import dev.agwp.spec.diff.source.GitBatch;
import dev.agwp.spec.diff.source.GitFiles;
import dev.agwp.spec.diff.source.GitRevisions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Finds the documents that patterns select in the working tree or a base revision, and pairs each with its earlier version. */
final class DocumentFinder {
  /** Evidence that a removed file and an added file are the same document, strongest first. An empty key is no evidence. */
  private static final List<Function<RootDocument, String>> IDENTITIES =
      List.of(RootDocument::text, document -> document.title().isEmpty() ? "" : document.title() + "\n" + document.version(), RootDocument::title);

  private final Path directory;
  private final String base;
  private final GitBatch git;
  private final GitFiles baseFiles;
  private final Set<String> files = new TreeSet<>();

  /** A document to compare. The two paths differ only if it moved. */
  record Selected(String path, String basePath, Status status) {}

  private DocumentFinder(Path directory, String base, GitBatch git) throws IOException {
    this.directory = directory;
    this.base = base;
    this.git = git;
    try {
      baseFiles = GitRevisions.revisionFiles(directory, base);
      files.addAll(GitRevisions.workingFiles(directory));
    } catch (IOException failed) {
      throw new IOException("--base " + base + ": " + failed.getMessage(), failed);
    }
    files.addAll(baseFiles.paths());
  }

  /** @throws IllegalArgumentException if a pattern matches no document */
  static List<Selected> find(Path directory, String base, List<String> patterns) throws IOException {
    try (GitBatch git = new GitBatch(directory)) {
      DocumentFinder finder = new DocumentFinder(directory, base, git);
      Set<String> paths = new TreeSet<>();
      for (String pattern : patterns) {
        List<String> matches = finder.matches(new DocumentPattern(directory, pattern));
        if (matches.isEmpty()) {
          throw new IllegalArgumentException("--documents " + pattern + " matches no OpenAPI document in the working tree or in " + base);
        }
        paths.addAll(matches);
      }
      List<Selected> selected = finder.paired(paths);
      finder.requireNewDocumentsTracked(selected);
      return selected;
    }
  }

  /** The name by which {@link Origin} reads a file of a revision. */
  static String inRevision(String revision, String path) {
    return revision + ":./" + path;
  }

  private List<String> matches(DocumentPattern pattern) throws IOException {
    if (!pattern.isGlob()) {
      if (exists(pattern.path()) && !existed(pattern.path()) && !files.contains(pattern.path())) {
        throw new IllegalArgumentException(
            pattern.path() + " is ignored by git, so it has no earlier version. Commit it, or generate both versions and pass them as BEFORE AFTER.");
      }
      return exists(pattern.path()) || existed(pattern.path()) ? List.of(pattern.path()) : List.of();
    }
    List<String> matches = new ArrayList<>();
    for (String file : files) {
      if (pattern.matches(file) && (current(file).isPresent() || earlier(file).isPresent())) {
        matches.add(file);
      }
    }
    return matches;
  }

  /** A document that the job generates would be new in every run, and so would never be compared. */
  private void requireNewDocumentsTracked(List<Selected> selected) {
    List<String> untracked = selected.stream().filter(document -> document.status() == Status.added).map(Selected::path)
        .filter(path -> !GitRevisions.has(directory, ":./" + path)).toList();
    if (!untracked.isEmpty()) {
      throw new IllegalArgumentException("git does not track " + String.join(", ", untracked) + ", so there is no earlier version. Add a new "
          + "document with git add. Commit a generated document, or generate both versions and pass them as BEFORE AFTER.");
    }
  }

  private List<Selected> paired(Set<String> paths) throws IOException {
    Map<String, String> moves = paths.stream().allMatch(path -> exists(path) && existed(path)) ? new HashMap<>() : moves(paths);
    // A document that moves out of the patterns would never be checked again, so it counts as deleted.
    moves.values().retainAll(paths);
    List<Selected> selected = new ArrayList<>();
    moves.forEach((from, to) -> selected.add(new Selected(to, from, Status.moved)));
    paths.stream().filter(path -> !moves.containsKey(path) && !moves.containsValue(path))
        .forEach(path -> selected.add(new Selected(path, path, !exists(path) ? Status.deleted : existed(path) ? Status.existing : Status.added)));
    selected.sort(Comparator.comparing(Selected::path));
    return selected;
  }

  /** New paths by old path. Searches the whole repository, because a pattern may match only one end of a move. */
  private Map<String, String> moves(Set<String> selected) throws IOException {
    Set<String> candidates = new TreeSet<>(selected);
    files.stream().filter(RootDocument::isYamlOrJson).forEach(candidates::add);
    List<RootDocument> removed = new ArrayList<>();
    List<RootDocument> added = new ArrayList<>();
    for (String path : candidates) {
      if (!exists(path)) {
        earlier(path).ifPresent(removed::add);
      } else if (!existed(path)) {
        current(path).ifPresent(added::add);
      }
    }
    Map<String, String> moves = new HashMap<>();
    for (Function<RootDocument, String> identity : IDENTITIES) {
      for (String key : removed.stream().map(identity).filter(each -> !each.isEmpty()).toList()) {
        List<RootDocument> from = removed.stream().filter(document -> identity.apply(document).equals(key)).toList();
        List<RootDocument> to = added.stream().filter(document -> identity.apply(document).equals(key)).toList();
        if (from.size() == 1 && to.size() == 1) {
          moves.put(from.get(0).path(), to.get(0).path());
          removed.removeAll(from);
          added.removeAll(to);
        }
      }
    }
    return moves;
  }

  private boolean exists(String path) {
    // Unlike Path, File accepts a name that the locale cannot encode, and any file of the repository can have one.
    return new File(directory.toAbsolutePath().toFile(), path).isFile();
  }

  private boolean existed(String path) {
    return baseFiles.mayContain(path);
  }

  private Optional<RootDocument> current(String path) throws IOException {
    return exists(path) ? RootDocument.of(path, Files.readAllBytes(directory.resolve(path))) : Optional.empty();
  }

  private Optional<RootDocument> earlier(String path) throws IOException {
    if (!baseFiles.paths().contains(path)) {
      return Optional.empty();
    }
    try {
      return RootDocument.of(path, git.file(inRevision(base, path)));
    } catch (IOException unreadable) {
      if (baseFiles.links().contains(path)) {
        return Optional.empty();
      }
      throw new IOException(inRevision(base, path) + ": " + unreadable.getMessage(), unreadable);
    }
  }
}

package dev.agwp.sdk.worker.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A repository on the worker's machine, which can be shallow or partial, or have linked work trees. Only {@link #fetchMissing} writes to it. */
final class LocalClone {
  /** Concurrent checks need the same objects, and would each download them. */
  private static final Lock DOWNLOAD = new ReentrantLock();

  private final CheckoutGit git;
  private final Path directory;
  private final Path commonDirectory;

  private LocalClone(CheckoutGit git, Path directory, Path commonDirectory) {
    this.git = git;
    this.directory = directory;
    this.commonDirectory = commonDirectory;
  }

  /** Returns nothing for a URL, a bundle, or a repository that git does not trust. */
  static Optional<LocalClone> of(GitRepository repository, Duration killGrace) throws IOException, InterruptedException {
    // A relative path of a remote starts in the work tree.
    Optional<Path> directory = repository.path().map(path -> path.endsWith(".git") ? path.getParent() : path).filter(Files::isDirectory);
    if (directory.isEmpty()) {
      return Optional.empty();
    }
    CheckoutGit git = new CheckoutGit(repository, killGrace, directory.get(), List.of(), Map.of());
    Optional<String> common = git.value("rev-parse", "--git-common-dir");
    return common.map(path -> new LocalClone(git, directory.get(), directory.get().resolve(path).normalize()));
  }

  Path objects() {
    return commonDirectory.resolve("objects");
  }

  boolean isShallow() throws IOException, InterruptedException {
    return git.isShallow();
  }

  boolean isPartial() throws IOException, InterruptedException {
    return !promisors().isEmpty();
  }

  /** Returns whether this is a bare repository without work trees, such as a mirror. */
  boolean isBare() throws IOException, InterruptedException {
    return git.resolve("--is-bare-repository").equals("true") && !Files.exists(commonDirectory.resolve("worktrees"));
  }

  /** Returns the clone's remotes, {@code origin} first. */
  List<Upstream> remotes() throws IOException, InterruptedException {
    List<Upstream> remotes = new ArrayList<>();
    List<String> transport = transportSettings();
    for (String name : git.lines("remote").stream().sorted(Comparator.comparing(name -> !name.equals("origin"))).toList()) {
      git.value("remote", "get-url", "--", name)
          .ifPresent(url -> remotes.add(new Upstream(GitRepository.isUrl(url) ? url : directory.resolve(url).normalize().toString(), transport)));
    }
    return remotes;
  }

  /** Returns what git resolves a relative URL of a submodule against: the remote, or else the main work tree. */
  Upstream submoduleBase() throws IOException, InterruptedException {
    Path workTree = commonDirectory.endsWith(".git") ? commonDirectory.resolve("..").normalize() : directory;
    return remotes().stream().findFirst().orElse(new Upstream(workTree.toString(), transportSettings()));
  }

  private List<String> transportSettings() throws IOException, InterruptedException {
    return git.settings(Upstream.TRANSPORT_KEYS);
  }

  /** Returns this repository's clones of a submodule. Each work tree has its own. */
  List<GitRepository> submoduleClones(String name) throws IOException {
    List<Path> owners = new ArrayList<>(List.of(commonDirectory));
    if (Files.isDirectory(commonDirectory.resolve("worktrees"))) {
      try (Stream<Path> linked = Files.list(commonDirectory.resolve("worktrees"))) {
        linked.sorted().forEach(owners::add);
      }
    }
    // The name comes from the commit, and must not lead to another repository.
    return owners.stream().map(owner -> owner.resolve("modules"))
        .flatMap(modules -> Stream.of(modules.resolve(name).normalize()).filter(clone -> clone.startsWith(modules)))
        .filter(clone -> Files.exists(clone.resolve("HEAD"))).map(clone -> GitRepository.of(clone.toString())).toList();
  }

  /** Returns whether the clone has all the commits, without fetching any. */
  boolean has(List<String> revisions) throws IOException, InterruptedException {
    // Depending on its version, git fails for a missing commit or prints it.
    return git.value(arguments(List.of("rev-list", "--quiet", "--missing=print", "--no-walk"), revisions)).filter(String::isEmpty).isPresent();
  }

  /**
   * Makes a partial clone download objects as its lazy fetching does, but in batches. Git does not fetch lazily on behalf of another repository.
   *
   * @param revisions arguments of {@code git rev-list} that select objects
   * @param wanted selects among the IDs of the missing objects
   */
  void fetchMissing(List<String> revisions, Predicate<String> wanted) throws IOException, InterruptedException {
    DOWNLOAD.lockInterruptibly();
    try {
      // A downloaded tree reveals further missing objects.
      Set<String> previous = Set.of();
      for (Set<String> missing = missing(revisions, wanted); !missing.isEmpty(); missing = missing(revisions, wanted)) {
        if (missing.equals(previous)) {
          throw unavailable("the remote did not send " + missing.iterator().next());
        }
        download(missing);
        previous = missing;
      }
    } finally {
      DOWNLOAD.unlock();
    }
  }

  private Set<String> missing(List<String> revisions, Predicate<String> wanted) throws IOException, InterruptedException {
    return git.lines(arguments(List.of("rev-list", "--quiet", "--missing=print", "--objects"), revisions)).stream()
        .filter(line -> line.startsWith("?")).map(line -> line.substring(1)).filter(wanted).collect(Collectors.toSet());
  }

  private void download(Set<String> objects) throws IOException, InterruptedException {
    CheckoutGit fetcher = git.with(List.of("fetch.negotiationAlgorithm\nnoop"), remotes().stream().flatMap(Upstream::secrets).toList());
    String problem = "";
    for (String remote : promisors()) {
      try {
        fetcher.run((String.join("\n", objects) + "\n").getBytes(UTF_8), "fetch", "--quiet", "--no-tags", "--no-write-fetch-head", "--no-auto-gc",
            "--recurse-submodules=no", "--filter=blob:none", "--stdin", "--", remote);
        return;
      } catch (IOException failure) {
        problem = String.valueOf(failure.getMessage());
      }
    }
    throw unavailable(problem);
  }

  private IOException unavailable(String problem) {
    return new IncompleteCloneException(directory + " is a partial clone, and cannot download the files that it lacks. Make sure that git fetch "
        + "works there, or use a full clone.\n" + problem);
  }

  /** Returns the names of the remotes that have the objects that a partial clone lacks. */
  private List<String> promisors() throws IOException, InterruptedException {
    return git.settings("^(extensions\\.partialclone|remote\\..*\\.promisor)$").stream().filter(setting -> !setting.endsWith(".promisor\nfalse"))
        .map(setting -> setting.replaceAll("^extensions\\.partialclone\n|^remote\\.|\\.promisor\n.*", "")).distinct().toList();
  }

  private static String[] arguments(List<String> command, List<String> revisions) {
    return Stream.of(command, revisions, List.of("--")).flatMap(List::stream).toArray(String[]::new);
  }
}

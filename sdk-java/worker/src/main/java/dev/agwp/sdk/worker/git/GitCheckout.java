package dev.agwp.sdk.worker.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.checks.run.GitTree;
import dev.agwp.sdk.nullness.NullMarked;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks out single commits of one repository. Checkouts share no files, so they can run concurrently. */
@NullMarked
public final class GitCheckout {
  private static final int SHA1_HEX_DIGITS = 40;
  /** Git sets these for hooks. They would point git at another repository than the checkout. */
  private static final Set<String> REPOSITORY_VARIABLES = Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_PREFIX",
      "GIT_OBJECT_DIRECTORY", "GIT_ALTERNATE_OBJECT_DIRECTORIES", "GIT_SHALLOW_FILE", "GIT_GRAFT_FILE", "GIT_QUARANTINE_PATH");
  /** Git's messages for servers that use protocol version 0 or the dumb HTTP transport. */
  private static final Pattern NEEDS_FULL_FETCH = Pattern.compile("unadvertised object|does not support shallow");
  private static final Pattern NO_SUCH_COMMIT =
      Pattern.compile(
          "not our ref|couldn't find remote ref|reference is not a tree|unable to read tree|Cannot obtain needed object|could not get object info");
  private static final byte[] LFS_POINTER = "version https://git-lfs.github.com/spec/".getBytes(UTF_8);
  private static final int MAX_LFS_POINTER_BYTES = 1024;
  private static final String SUBMODULE_MODE = "160000 ";

  private final GitRepository repository;
  private final Duration killGrace;

  /**
   * A finished checkout.
   *
   * @param tree the ID of the commit's tree
   * @param inputs the files that were written, if not all were
   * @param warnings about files that do not have their real content
   */
  public record Result(String tree, List<GitTree.Entry> inputs, List<String> warnings) {}

  private interface Fetch {
    void run() throws IOException, InterruptedException;
  }

  /** Throws {@link IllegalArgumentException} if git is not installed. */
  public GitCheckout(GitRepository repository, Duration killGrace) {
    this.repository = repository;
    this.killGrace = killGrace;
    try {
      new ProcessBuilder("git", "--version").redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    } catch (IOException missing) {
      throw new IllegalArgumentException("--checkout needs git on the PATH", missing);
    }
  }

  /** The credentials to mask in the command's output. */
  public List<String> secrets() {
    return repository.secrets();
  }

  /** Makes a process run in a checkout. */
  public static void enter(Path directory, ProcessBuilder process) {
    process.directory(directory.toFile());
    process.environment().keySet().removeAll(REPOSITORY_VARIABLES);
    process.environment().put("PWD", directory.toString());
  }

  /**
   * Checks out the commit into an empty directory, as the user's git configuration says. An interrupt kills git.
   *
   * @return warnings about files that do not have their real content
   * @throws IOException with git's output, in which credentials are masked, as its message
   */
  public List<String> checkOut(String commit, Path directory) throws IOException, InterruptedException {
    CheckoutGit git = init(commit, directory, List.of(), Map.of());
    fetchFiles(() -> fetchAlone(git, repository.location(), commit), List.of("--no-walk", commit));
    detach(git, commit);
    return describe(lfsPointers(git, directory)).map(files -> "the checkout has Git LFS pointers instead of the content of " + files
        + "; install git-lfs on the worker and run: git lfs install").stream().toList();
  }

  /**
   * Checks out the commit of a {@code run} check, with exactly the parts that the check asks for.
   *
   * @param parts the values of the check's {@code checkout}
   * @throws CommitNotFoundException if the repository lacks the commit
   */
  public Result checkOut(String commit, Path directory, List<String> parts) throws IOException, InterruptedException {
    return checkOut(commit, directory, parts, parts.contains("history"));
  }

  private Result checkOut(String commit, Path directory, List<String> parts, boolean history) throws IOException, InterruptedException {
    // A relative hooks directory in the user's configuration would run the commit's code outside the sandbox.
    CheckoutGit git = init(commit, directory, List.of("-c", "core.hooksPath=" + directory.resolve(".git/no-hooks")),
        Map.of("GIT_LFS_SKIP_SMUDGE", "1"));
    try {
      if (history) {
        fetchFiles(() -> History.fetch(git, commit, repository.path().isPresent()), Stream.concat(History.REFS.stream(), Stream.of(commit)).toList());
        if (git.isShallow()) {
          History.complete(git, repository, localClone());
        }
      } else {
        fetchFiles(() -> fetchAlone(git, "origin", commit), List.of("--no-walk", commit));
      }
      detach(git, commit);
    } catch (IOException failure) {
      throw explain(failure, commit);
    }
    return new Result(git.resolve("HEAD^{tree}"), List.of(), fetchContent(git, directory, parts));
  }

  /**
   * Checks out only a check's {@code inputs}, as the one commit of a new repository.
   *
   * @param scratch an empty directory for the whole commit, which the check must not see
   * @throws CommitNotFoundException if the repository lacks the commit
   * @throws IllegalArgumentException if an input matches no file
   */
  public Result checkOutInputs(String commit, Path directory, List<String> inputs, Path scratch) throws IOException, InterruptedException {
    CheckoutGit git = init(commit, scratch, List.of("-c", "core.hooksPath=" + scratch.resolve("no-hooks"), "-c", "core.symlinks=true"), Map.of());
    Optional<LocalClone> partial;
    try {
      partial = fetchOrFindPartialClone(() -> fetchAlone(git, "origin", commit), List.of(commit));
      if (partial.isPresent()) {
        // The clone downloads only the trees and the inputs. The check's repository gets copies of its objects.
        partial.get().fetchMissing(List.of("--no-walk", "--filter=blob:none", commit), id -> true);
        Files.writeString(Files.createDirectories(scratch.resolve(".git/objects/info")).resolve("alternates"), partial.get().objects() + "\n");
      }
      if (!git.run("cat-file", "-t", commit).endsWith("commit")) {
        throw new IOException(commit + " is not a commit");
      }
    } catch (IOException failure) {
      throw explain(failure, commit);
    }
    List<GitTree.Entry> files =
        GitTree.parse(git.output(Stream.concat(GitTree.LIST.stream(), Stream.of(commit)).toArray(String[]::new))).select(inputs);
    if (partial.isPresent()) {
      Set<String> objects = files.stream().map(file -> new String(file.record(), UTF_8).split("[ \t]", 4)[2]).collect(Collectors.toSet());
      partial.get().fetchMissing(List.of("--no-walk", commit), objects::contains);
    }
    Path listing = scratch.resolve("inputs");
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(listing))) {
      for (GitTree.Entry file : files) {
        out.write(file.record());
      }
    }
    git.run(ProcessBuilder.Redirect.from(listing.toFile()), "update-index", "-z", "--index-info");
    if (git.list("ls-files", "-z").size() != files.size()) {
      throw new IOException("git rejects a path among the inputs");
    }
    InputRepository.create(repository, killGrace, git, scratch, directory);
    List<String> incomplete = new ArrayList<>(lfsPointers(files.stream().map(GitTree.Entry::path).toList(), directory));
    files.stream().filter(file -> new String(file.record(), UTF_8).startsWith(SUBMODULE_MODE)).forEach(file -> incomplete.add(file.path()));
    return new Result(git.resolve(commit + "^{tree}"), files, describe(incomplete)
        .map(names -> "a check with inputs gets neither submodules nor Git LFS files, so it lacks the content of " + names).stream().toList());
  }

  private Optional<LocalClone> localClone() throws IOException, InterruptedException {
    return LocalClone.of(repository, killGrace);
  }

  /** Runs the fetch, and again after a partial clone has downloaded the objects of the revisions. */
  private void fetchFiles(Fetch fetch, List<String> revisions) throws IOException, InterruptedException {
    Optional<LocalClone> partial = fetchOrFindPartialClone(fetch, revisions);
    if (partial.isPresent()) {
      partial.get().fetchMissing(revisions, id -> true);
      fetch.run();
    }
  }

  /** Runs the fetch. If it fails because the repository is a partial clone, returns that clone. */
  private Optional<LocalClone> fetchOrFindPartialClone(Fetch fetch, List<String> revisions) throws IOException, InterruptedException {
    try {
      fetch.run();
      return Optional.empty();
    } catch (IOException failure) {
      Optional<LocalClone> clone = localClone();
      if (clone.isPresent() && clone.get().isPartial() && clone.get().has(revisions)) {
        return clone;
      }
      throw failure;
    }
  }

  private IOException explain(IOException failure, String commit) {
    return !(failure instanceof IncompleteCloneException) && NO_SUCH_COMMIT.matcher(String.valueOf(failure.getMessage())).find()
        ? new CommitNotFoundException(repository.publicLocation() + " does not have commit " + commit, failure) : failure;
  }

  private List<String> fetchContent(CheckoutGit git, Path directory, List<String> parts) throws IOException, InterruptedException {
    List<String> warnings = new ArrayList<>();
    if (parts.contains("submodules")) {
      fetchSubmodules(git, directory, parts.contains("history"));
    } else if (!parts.contains("no-submodules") && Files.exists(directory.resolve(".gitmodules"))) {
      describe(Submodule.list(git).stream().map(Submodule::path).toList())
          .ifPresent(names -> warnings.add("the checkout lacks the submodule " + names + "; set checkout: [submodules]"));
    }
    if (parts.contains("lfs")) {
      git.run("lfs", "install", "--local", "--skip-repo");
      pullLfs(git, directory);
      forSubmodules(git, localClone()).run("submodule", "--quiet", "foreach", "--recursive",
          "git lfs install --local --skip-repo && git lfs pull && git lfs logs clear");
    }
    Optional<String> pointers = describe(lfsPointers(git, directory));
    if (pointers.isPresent() && parts.contains("lfs")) {
      throw new IOException("git lfs pull did not fetch " + pointers.get());
    }
    pointers.filter(files -> !parts.contains("no-lfs"))
        .ifPresent(files -> warnings.add("the checkout has Git LFS pointers instead of the content of " + files + "; set checkout: [lfs]"));
    return warnings;
  }

  /** A sparse clone has the LFS files of only some directories. */
  private void pullLfs(CheckoutGit git, Path directory) throws IOException, InterruptedException {
    try {
      git.run("lfs", "pull");
    } catch (IOException failure) {
      Optional<LocalClone> clone = localClone();
      List<Upstream> remotes = clone.isPresent() ? clone.get().remotes() : List.of();
      Upstream remote = remotes.stream().findFirst().orElseThrow(() -> failure);
      // The commit's .lfsconfig can name another server.
      (Files.exists(directory.resolve(".lfsconfig"), LinkOption.NOFOLLOW_LINKS) ? remote.connectByHost(git) : remote.connect(git))
          .run("lfs", "pull", Upstream.NAME);
      // An error log of git-lfs contains the environment, and so the credentials.
      git.run("lfs", "logs", "clear");
    }
  }

  private static CheckoutGit forSubmodules(CheckoutGit git, Optional<LocalClone> clone) throws IOException, InterruptedException {
    return clone.isPresent() ? clone.get().submoduleBase().connectByHost(git) : git;
  }

  private void fetchSubmodules(CheckoutGit git, Path directory, boolean history) throws IOException, InterruptedException {
    Optional<LocalClone> clone = localClone();
    if (clone.isPresent()) {
      for (Submodule submodule : Submodule.list(git)) {
        copySubmodule(clone.get(), submodule, directory, history);
      }
    }
    if (clone.isEmpty() || clone.get().isBare()) {
      updateSubmodules(forSubmodules(git, clone), history);
      return;
    }
    // The checkout's origin is the clone, but a relative URL is relative to the clone's remote.
    Upstream base = clone.get().submoduleBase();
    try {
      git.with(List.of("remote.origin.url\n" + base.publicUrl()), List.of()).run("submodule", "--quiet", "init");
      updateSubmodules(forSubmodules(git, clone), history);
    } catch (IOException failure) {
      throw new IOException("a submodule is missing; run git submodule update --init --recursive in the clone\n" + failure.getMessage(), failure);
    }
  }

  private static void updateSubmodules(CheckoutGit git, boolean history) throws IOException, InterruptedException {
    git.run("submodule", "--quiet", "update", "--init", "--recursive");
    if (history) {
      // The setting shallow in .gitmodules truncates a submodule, and limits it to one branch.
      git.run("submodule", "--quiet", "foreach", "--recursive", "[ $(git rev-parse --is-shallow-repository) = false ] || "
          + "git fetch --quiet --unshallow --tags origin '+refs/heads/*:refs/remotes/origin/*'");
    }
  }

  /** A local repository's own clones also work offline and with unpushed commits. An incomplete one downloads its history only on request. */
  private void copySubmodule(LocalClone parent, Submodule submodule, Path directory, boolean history) throws IOException, InterruptedException {
    for (GitRepository candidate : submodule.name().isPresent() ? parent.submoduleClones(submodule.name().get()) : List.<GitRepository>of()) {
      Optional<LocalClone> clone = LocalClone.of(candidate, killGrace);
      if (clone.isPresent() && clone.get().has(List.of(submodule.commit()))) {
        boolean isComplete = !clone.get().isShallow() && !clone.get().isPartial();
        new GitCheckout(candidate, killGrace).checkOut(submodule.commit(), directory.resolve(submodule.path()),
            history ? List.of("history", "submodules") : List.of("submodules"), history || isComplete);
        return;
      }
    }
  }

  private CheckoutGit init(String commit, Path directory, List<String> options, Map<String, String> variables)
      throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>(variables);
    all.put("GIT_DEFAULT_HASH", commit.length() == SHA1_HEX_DIGITS ? "sha1" : "sha256");
    CheckoutGit git = new CheckoutGit(repository, killGrace, directory, options, all);
    git.run("init", "--quiet");
    git.run("remote", "add", "--", "origin", repository.publicLocation());
    return git;
  }

  private static void fetchAlone(CheckoutGit git, String remote, String commit) throws IOException, InterruptedException {
    try {
      git.run("fetch", "--quiet", "--no-tags", "--depth=1", "--", remote, commit);
    } catch (IOException failure) {
      if (!NEEDS_FULL_FETCH.matcher(String.valueOf(failure.getMessage())).find()) {
        throw failure;
      }
      git.run("fetch", "--quiet", "--no-tags", "--", remote, "+refs/*:refs/fetched/*");
    }
  }

  private static void detach(CheckoutGit git, String commit) throws IOException, InterruptedException {
    git.run("checkout", "--quiet", "--detach", commit, "--");
    // Git also accepts the ID of an annotated tag.
    String head = git.resolve("HEAD");
    if (!head.equals(commit)) {
      throw new IOException("HEAD is " + head + ", which is not the job's commit");
    }
  }

  /** Git leaves pointer files in place, without an error, unless git-lfs is installed and configured as a filter. */
  private static List<String> lfsPointers(CheckoutGit git, Path directory) throws IOException, InterruptedException {
    return lfsPointers(git.list("ls-files", "-z", "--", ":(attr:filter=lfs)"), directory);
  }

  private static List<String> lfsPointers(List<String> names, Path directory) throws IOException {
    List<String> pointers = new ArrayList<>();
    for (String name : names) {
      File file = new File(directory.toFile(), name);
      if (file.isFile() && file.length() <= MAX_LFS_POINTER_BYTES) {
        try (InputStream content = new FileInputStream(file)) {
          if (Arrays.equals(content.readNBytes(LFS_POINTER.length), LFS_POINTER)) {
            pointers.add(name);
          }
        }
      }
    }
    return pointers;
  }

  private static Optional<String> describe(List<String> names) {
    return names.stream().findFirst().map(first -> first + (names.size() > 1 ? " and " + (names.size() - 1) + " more" : ""));
  }
}

package dev.agwp.cli.land;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.git.SeriesTrailer;
import dev.agwp.checks.git.Trailers;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.LocaleCharset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the commit that a change would make of the target's tip. It uses only git's object store, and neither a work tree nor an index. */
public final class Candidates {
  /** How a change joins the target. */
  public enum Strategy { MERGE, REBASE, SQUASH }

  static final String SHALLOW_HINT = "In a shallow clone, run git fetch --unshallow first.";

  /** A commit of the change, and the tree that it gives on top of the target. */
  private record Pick(GitCommit original, String tree) {}

  private final GitCommit change;
  private final Strategy strategy;
  private final Optional<String> message;
  private final boolean sign;

  /** Creates a builder. The message, if any, is that of the merge or squash commit. */
  public Candidates(GitCommit change, Strategy strategy, Optional<String> message) {
    this(change, strategy, message, Git.run("config", "--bool", "commit.gpgSign").text().equals("true"));
  }

  private Candidates(GitCommit change, Strategy strategy, Optional<String> message, boolean sign) {
    this.change = change;
    this.strategy = strategy;
    this.message = message;
    this.sign = sign;
  }

  /** Fails as {@link #onto} would. It signs nothing, because a signature can need the touch of a hardware key. */
  public void check(GitCommit target) throws ConflictException {
    new Candidates(change, strategy, message, false).onto(target);
  }

  /**
   * Returns a descendant of the target, or nothing if the target already has the change.
   *
   * @throws InvalidInputException if git fails, or if the target has reverted the change and it cannot land again
   */
  public Optional<GitCommit> onto(GitCommit target) throws ConflictException {
    if (target.contains(change)) {
      Reverts.requireNone(target, change);
      return Optional.empty();
    }
    List<GitCommit> commits = commits("--no-merges", target.id() + ".." + change.id());
    // A single commit on top of the target keeps its ID, and with it the results that it already has.
    if (revision(change.id() + "^@").equals(target.id()) && message.isEmpty() && SeriesTrailer.base(format(change, "%B")).isEmpty()
        && !needsSignature()) {
      return Optional.of(change);
    }
    return switch (strategy) {
      case MERGE -> Optional.of(commit(merge(target, change), List.of(target, change),
          SeriesTrailer.remove(message.orElse("Merge: " + format(commits.isEmpty() ? change : commits.get(0), "%s"))), Map.of(), sign));
      case SQUASH -> squash(target, commits.isEmpty() ? List.of(change) : commits);
      case REBASE -> rebase(target);
    };
  }

  /** A merge would keep the unsigned commit too. */
  private boolean needsSignature() {
    return sign && strategy != Strategy.MERGE && Git.run("cat-file", "commit", change.id()).orThrow("read a commit").lines()
        .takeWhile(header -> !header.isEmpty()).noneMatch(header -> header.startsWith("gpgsig"));
  }

  private Optional<GitCommit> squash(GitCommit target, List<GitCommit> commits) throws ConflictException {
    String tree = merge(target, change);
    String text = message.orElseGet(() -> commits.stream().map(commit -> format(commit, "%B")).collect(Collectors.joining("\n\n")));
    return tree.equals(tree(target)) ? Optional.empty()
        : Optional.of(commit(tree, List.of(target), withCoAuthors(SeriesTrailer.remove(text), commits), author(commits.get(0)), sign));
  }

  /** The first commit's author is the author of the squash. Git hosts credit the others only in the message's last paragraph. */
  private static String withCoAuthors(String text, List<GitCommit> commits) {
    List<String> authors =
        commits.stream().flatMap(commit -> format(commit, "%an <%ae>%n%(trailers:key=Co-authored-by,valueonly,unfold)").lines()).toList();
    String credited = text;
    for (String author : authors) {
      credited = author.equalsIgnoreCase(authors.get(0)) ? credited : Trailers.add(credited, "Co-authored-by: " + author);
    }
    return credited;
  }

  private Optional<GitCommit> rebase(GitCommit target) throws ConflictException {
    if (!commits("--merges", target.id() + ".." + change.id()).isEmpty()) {
      throw new InvalidInputException("--rebase would lose what the change's merge commits have resolved. Land it with --squash or as a merge.");
    }
    List<GitCommit> all = commits(target.id() + ".." + change.id());
    List<GitCommit> unapplied = commits("--cherry-pick", "--right-only", target.id() + "..." + change.id());
    List<Pick> picks = pick(target, unapplied.size() < all.size() && wasReverted(target, unapplied) ? all : unapplied);
    if (picks.isEmpty()) {
      Reverts.requireNone(target, change);
      return Optional.empty();
    }
    GitCommit tip = target;
    for (int i = 0; i < picks.size(); i++) {
      Pick pick = picks.get(i);
      String text = SeriesTrailer.remove(format(pick.original(), "%B"));
      tip = commit(pick.tree(), List.of(tip), i > 0 && i == picks.size() - 1 ? SeriesTrailer.add(text, target) : text, author(pick.original()), sign);
    }
    return Optional.of(tip);
  }

  /** Git counts a patch as applied even if the target has reverted it. A clean merge then brings more than the unapplied commits do. */
  private boolean wasReverted(GitCommit target, List<GitCommit> unapplied) {
    String merged;
    try {
      merged = merge(target, change);
    } catch (ConflictException editedSince) {
      return false;
    }
    try {
      return !merged.equals(pick(target, unapplied).stream().map(Pick::tree).reduce(tree(target), (earlier, later) -> later));
    } catch (ConflictException needsTheOthers) {
      return true;
    }
  }

  /** Applies the commits in turn, and leaves out those that change nothing. */
  private static List<Pick> pick(GitCommit target, List<GitCommit> commits) throws ConflictException {
    List<Pick> picks = new ArrayList<>();
    String previous = tree(target);
    for (GitCommit original : commits) {
      GitCommit parent = Git.run("rev-parse", "--verify", "--quiet", original.id() + "^").value().map(GitCommit::new)
          .orElseThrow(() -> new InvalidInputException("Cannot rebase: " + original.abbreviated() + " has no parent. " + SHALLOW_HINT));
      String tree = merge(graft(previous, parent), original);
      if (!tree.equals(previous)) {
        picks.add(new Pick(original, tree));
      }
      previous = tree;
    }
    return picks;
  }

  private static String merge(GitCommit ours, GitCommit theirs) throws ConflictException {
    MergedTree merged = MergedTree.of(ours, theirs);
    if (!merged.clean()) {
      throw new ConflictException(merged.conflicts());
    }
    return merged.tree();
  }

  /** Returns a child of {@code base} with the tree. Merging a descendant of {@code base} into it is a cherry-pick. */
  static GitCommit graft(String tree, GitCommit base) {
    return commit(tree, List.of(base), "Base of a cherry-pick", Map.of(), false);
  }

  private static GitCommit commit(String tree, List<GitCommit> parents, String text, Map<String, String> author, boolean sign) {
    List<String> arguments = new ArrayList<>(List.of("-c", "i18n.commitEncoding=UTF-8", "commit-tree", tree));
    parents.forEach(parent -> arguments.addAll(List.of("-p", parent.id())));
    if (sign) {
      arguments.add("-S");
    }
    Map<String, String> variables = new HashMap<>(Git.fallbackIdentity());
    variables.putAll(author);
    return new GitCommit(Git.run(variables, (text + "\n").getBytes(UTF_8), arguments.toArray(String[]::new)).orThrow("create a commit"));
  }

  private static Map<String, String> author(GitCommit commit) {
    String name = format(commit, "%an");
    if (LocaleCharset.wouldDamage(name)) {
      throw new InvalidInputException(
          "The author of " + commit.abbreviated() + " has a name that this locale cannot pass to git; set LC_ALL=C.UTF-8.");
    }
    return Map.of("GIT_AUTHOR_NAME", name, "GIT_AUTHOR_EMAIL", format(commit, "%ae"), "GIT_AUTHOR_DATE", format(commit, "%aI"));
  }

  private static List<GitCommit> commits(String... selection) {
    String[] arguments = Stream.concat(Stream.of("rev-list", "--reverse", "--topo-order"), Stream.of(selection)).toArray(String[]::new);
    return Git.run(arguments).orThrow("list the commits").lines().map(GitCommit::new).toList();
  }

  private static String format(GitCommit commit, String format) {
    return Git.run("log", "-1", "--no-show-signature", "--encoding=UTF-8", "--format=" + format, commit.id(), "--").orThrow("read a commit");
  }

  private static String tree(GitCommit commit) {
    return revision(commit.id() + "^{tree}");
  }

  private static String revision(String name) {
    return Git.run("rev-parse", name).orThrow("read a commit");
  }
}

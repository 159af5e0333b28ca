package dev.agwp.checks.file;

import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rule for gating, verifying and landing: a commit must pass its base's checks, and its own new or changed ones.
 *
 * @param gates one or two, in the order in which they run. The commit's versions of checks are a separate gate, because the names collide.
 * @param notRun why each check that would receive a new secret does not run. These checks do not decide, or no secret could be added.
 * @param landed whether the commit is on the base branch
 * @param historical whether the base branch has advanced beyond the commit, whose file can then not be fixed
 */
public record RequiredChecks(List<Gate> gates, Map<Check, String> notRun, boolean landed, boolean historical) {
  /**
   * Checks that run together.
   *
   * @param checks those of the source that run, in dependency order
   * @param followsBase whether these are the commit's versions, which run after the base's
   * @param selection present for a partial run
   */
  public record Gate(ChecksSource source, List<Check> checks, boolean followsBase, Optional<Selection> selection) {
    private Gate(ChecksSource source) {
      this(source, source.file().checks(), false, Optional.empty());
    }

    /** Returns a name for a check that is unique among both gates. No check's name has a plus sign. */
    public String qualify(String check) {
      return followsBase ? check + "+own" : check;
    }

    /** Names the checks for a person. */
    public String description() {
      return (followsBase ? "the new or changed ones in " : "") + source.description();
    }
  }

  /** Requires exactly the checks of one file. */
  public static RequiredChecks of(ChecksSource source) {
    return new RequiredChecks(List.of(new Gate(source)), Map.of(), false, false);
  }

  /**
   * Interprets the arguments of a command.
   *
   * @param file with a base, a path in both revisions; without one, the only checks that count
   * @throws InvalidInputException if the base or the checks are missing or invalid
   */
  public static RequiredChecks read(Optional<String> file, Optional<String> base, GitCommit commit) {
    if (file.isPresent() && base.isEmpty()) {
      return of(ChecksSource.read(file, commit));
    }
    if (!Git.run("cat-file", "-e", commit.id()).succeeded()) {
      throw new InvalidInputException("Commit " + commit.abbreviated() + " is not in this repository. Fetch it, or specify a checks file.");
    }
    return of(Base.find(base), file.orElse(ChecksSource.DEFAULT_PATH), commit);
  }

  /**
   * Applies the rule to the checks file at a path of both revisions.
   *
   * @throws InvalidInputException if a file is invalid, or neither revision has one
   */
  public static RequiredChecks of(Base base, String path, GitCommit commit) {
    Optional<ChecksSource> own = ChecksSource.ofCommit(commit, path);
    boolean landed = base.tip().contains(commit);
    Optional<Gate> ofBase = landed ? Optional.empty() : ChecksSource.ofBase(base, path).map(Gate::new);
    if (ofBase.isEmpty()) {
      Gate gate = new Gate(own.orElseThrow(() -> ChecksSource.missing(commit, path)));
      return new RequiredChecks(List.of(gate), Map.of(), landed, landed && !base.tip().id().equals(commit.id()));
    }
    List<Gate> gates = new ArrayList<>(List.of(ofBase.get()));
    ChangedChecks changed = ChangedChecks.between(ofBase.get().checks(), own.map(source -> source.file().checks()).orElse(List.of()));
    // A gate without checks does not run, but its file must still be valid.
    own.ifPresent(source -> gates.add(new Gate(source, changed.checks(), true, Optional.empty())));
    return new RequiredChecks(gates, changed.notRun(), false, false);
  }

  /**
   * Returns a partial run of the named checks and their dependencies, from the commit's own file if it has one. The base still limits secrets.
   *
   * @throws InvalidInputException if a name is unknown, or if one of the checks must not run
   */
  public RequiredChecks only(List<String> names) {
    ChecksSource whole = gates.get(gates.size() - 1).source();
    ChecksFile part = whole.file().select(names, whole.description());
    Set<String> selected = part.checks().stream().map(Check::name).collect(Collectors.toSet());
    notRun.forEach((check, reason) -> {
      if (selected.contains(check.name())) {
        throw new InvalidInputException(whole.file().location(check, "secrets") + ": check " + check.name() + " cannot run before the commit has "
            + "landed, because " + reason + ". To try it on this machine, add --local.");
      }
    });
    Selection selection = new Selection(names, whole.file().checks().stream().filter(check -> !selected.contains(check.name())).toList());
    ChecksSource source = new ChecksSource(part, whole.description(), whole.isOwn(), whole.notes());
    return new RequiredChecks(List.of(new Gate(source, part.checks(), false, Optional.of(selection))), Map.of(), landed, historical);
  }

  /** Returns the gates that have checks. */
  public List<Gate> toRun() {
    return gates.stream().filter(gate -> !gate.checks().isEmpty()).toList();
  }

  /** Throws {@link InvalidInputException} if the commit's own file, including its unchanged checks, cannot decide about the commit. */
  public void validateOwn(GitCommit commit) {
    if (!historical) {
      gates.stream().map(Gate::source).filter(ChecksSource::isOwn).forEach(source -> OwnChecks.validate(source.file(), commit));
    }
  }

  /** Returns a sentence for each check that does not run. */
  public List<String> notRunLines() {
    return notRun.entrySet().stream()
        .map(check -> "Not run: " + check.getKey().name() + " of the commit, because " + check.getValue() + ".").toList();
  }
}

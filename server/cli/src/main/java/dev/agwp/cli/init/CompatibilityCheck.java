package dev.agwp.cli.init;

import static java.util.stream.Collectors.joining;

import dev.agwp.spec.text.ShellWords;
import java.util.List;
import java.util.Optional;

/** The check that runs contract-diff on OpenAPI documents. A job has a commit but no base, so the script finds the base in the history. */
final class CompatibilityCheck {
  private static final List<String> SETTINGS = List.of("contract-diff.yaml", "contract-diff.yml");
  /** The parent is read from the commit object, because git treats the oldest commit of a shallow clone as a first commit. */
  private static final String SCRIPT = """
      command -v contract-diff > /dev/null || { echo "contract-diff is not on the PATH of this check. Add AGWP's bin directory."; exit 127; }
      # Compare with the merge base, or with the parent if the commit is already on this branch.
      branch=%s
      parent=$(git cat-file commit HEAD | sed -n '2s/^parent //p')
      [ -n "$parent" ] || { echo "This is the first commit, so there is nothing to compare."; exit 0; }
      base=$(git merge-base "refs/remotes/origin/$branch" HEAD) || { echo "This check needs the branch $branch and its full history."; exit 2; }
      [ "$base" != "$(git rev-parse HEAD)" ] || base=$parent
      contract-diff --base "$base"%s --documents %s
      """;

  private CompatibilityCheck() {}

  /** Returns the check, if the project has OpenAPI documents. */
  static Optional<SuggestedCheck> of(Project project) {
    List<String> documents = OpenApiDocuments.of(project);
    if (documents.isEmpty()) {
      return Optional.empty();
    }
    // The option would override the project's own setting.
    String breaks = project.mentions(SETTINGS, "(?m)^breaks *:") ? "" : " --breaks old-clients,wire-only";
    String paths = documents.stream().map(ShellCommands::path).collect(joining(" \\\n  "));
    String script = SCRIPT.formatted(ShellWords.quote(project.defaultBranch()), breaks, paths);
    return Optional.of(SuggestedCheck.of("api-compatibility", script.lines().toList()).withHistory(true));
  }
}

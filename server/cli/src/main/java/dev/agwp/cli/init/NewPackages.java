package dev.agwp.cli.init;

import static java.util.stream.Collectors.joining;

import dev.agwp.spec.text.ShellWords;
import java.util.List;
import java.util.stream.Stream;

/** The check for the packages of a workspace that have none of their own, such as those added later. It sees every package. */
final class NewPackages {
  private static final String SELECTION = """
      # Check the packages that have no check of their own. When you give one a check, add it to the case.
      cd -P .
      %s
      new=()
      while read -r package; do
        case ${package#"$PWD"/} in %s) continue ;; esac
        %snew+=("$package")
      done <<< "$packages"
      [ ${#new[@]} -gt 0 ] || exit 0
      """;

  private NewPackages() {}

  /**
   * Returns the check.
   *
   * @param listing commands that set {@code packages} to the commit's package directories, one per line, without installing anything
   * @param known the directories to skip
   * @param condition a command that succeeds if {@code $package} has something to check, or empty
   * @param commands commands that check the directories in the array {@code new}
   */
  static SuggestedCheck check(String listing, Stream<String> known, String condition, List<String> commands) {
    String patterns = known.map(directory -> directory.equals(Workspace.ROOT) ? ".|\"$PWD\"" : pattern(directory)).collect(joining("|"));
    String selection = SELECTION.formatted(listing.strip(), patterns, condition.isEmpty() ? "" : condition + " || continue\n  ");
    return SuggestedCheck.of("new-packages", Stream.concat(Stream.of(selection), commands.stream()).flatMap(String::lines).toList());
  }

  private static String pattern(String directory) {
    return directory.equals("esac") ? "'esac'" : ShellWords.quote(directory);
  }
}

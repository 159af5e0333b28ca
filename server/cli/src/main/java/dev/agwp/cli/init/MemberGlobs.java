package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Expands the globs with which a workspace lists its members. */
final class MemberGlobs {
  private MemberGlobs() {}

  /** Returns the directories that have the manifest and match a glob, but none that starts with {@code !}. */
  static List<String> expand(Project project, String manifest, List<String> globs) {
    Predicate<String> included = any(globs.stream().filter(glob -> !glob.startsWith("!")).toList(), manifest);
    Predicate<String> excluded = any(globs.stream().filter(glob -> glob.startsWith("!")).map(glob -> glob.substring(1)).toList(), manifest);
    return project.find("(?!(.*/)?node_modules/).*/" + Pattern.quote(manifest)).stream().filter(included.and(excluded.negate())).map(Project::parent)
        .toList();
  }

  /** Returns the strings of a list in a manifest. */
  static List<String> strings(JsonNode list, String key, String manifest) {
    if (!list.isMissingNode() && !list.isNull() && !(list.isArray() && list.valueStream().allMatch(JsonNode::isTextual))) {
      throw new InvalidInputException("Cannot read " + manifest + ": " + key + " must be a list of paths.");
    }
    return list.valueStream().map(JsonNode::asText).toList();
  }

  private static Predicate<String> any(List<String> globs, String manifest) {
    return globs.stream().map(glob -> matcher(glob, manifest)).reduce(path -> false, Predicate::or);
  }

  private static Predicate<String> matcher(String glob, String manifest) {
    String pattern = Project.resolve(Workspace.ROOT, glob).map(directory -> Project.join(directory, manifest)).orElse("");
    try {
      // Java's ** needs the slashes around it, and its groups cannot nest.
      PathMatcher matcher = FileSystems.getDefault().getPathMatcher("glob:" + pattern.replaceAll("\\*\\*/(?![^{]*})", "{**/,}"));
      boolean hidden = ("/" + pattern).contains("/.");
      return path -> (hidden || !("/" + path).contains("/.")) && matcher.matches(Path.of(path));
    } catch (PatternSyntaxException invalid) {
      throw new InvalidInputException("The workspace has an invalid pattern, " + DisplayText.printable(glob) + ": " + invalid.getDescription());
    }
  }
}

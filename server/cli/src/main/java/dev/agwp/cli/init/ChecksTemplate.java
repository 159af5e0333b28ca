package dev.agwp.cli.init;

import static java.util.stream.Collectors.joining;

import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The first checks file of a project.
 *
 * @param types the names of the project types that have checks
 * @param typesWithoutChecks the names of those that were recognized, but have nothing to run
 * @param excludeMarkdown whether the checks can do without the Markdown files in the root
 */
record ChecksTemplate(List<SuggestedCheck> checks, List<String> types, List<String> typesWithoutChecks, boolean excludeMarkdown) {
  private static final List<ProjectType> TYPES =
      List.of(new MavenProject(), new GradleProject(), new NodeProject(), new PythonProject(), new GoProject(), new CargoProject());
  /** Beside another build tool, a Makefile usually runs the same tests, and its other targets need tools that a worker may lack. */
  private static final ProjectType FALLBACK = new MakeProject();

  /** @throws InvalidInputException if there is nothing to check, or a build file is invalid */
  static ChecksTemplate of(Project project) {
    Map<String, List<SuggestedCheck>> byType = new LinkedHashMap<>();
    TYPES.stream().filter(type -> type.matches(project)).forEach(type -> byType.put(type.name(), type.checks(project)));
    if (byType.values().stream().allMatch(List::isEmpty) && FALLBACK.matches(project)) {
      byType.put(FALLBACK.name(), FALLBACK.checks(project));
    }
    List<String> empty = byType.keySet().stream().filter(type -> List.of().equals(byType.get(type))).toList();
    empty.forEach(byType::remove);
    Optional<SuggestedCheck> compatibility = CompatibilityCheck.of(project);
    if (byType.isEmpty() && compatibility.isEmpty()) {
      throw new InvalidInputException(problem(empty) + " Write checks.yaml yourself, for example: checks: {test: {run: ./run-tests}}");
    }
    List<String> parts = project.checkoutParts();
    List<SuggestedCheck> checks = new ArrayList<>();
    byType.forEach((type, suggested) -> suggested
        .forEach(check -> checks.add(check.withCheckout(parts).withPrefix(byType.size() > 1 ? type.toLowerCase(Locale.ROOT) + "-" : ""))));
    List<String> types = new ArrayList<>(byType.keySet());
    compatibility.ifPresent(check -> {
      checks.add(check.withCheckout(parts));
      types.add("OpenAPI");
    });
    return new ChecksTemplate(checks, types, empty, !MarkdownUse.isLikely(project));
  }

  private static String problem(List<String> recognized) {
    return recognized.isEmpty()
        ? "Found no " + TYPES.stream().map(ProjectType::name).collect(joining(", ")) + " or " + FALLBACK.name()
            + " project in the root of the repository."
        : nothingToRun(recognized);
  }

  static String nothingToRun(List<String> types) {
    return "Found files of " + String.join(" and ", types) + ", but no test, lint or build step that can fail.";
  }

  String toYaml() {
    return checks.stream().map(check -> check.toYaml(excludeMarkdown)).collect(joining("", "checks:\n", ""));
  }
}

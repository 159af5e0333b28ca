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
 * @param notes what the user should know about the checks
 */
record ChecksTemplate(String queue, List<SuggestedCheck> checks, List<String> types, List<String> typesWithoutChecks, boolean excludeMarkdown,
    List<String> notes) {
  private static final List<ProjectType> TYPES =
      List.of(new MavenProject(), new GradleProject(), new NodeProject(), new PythonProject(), new GoProject(), new CargoProject());
  /** Beside another build tool, a Makefile usually runs the same tests, and its other targets need tools that a worker may lack. */
  private static final ProjectType FALLBACK = new MakeProject();
  private static final int MAX_NAME_LENGTH = 100;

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
      throw new InvalidInputException(problem(empty) + project.notes().stream().map(note -> " " + note).collect(joining())
          + " Write checks.yaml yourself, for example: checks: {test: {run: ./run-tests}}");
    }
    List<String> parts = project.checkoutParts();
    List<SuggestedCheck> checks = new ArrayList<>();
    byType.forEach((type, suggested) -> suggested.forEach(
        check -> checks.add(check.withCheckout(parts).named((byType.size() > 1 ? type.toLowerCase(Locale.ROOT) + "-" : "") + check.name()))));
    List<String> types = new ArrayList<>(byType.keySet());
    compatibility.ifPresent(check -> {
      checks.add(check.withCheckout(parts));
      types.add("OpenAPI");
    });
    return new ChecksTemplate(project.queue(), withValidNames(checks), types, empty, !MarkdownUse.isLikely(project), project.notes());
  }

  /** The checks of a workspace are named after directories, which can contain any character, or be called {@code test}. */
  private static List<SuggestedCheck> withValidNames(List<SuggestedCheck> checks) {
    Map<String, SuggestedCheck> byName = new LinkedHashMap<>();
    for (SuggestedCheck check : checks) {
      String valid = check.name().replaceAll("[^\\w.]+", "-").replaceAll("^[-.]+|-$", "");
      String base = valid.isEmpty() ? "package" : valid.substring(0, Math.min(valid.length(), MAX_NAME_LENGTH));
      String name = base;
      for (int number = 2; byName.containsKey(name); number++) {
        name = base + "-" + number;
      }
      byName.put(name, check.named(name));
    }
    return List.copyOf(byName.values());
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
    return "defaults: {queue: " + SuggestedCheck.yamlName(queue) + "}\n"
        + checks.stream().map(check -> check.toYaml(excludeMarkdown)).collect(joining("", "checks:\n", ""));
  }
}

package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Trees;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the root files of the APIs that a project defines. A root file has an OpenAPI or Swagger version, and paths or webhooks. */
final class OpenApiDocuments {
  /** Larger files are data, and could exhaust the heap. */
  private static final long MAX_BYTES = 64 << 20;
  private static final String OTHER_DIRECTORIES = "_*(tests?|test[-_]?(data|fixtures|resources)|[a-z]+[-_]tests?|src/(it|[a-z]+(?-i:Test))|e2e"
      + "|fixtures?|mocks?|snapshots|examples?|samples?|vendor(ed)?|(third|3rd)[-_]?party|external|node_modules)_*";
  private static final String CANDIDATE = "(?i)(?!(.*/)?" + OTHER_DIRECTORIES + "/).*\\.(ya?ml|json)";
  private static final Pattern JSON_START = Pattern.compile("\\s*\\{");
  private static final Pattern YAML_VERSION = Pattern.compile("(?m)^[\"']?(openapi[\"']? *: +[\"']?3\\.[012]|swagger[\"']? *: +[\"']?2\\.0)\\b");
  /** A file of shared components often has an empty {@code paths}, to be valid on its own. */
  private static final Pattern YAML_OPERATIONS = Pattern.compile("(?m)^[\"']?(paths|webhooks)[\"']? *:(?!\\s*\\{\\s*})");

  private OpenApiDocuments() {}

  /** Returns the tracked documents, except test fixtures, examples and vendored files. */
  static List<String> of(Project project) {
    return project.findTracked(CANDIDATE, MAX_BYTES).stream().filter(path -> isRoot(project.text(path))).toList();
  }

  private static boolean isRoot(String text) {
    if (!text.contains("openapi") && !text.contains("swagger")) {
      return false;
    }
    if (!JSON_START.matcher(text).lookingAt()) {
      return YAML_VERSION.matcher(text).find() && YAML_OPERATIONS.matcher(text).find();
    }
    try {
      JsonNode root = Trees.json(text);
      return (root.path("openapi").asText().matches("3\\.[012](\\..*)?") || root.path("swagger").asText().equals("2.0"))
          && !(root.path("paths").isEmpty() && root.path("webhooks").isEmpty());
    } catch (IOException notJson) {
      return false;
    }
  }
}

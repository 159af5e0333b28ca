package dev.agwp.cli.init;

import java.util.List;

/** Detects builds that may read the Markdown files in the root. Without those files, a package would not build, and a linter would pass. */
final class MarkdownUse {
  private static final String TOOLS = "(?i)markdown|prettier|mdformat|dprint|codespell|cspell|pre-commit|\\b(typos|vale)\\b|\\*\\.md\\b";

  private MarkdownUse() {}

  static boolean isLikely(Project project) {
    List<String> pages = project.find("[^/]*\\.md");
    List<String> buildFiles = project.find("(GNUm|[Mm])akefile|package\\.json|pom\\.xml|build\\.gradle(\\.kts)?|[^/]*\\.(toml|ini|cfg)|.*\\.(sh|mk)");
    return project.mentions(buildFiles, TOOLS) || !project.find("\\.(markdownlint|prettier|mdformat|remark)[^/]*").isEmpty()
        || (!pages.isEmpty() && project.codeContains(pages));
  }
}

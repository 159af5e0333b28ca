package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Recognizes applications, such as a Django site, in which an installer finds no single package to install. */
final class PythonLayout {
  /** The top-level names that setuptools' automatic discovery ignores. */
  private static final String OTHER_DIRECTORIES = "ci|bin|debian|docs?|documentation|manpages|news|newsfragments|changelog|tests?|unit_tests?"
      + "|examples?|scripts|tools|utils?|python|build|dist|venv|env|requirements|tasks|fabfile|site_scons|benchmarks?|exercises?|htmlcov";
  private static final String OTHER_MODULES = "setup|conftest|tests?|examples?|build|toxfile|noxfile|pavement|dodo|tasks|fabfile|conanfile|manage"
      + "|benchmarks?|exercises?";

  private PythonLayout() {}

  /** Returns whether setuptools would refuse to choose among several top-level packages or modules. */
  static boolean isAmbiguous(Project project, JsonNode pyproject) {
    if (!pyproject.at("/build-system/build-backend").asText("setuptools").startsWith("setuptools") || project.has("setup.py")
        || project.hasFileOrDirectory("src") || project.mentions(List.of("setup.cfg"), "(?m)^(packages|py_modules|package_dir) *=")
        || Stream.of("packages", "py-modules", "package-dir").anyMatch(pyproject.at("/tool/setuptools")::has)) {
      return false;
    }
    long packages = count(project, "(?!(" + OTHER_DIRECTORIES + ")/)[A-Za-z]\\w*/");
    return packages > 1 || (packages == 0 && count(project, "(?!(" + OTHER_MODULES + ")\\.)[A-Za-z]\\w*\\.py") > 1);
  }

  /** Returns whether Poetry would fail to find the package that is named like the project. */
  static boolean lacksPoetryPackage(Project project, JsonNode pyproject) {
    String name = pyproject.at("/project/name").asText(pyproject.at("/tool/poetry/name").asText());
    String module = name.toLowerCase(Locale.ROOT).replaceAll("[-.]", "_");
    return !name.isEmpty() && !pyproject.at("/tool/poetry").has("packages")
        && Stream.of(module, module + ".py", "src/" + module, "src/" + module + ".py").noneMatch(project::hasFileOrDirectory);
  }

  private static long count(Project project, String regex) {
    return project.entries(Workspace.ROOT).stream().filter(Project.matcher(regex)).count();
  }
}

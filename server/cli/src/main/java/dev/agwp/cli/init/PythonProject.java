package dev.agwp.cli.init;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.agwp.cli.init.PythonTestDependencies.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * A Python project, for uv, Poetry or pip. A local gate has no sandbox, so every script installs into {@code .venv} in the checkout, whichever
 * environment the user has activated or configured.
 */
final class PythonProject implements ProjectType {
  private static final String PYPROJECT = "pyproject.toml";
  private static final List<String> BUILD_FILES = List.of(PYPROJECT, "setup.py", "setup.cfg");
  private static final String TEST_FILES = "(.*/)?(test_[^/]*|[^/]*_test|conftest)\\.py";
  private static final String VERSION_FROM_GIT = "setuptools[-_]scm|use_scm_version|hatch-vcs|flit[-_]scm|versioneer|versioningit|dunamai"
      + "|dynamic-versioning|git-versioning|\\bpbr\\b|source\\s*=\\s*.scm.";
  private static final List<String> NEW_ENVIRONMENT = List.of("python3 -m venv .venv", "source .venv/bin/activate");
  /** It also runs tests for unittest, which before Python 3.12 succeeds if it finds none. */
  private static final String PYTEST = "python -m pytest";

  @Override
  public String name() {
    return "Python";
  }

  @Override
  public boolean matches(Project project) {
    return project.has(PYPROJECT, "setup.py", "requirements.txt");
  }

  @Override
  public List<SuggestedCheck> checks(Project project) {
    JsonNode pyproject = project.parse(PYPROJECT, new TomlMapper());
    boolean uv = project.has("uv.lock") || (pyproject.has("project") && pyproject.path("tool").has("uv") && !project.has("poetry.lock"));
    boolean poetry = !uv && (project.has("poetry.lock") || pyproject.path("tool").has("poetry"));
    PythonTestDependencies needs = new PythonTestDependencies(project, pyproject, !uv && !poetry);
    boolean django = project.has("manage.py") && !needs.hasPytest();
    if (!django && project.find(TEST_FILES).isEmpty() && !pyproject.path("tool").has("pytest") && !project.has("pytest.ini")) {
      return List.of();
    }
    String test = django ? "python manage.py test" : PYTEST;
    boolean addPytest = !django && !needs.hasPytest();
    List<String> script;
    if (uv) {
      script = List.of("export UV_PROJECT_ENVIRONMENT=.venv", uvRun(project, pyproject, needs) + (addPytest ? " --with pytest " : " ") + test);
    } else {
      script = new ArrayList<>(NEW_ENVIRONMENT);
      script.addAll(poetry ? poetryInstall(needs) : pipInstall(project, pyproject, needs));
      if (addPytest) {
        script.add("python -m pip install pytest");
      }
      script.add(test);
    }
    return List.of(SuggestedCheck.of("test", script).withNetwork(true).withHistory(project.mentions(BUILD_FILES, VERSION_FROM_GIT)));
  }

  private static String uvRun(Project project, JsonNode pyproject, PythonTestDependencies needs) {
    return "uv run" + (project.has("uv.lock") ? " --locked" : "") + (pyproject.at("/tool/uv").has("workspace") ? " --all-packages" : "")
        + options("--group", needs.names(Kind.GROUP)) + options("--extra", needs.names(Kind.EXTRA));
  }

  private static List<String> poetryInstall(PythonTestDependencies needs) {
    return List.of("poetry install" + options("--with", needs.names(Kind.GROUP)) + options("--extras", needs.names(Kind.EXTRA)));
  }

  private static List<String> pipInstall(Project project, JsonNode pyproject, PythonTestDependencies needs) {
    List<String> commands = new ArrayList<>();
    if (!needs.names(Kind.GROUP).isEmpty()) {
      commands.add("python -m pip install 'pip>=25.1'");
    }
    // A separate command, because pip rejects an editable project beside requirements that have hashes.
    String requirements = (project.has("requirements.txt") ? " -r requirements.txt" : "") + options("-r", needs.names(Kind.FILE));
    if (!requirements.isEmpty()) {
      commands.add("python -m pip install" + requirements);
    }
    String extras = String.join(",", needs.names(Kind.EXTRA));
    boolean installable = project.has("setup.py") || pyproject.has("project") || pyproject.has("build-system");
    String packages = (installable ? extras.isEmpty() ? " -e ." : " -e '.[" + extras + "]'" : "") + options("--group", needs.names(Kind.GROUP));
    if (!packages.isEmpty()) {
      commands.add("python -m pip install" + packages);
    }
    return commands;
  }

  private static String options(String option, List<String> values) {
    return values.stream().map(value -> " " + option + " " + value).collect(joining());
  }
}

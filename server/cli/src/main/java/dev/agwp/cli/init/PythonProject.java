package dev.agwp.cli.init;

import static dev.agwp.cli.init.ShellCommands.options;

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
  static final String PYPROJECT = "pyproject.toml";
  static final String UV_ENVIRONMENT = "export UV_PROJECT_ENVIRONMENT=.venv";
  private static final List<String> BUILD_FILES = List.of(PYPROJECT, "setup.py", "setup.cfg");
  private static final String TEST_FILES = "(.*/)?(test_[^/]*|[^/]*_test|conftest)\\.py";
  static final String VERSION_FROM_GIT = "setuptools[-_]scm|use_scm_version|hatch-vcs|flit[-_]scm|versioneer|versioningit|dunamai"
      + "|dynamic-versioning|git-versioning|\\bpbr\\b|source\\s*=\\s*.scm.";
  private static final List<String> NEW_ENVIRONMENT = List.of("python3 -m venv .venv", "source .venv/bin/activate");
  /** It also runs tests for unittest, which before Python 3.12 succeeds if it finds none. */
  static final String PYTEST = "python -m pytest";
  private static final List<String> ONLY_DEPENDENCIES = List.of("# This application is not a package, so install only its dependencies.",
      "[ -e setup.py ] || echo 'import setuptools; setuptools.setup(packages=[])' > setup.py");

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
    boolean uv = project.has("uv.lock") || pyproject.at("/tool/uv").has("workspace")
        || (pyproject.has("project") && pyproject.path("tool").has("uv") && !project.has("poetry.lock"));
    List<SuggestedCheck> perPackage = new UvWorkspace(project, pyproject).checks();
    if (!perPackage.isEmpty()) {
      return perPackage;
    }
    boolean poetry = !uv && (project.has("poetry.lock") || pyproject.path("tool").has("poetry"));
    PythonTestDependencies needs = new PythonTestDependencies(project, pyproject, !uv && !poetry);
    boolean django = project.has("manage.py") && !needs.hasPytest();
    if (!django && project.find(TEST_FILES).isEmpty() && !pyproject.path("tool").has("pytest") && !project.has("pytest.ini")) {
      return List.of();
    }
    List<String> test = new ArrayList<>(List.of(django ? "python manage.py test" : PYTEST));
    if (project.has("manage.py") && needsStaticManifest(project)) {
      test.add(0, "python manage.py collectstatic --noinput");
    }
    boolean addPytest = !django && !needs.hasPytest();
    List<String> script = new ArrayList<>(uv ? List.of(UV_ENVIRONMENT) : NEW_ENVIRONMENT);
    if (uv) {
      test.forEach(command -> script.add(uvRun(project, pyproject, needs) + (addPytest ? " --with pytest " : " ") + command));
    } else {
      script.addAll(poetry ? poetryInstall(project, pyproject, needs) : pipInstall(project, pyproject, needs));
      if (addPytest) {
        script.add("python -m pip install pytest");
      }
      script.addAll(test);
    }
    return List.of(SuggestedCheck.of("test", script).withNetwork(true).withHistory(project.mentions(BUILD_FILES, VERSION_FROM_GIT)));
  }

  /** With a manifest storage, Django renders no template until the static files are collected. Their directory must be in the checkout. */
  private static boolean needsStaticManifest(Project project) {
    List<String> settings = project.find("[^/]+/settings\\.py");
    return project.mentions(settings, "(?m)^[^#\\n]*ManifestStaticFilesStorage") && project.mentions(settings, "(?m)^STATIC_ROOT *=.*BASE_DIR");
  }

  private static String uvRun(Project project, JsonNode pyproject, PythonTestDependencies needs) {
    return "uv run" + (project.has("uv.lock") ? " --locked" : "") + (pyproject.at("/tool/uv").has("workspace") ? " --all-packages" : "")
        + options("--group", needs.names(Kind.GROUP)) + options("--extra", needs.names(Kind.EXTRA));
  }

  private static List<String> poetryInstall(Project project, JsonNode pyproject, PythonTestDependencies needs) {
    return List.of("poetry install" + (PythonLayout.lacksPoetryPackage(project, pyproject) ? " --no-root" : "")
        + options("--with", needs.names(Kind.GROUP)) + options("--extras", needs.names(Kind.EXTRA)));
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
    if (installable && PythonLayout.isAmbiguous(project, pyproject)) {
      commands.addAll(ONLY_DEPENDENCIES);
    }
    if (!packages.isEmpty()) {
      commands.add("python -m pip install" + packages);
    }
    return commands;
  }
}

package dev.agwp.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks that {@code agwp init} writes, as the gate reads them. */
final class ChecksTemplateTest extends TemplateFixture {
  private static final String VENV = "python3 -m venv .venv\nsource .venv/bin/activate\n";

  private static final String OPENAPI = "openapi: 3.1.0\npaths:\n  /orders: {}\n";

  ChecksTemplateTest(@TempDir Path directory) throws IOException {
    super(directory);
  }

  @Test
  void maven_prefers_its_wrapper_and_skips_signing() throws IOException {
    write("pom.xml", "<project/>");
    assertThat(script("test")).isEqualTo("mvn --batch-mode verify");
    assertThat(check("test").network()).isTrue();

    write("pom.xml", "<artifactId>maven-gpg-plugin</artifactId>", "mvnw", "");
    git("add", "--chmod=+x", "mvnw");
    assertThat(script("test")).isEqualTo("./mvnw --batch-mode verify -Dgpg.skip");
  }

  @Test
  void gradle_runs_a_wrapper_that_is_not_executable_with_bash() throws IOException {
    write("settings.gradle.kts", "");
    assertThat(script("test")).isEqualTo("gradle --no-daemon check");

    write("gradlew", "");
    git("add", "--chmod=-x", "gradlew");
    assertThat(script("test")).isEqualTo("bash gradlew --no-daemon check");
  }

  @ParameterizedTest
  @CsvSource({"README, '', npm, install", "package-lock.json, '', npm, ci", "pnpm-lock.yaml, '', pnpm, install --frozen-lockfile",
      "yarn.lock, '', yarn, install --frozen-lockfile", "yarn.lock, '__metadata:', yarn, install --immutable"})
  void the_lock_file_selects_the_package_manager(String file, String content, String program, String install) throws IOException {
    write(file, content, "package.json", """
        {"scripts": {"lint": "eslint .", "build": "tsc", "test": "vitest", "start": "node ."}, "devDependencies": {"vitest": "3"}}""");

    assertThat(checks()).containsOnlyKeys("lint", "test");
    assertThat(script("test").lines()).containsExactly(program + " " + install, program + " run build", program + " run test");
    assertThat(check("lint").network()).isTrue();
  }

  @Test
  void an_ignored_lock_file_does_not_count() throws IOException {
    write("Cargo.toml", "[dependencies]\nitoa = '1'", "Cargo.lock", "source = \"registry\"");
    assertThat(script("test")).isEqualTo("cargo test --workspace --locked");

    write(".gitignore", "Cargo.lock");
    assertThat(script("test")).isEqualTo("cargo test --workspace");
    assertThat(check("test").network()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo \"Error: no test specified\" && exit 1", "echo 'todo; later'", "exit 0", "true", "", "jest || true", "jest; exit 0",
      "jest || echo failed"})
  void a_script_whose_status_is_constant_is_no_check(String script) throws IOException {
    write("package.json", "{\"scripts\": {\"test\": " + new TextNode(script) + "}}");

    assertThatThrownBy(this::checks).hasMessageStartingWith("Found files of JavaScript, but no test");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"echo start && jest", "rm -r out || true; jest", "echo input | node test.js", "jest || exit 1; echo done", "truecolor-test"})
  void a_script_that_can_fail_is_a_check(String script) throws IOException {
    write("package.json", "{\"scripts\": {\"test\": " + new TextNode(script) + "}}");

    assertThat(script("test")).isEqualTo("npm run test");
    assertThat(check("test").network()).isFalse();
  }

  @Test
  void go_has_network_only_for_modules_that_are_not_vendored() throws IOException {
    write("go.mod", "module shop\n");
    assertThat(check("test").network()).isFalse();
    write("go.mod", "module shop\nrequire example.com/cart v1.0.0\n");
    assertThat(check("test").network()).isTrue();
    write("vendor/modules.txt", "");
    assertThat(check("test").network()).isFalse();
    assertThat(script("lint")).isEqualTo("go vet ./...");

    write("go.work", "use .");
    assertThat(script("test")).isEqualTo("go test $(go list -m -f '{{.Path}}/...')");
  }

  @Test
  void pip_installs_test_groups_and_extras_into_the_checkout() throws IOException {
    write("tests/test_cart.py", "", "pyproject.toml", """
        [build-system]
        requires = ["setuptools", "setuptools-scm"]
        [project.optional-dependencies]
        testing = ["freezegun"]
        docs = ["sphinx"]
        [dependency-groups]
        test = ["pytest"]
        test-gpu = ["pytest", "torch"]
        dev = ["ruff"]
        """);

    assertThat(script("test"))
        .isEqualTo(VENV + "python -m pip install 'pip>=25.1'\npython -m pip install -e '.[testing]' --group test\npython -m pytest");
    assertThat(check("test").checkout()).containsExactly("history");
    assertThat(check("test").network()).isTrue();
  }

  @Test
  void pip_reads_requirements_files_and_adds_pytest_if_none_has_it() throws IOException {
    write("cart_test.py", "", "requirements.txt", "flask", "requirements-dev.txt", "responses", "requirements-docs.txt", "sphinx");
    assertThat(script("test"))
        .isEqualTo(VENV + "python -m pip install -r requirements.txt -r requirements-dev.txt\npython -m pip install pytest\npython -m pytest");

    write("setup.py", "setup(extras_require={'tests': ['mock']})");
    assertThat(script("test")).contains("python -m pip install -e '.[tests]'");
  }

  @Test
  void uv_and_poetry_ignore_the_users_environment() throws IOException {
    write("test_cart.py", "", "poetry.lock", "", "pyproject.toml", "[tool.poetry.group.qa.dependencies]\npytest = '8'");
    assertThat(script("test")).isEqualTo(VENV + "poetry install --with qa\npython -m pytest");

    write("uv.lock", "", "pyproject.toml", "[project.optional-dependencies]\ntest = ['mock']");
    assertThat(script("test")).isEqualTo("export UV_PROJECT_ENVIRONMENT=.venv\nuv run --locked --extra test --with pytest python -m pytest");
  }

  @Test
  void django_without_pytest_uses_its_own_runner() throws IOException {
    write("requirements.txt", "django", "manage.py", "");

    assertThat(script("test")).isEqualTo(VENV + "python -m pip install -r requirements.txt\npython manage.py test");
  }

  @Test
  void django_with_a_manifest_storage_collects_its_static_files_into_the_checkout() throws IOException {
    String storage = "STORAGES = {'staticfiles': {'BACKEND': 'django.contrib.staticfiles.storage.ManifestStaticFilesStorage'}}\n";
    write("requirements.txt", "django", "manage.py", "", "site/settings.py", storage + "STATIC_ROOT = BASE_DIR / 'public'");
    assertThat(script("test")).endsWith("python manage.py collectstatic --noinput\npython manage.py test");

    write("site/settings.py", storage + "STATIC_ROOT = '/srv/public'");
    assertThat(script("test")).doesNotContain("collectstatic");
  }

  @Test
  void an_application_that_is_not_a_package_installs_only_its_dependencies() throws IOException {
    write("pyproject.toml", "[project]\nname = 'site'\ndependencies = ['django']", "manage.py", "", "site/settings.py", "", "docs/conf.py", "");
    assertThat(script("test")).isEqualTo(VENV + "python -m pip install -e .\npython manage.py test");

    write("templates/base.html", "");
    assertThat(script("test")).contains("setuptools.setup(packages=[])' > setup.py\npython -m pip install -e .\n");

    write("pyproject.toml", "[project]\nname = 'site'\n[tool.setuptools]\npackages = ['site']");
    assertThat(script("test")).doesNotContain("setup.py");

    write("pyproject.toml", "[tool.poetry]\nname = 'web-shop'");
    assertThat(script("test")).contains("poetry install --no-root\n");
    write("src/web_shop/__init__.py", "");
    assertThat(script("test")).contains("poetry install\n");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      jest --watchAll | npm run test -- --watch=false --watchAll=false
      tsc && cross-env A=1 jest --watch --coverage | npm run test -- --watch=false --watchAll=false
      react-scripts test --watchAll | npm run test -- --watch=false --watchAll=false
      vitest watch | npm run test -- --run
      vitest -w | npm run test -- --run
      mocha -w test | npm run test -- --watch=false
      tsc --noEmit --watch | npm run test -- --watch false
      karma start | npm run test -- --single-run
      ng test | npm run test -- --watch=false
      node --test --watch test/ | node --test test/
      npm run unit | npm run unit -- --watch=false --watchAll=false
      jest --watchAll=false | npm run test
      jest -w 2 --watchman | npm run test
      vitest | npm run test
      vitest run watch | npm run test
      karma start --single-run | npm run test
      ng test --no-watch | npm run test
      """)
  void a_watch_mode_is_switched_off(String script, String command) throws IOException {
    write("package.json", "{\"scripts\": {\"unit\": \"jest --watch\", \"test\": " + new TextNode(script) + "}}");

    assertThat(script("test")).isEqualTo(command);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jest --watch && eslint .", "nodemon --exec 'mocha'", "tsc -b -w", "run-p unit:*", "concurrently 'tsc -w' 'jest --watch'",
      "cypress open", "ava --watch", "npm run test && npm run unit:all"})
  void a_watch_mode_that_stays_on_is_reported_unless_there_is_a_script_for_ci(String script) throws IOException {
    String scripts = "{\"scripts\": {\"unit:all\": \"jest --watch\", \"test\": " + new TextNode(script);
    write("package.json", scripts + "}}");
    assertThatThrownBy(this::checks).hasMessageContaining("Omitted the script test of package.json, because it runs in watch mode");

    write("package.json", scripts + ", \"test:ci\": \"jest\"}}");
    assertThat(script("test")).isEqualTo("npm run test:ci");
    assertThat(template().notes()).isEmpty();
  }

  @Test
  void the_queue_is_named_after_origin_or_else_the_main_work_tree() throws IOException {
    write("pom.xml", "");
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@agwp.example", "commit", "-q", "-m", "Start");
    git("worktree", "add", "-q", "../feature");
    assertThat(ChecksTemplate.of(new Project(root.resolveSibling("feature"))).queue()).isEqualTo("shop");

    git("remote", "add", "origin", "git@git.example:acme/1.10.git");
    assertThat(file().checks()).singleElement().satisfies(check -> assertThat(check.queue()).isEqualTo("1.10"));
  }

  @Test
  void make_has_checks_for_the_targets_that_do_something() throws IOException {
    write("Makefile", "lint:\n\tsh -n app.sh\n\nunit test: \\\n  app\ncheck:\n\t./check\n");
    assertThat(template().toYaml()).isEqualTo("""
        defaults: {queue: shop}
        checks:
          lint:
            inputs: ["**", "!*.md"]
            run: make lint
          test:
            inputs: ["**", "!*.md"]
            run: make test
        """);

    write("Makefile", ".PHONY: lint test\nlint: ## Later\n\t@echo none\n\t-splint *.c\ntest := a\ntests:\ncheck: ; ./check\n");
    assertThat(checks()).containsOnlyKeys("check");
  }

  @Test
  void a_target_that_is_named_like_a_directory_is_forced_unless_it_is_phony() throws IOException {
    write("Makefile", "test:\n\ttest/run\n", "test/run", "");
    assertThat(script("test")).isEqualTo("make --always-make test");

    write("Makefile", "test:\n\ttest/run\n.PHONY: clean test\n");
    assertThat(script("test")).isEqualTo("make test");
  }

  @Test
  void several_types_get_prefixes_and_make_is_only_a_fallback() throws IOException {
    write("Makefile", "test:\n\t./run\n", "pyproject.toml", "[tool.ruff]");
    assertThat(checks()).containsOnlyKeys("test");
    assertThat(template().typesWithoutChecks()).containsExactly("Python");

    write("go.mod", "module shop", "Cargo.toml", "[package]");
    assertThat(checks()).containsOnlyKeys("go-lint", "go-test", "cargo-test");
  }

  @Test
  void submodules_and_lfs_files_are_checked_out_if_they_exist() throws IOException {
    write("pom.xml", "", ".gitmodules", "", ".gitattributes", "*.bin filter=lfs");
    assertThat(check("test").checkout()).isEmpty();

    write("model.bin", "");
    git("update-index", "--add", "--cacheinfo", "160000," + "a".repeat(40) + ",library");
    assertThat(check("test").checkout()).containsExactly("submodules", "lfs");
  }

  @Test
  void root_markdown_files_are_excluded_unless_the_check_has_a_checkout() throws IOException {
    write("pom.xml", "", "README.md", "See CHANGES.md.", "CHANGES.md", "", "docs/guide.md", "See README.md.", "openapi.yaml", OPENAPI);
    git("add", ".");

    assertThat(check("test").files().inputs()).containsExactly("!*.md", "**");
    assertThat(check("api-compatibility").files().inputs()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      pyproject.toml | readme = "README.md"
      src/lib.rs | #![doc = include_str!("../README.md")]
      Makefile | lint: ; vale *.md
      package.json | {"scripts": {"lint": "prettier --check ."}}
      .markdownlint.json | {}
      Makefile | lint: ; codespell
      scripts/lint.sh | grep -L Copyright *.md
      """)
  void project_that_may_read_its_markdown_files_gets_no_inputs(String file, String content) throws IOException {
    write("pom.xml", "", "README.md", "");
    assertThat(check("test").files().inputs()).isNotEmpty();

    write(file, content);
    assertThat(checks().values()).allSatisfy(check -> assertThat(check.files().inputs()).isEmpty());
  }

  @Test
  void every_check_declines_a_nested_repository_that_has_no_url() throws IOException {
    write("pom.xml", "", "openapi.yaml", OPENAPI);
    git("add", ".");
    git("init", "-q", "nested");
    assertThat(check("test").checkout()).containsExactly("no-submodules");

    git("update-index", "--add", "--cacheinfo", "160000," + "a".repeat(40) + ",nested");
    assertThat(check("api-compatibility").checkout()).containsExactly("history", "no-submodules");
  }

  @Test
  void an_unknown_project_and_an_invalid_build_file_are_explained() throws IOException {
    assertThatThrownBy(this::checks).hasMessageStartingWith("Found no Maven, Gradle, JavaScript, Python, Go, Cargo or Make project");

    write("pyproject.toml", "[project]\nname = = 1\n");
    assertThatThrownBy(this::checks).hasMessageStartingWith("Cannot parse pyproject.toml, line 2: ");
  }

  @Test
  void only_tracked_root_documents_are_compared() throws IOException {
    write("spec/openapi.yaml", OPENAPI, "Bob's api.json", "{\n\t\"paths\": {\"/a\": {}}, \"swagger\": \"2.0\"}", "latest/hooks.yml",
        "webhooks:\n  paid: {}\nopenapi: '3.1.0'");
    write("spec/shared.yaml", "openapi: 3.0.3\npaths: {}\ncomponents: {}", "spec/paths.yaml", "paths:\n  /openapi: {}", "package.json",
        "{\"dependencies\": {\"swagger\": \"2.0\"}}", "comments.json", "{// openapi\n}");
    for (String directory : List.of("src/test/resources", "pkg/testdata", "vendor/a", "third_party", "a/__fixtures__", "src/integrationTest")) {
      write(directory + "/openapi.yaml", OPENAPI);
    }
    Files.createSymbolicLink(root.resolve("link.yaml"), Path.of("spec/openapi.yaml"));
    git("add", ".");
    write("untracked.yaml", OPENAPI);

    assertThat(checks()).containsOnlyKeys("api-compatibility");
    assertThat(script("api-compatibility")).endsWith(" --documents 'Bob'\\''s api.json' \\\n  latest/hooks.yml \\\n  spec/openapi.yaml");
  }

  @Test
  void the_compatibility_check_leaves_other_checks_and_configured_breaks_alone() throws IOException {
    write("openapi.yaml", OPENAPI, "Makefile", "test:\n\t./run\n");
    git("add", ".");
    assertThat(checks()).containsOnlyKeys("test", "api-compatibility");
    assertThat(script("api-compatibility")).contains("--breaks old-clients,wire-only");

    write("contract-diff.yaml", "breaks: [old-clients]");
    assertThat(script("api-compatibility")).doesNotContain("--breaks");
  }

  @Test
  void the_compatibility_check_prefers_the_default_branch_of_origin() throws IOException {
    write("openapi.yaml", OPENAPI);
    git("add", ".");
    git("checkout", "-q", "-b", "trunk");
    assertThat(script("api-compatibility")).contains("\nbranch=trunk\n");

    git("-c", "user.name=a", "-c", "user.email=a@agwp.example", "commit", "-q", "-m", "Add the API");
    git("branch", "master");
    assertThat(script("api-compatibility")).contains("\nbranch=master\n");

    git("symbolic-ref", "refs/remotes/origin/HEAD", "refs/remotes/origin/release/2");
    assertThat(script("api-compatibility")).contains("\nbranch=release/2\n");
  }
}

package dev.agwp.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.checks.run.GitTree;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks that {@code agwp init} writes for workspaces, and the files that each check sees. */
final class WorkspaceChecksTest extends TemplateFixture {
  private static final String TEST = "'scripts': {'test': 'node --test'}";
  private static final String BUILD_AND_TEST = "'scripts': {'build': 'tsc', 'test': 'node --test'}";

  private Map<String, RunSpec> written = Map.of();
  private GitTree tree = GitTree.parse(new byte[0]);

  WorkspaceChecksTest(@TempDir Path directory) throws IOException {
    super(directory);
  }

  @Test
  void a_package_sees_its_transitive_dependencies_and_everything_shared() throws IOException {
    node("", "'workspaces': ['./packages/*/', 'apps/**', '!**/fixtures/**']");
    node("packages/core", "'name': '@shop/core', " + BUILD_AND_TEST);
    node("packages/mocks", "'name': 'mocks', 'dependencies': {'@shop/core': '*'}, 'scripts': {'build': 'tsc'}");
    node("packages/types", "'name': 'types'");
    node("apps/web", "'name': 'web', 'devDependencies': {'alias': 'workspace:mocks@*'}, 'scripts': {'lint': 'eslint', 'test': 'jest --watch'}");
    node("apps/fixtures/broken", "'scripts': {");
    write("package-lock.json", "", "patches/a.patch", "", "packages/core/index.ts", "", "apps/web/src/a.ts", "", "packages/types/src/a.ts", "");
    init();

    assertThat(written).containsOnlyKeys("core", "mocks", "web");
    assertThat(script("web").lines()).containsExactly("npm ci", "npm run build --workspace='@shop/core'", "npm run build --workspace=mocks",
        "npm run lint --workspace=web", "npm run test --workspace=web -- --watch=false --watchAll=false");
    assertThat(seeing("packages/core/index.ts")).containsExactlyInAnyOrder("core", "mocks", "web");
    assertThat(seeing("apps/web/src/a.ts")).containsExactly("web");
    assertThat(seeing("packages/types/src/a.ts")).isEmpty();
    for (String shared : List.of("apps/web/package.json", "patches/a.patch", "package-lock.json")) {
      assertThat(seeing(shared)).hasSize(3);
    }
  }

  @ParameterizedTest
  @CsvSource({"pnpm-workspace.yaml, 'packages: [a]', pnpm install, pnpm --dir a", "yarn.lock, '', yarn install --frozen-lockfile, yarn --cwd a"})
  void pnpm_and_yarn_run_a_script_in_its_directory(String file, String content, String install, String program) throws IOException {
    node("", "'workspaces': {'packages': ['a']}");
    node("a", TEST);
    write(file, content);

    assertThat(script("a").lines()).containsExactly(install, program + " run test");
  }

  @Test
  void a_cycle_is_broken_at_a_development_dependency() throws IOException {
    node("", "'workspaces': ['*']");
    node("a", "'name': 'a', 'dependencies': {'b': '*'}, " + BUILD_AND_TEST);
    node("b", "'name': 'b', 'devDependencies': {'a': '*'}, " + BUILD_AND_TEST);

    assertThat(script("b").lines()).containsExactly("npm install", "npm run build --workspace=b", "npm run build --workspace=a",
        "npm run test --workspace=b");
  }

  @ParameterizedTest
  @CsvSource({"npm run test --workspaces, false", "pnpm -r test, false", "turbo run build test, false", "npm run build && lerna run test, false",
      "yarn workspaces foreach -A run test, false", "vitest, true", "eslint . && pnpm -r test, true", "turbo run test:unit, true"})
  void a_root_script_is_a_check_unless_it_only_fans_out(String script, boolean checked) throws IOException {
    node("", "'workspaces': ['a'], 'scripts': {'build': 'turbo build', 'test': '" + script + "'}");
    node("a", "'name': 'a', 'main': 'dist/a.js', " + BUILD_AND_TEST);

    assertThat(checks().keySet()).isEqualTo(checked ? Set.of("test", "a", "new-packages") : Set.of("a", "new-packages"));
    if (checked) {
      assertThat(script("test").lines()).containsExactly("npm install", "npm run build --workspace=a", "npm run test");
    }
  }

  @Test
  void a_package_that_only_the_root_builds_gets_that_build() throws IOException {
    node("", "'workspaces': ['*'], 'scripts': {'build': 'tsc -b'}");
    node("a", "'name': 'a', 'main': './dist/a.js', " + TEST);
    write("b/package.json", "{}", "b/src/b.ts", "");
    init();

    assertThat(script("a").lines()).containsExactly("npm install", "npm run build", "npm run test --workspace=a");
    assertThat(seeing("b/src/b.ts")).contains("a");
  }

  @Test
  void an_import_in_a_documentation_comment_is_no_dependency() throws IOException {
    node("", "'workspaces': ['*']");
    node("a", "'name': 'a', " + TEST);
    node("b", "'name': 'b', " + TEST);
    write("a/src/a.js", "/**\n * import { b } from 'b';\n */", "b/src/b.js", "import { a } from 'a';");
    init();

    assertThat(seeing("b/src/b.js")).contains("b").doesNotContain("a");
    assertThat(seeing("a/src/a.js")).contains("a", "b");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      a/src/a.js | import b from 'b/util'
      a/src/a.js | require("../../b/src/b")
      a/src/a.js | readFileSync('../b/src/b.js')
      a/tsconfig.json | {"references": [{"path": "../b"}]}
      eslint.config.js | import rules from './b/src/b.js'
      b/package.json | {"scripts": {"postinstall": "node src/b.js"}}
      b/package.json | {"dependencies": {"c": "file:vendor/c.tgz"}}
      package.json | {"workspaces": ["*"], "devDependencies": {"b": "*"}}
      package.json | {"workspaces": ["*"], "scripts": {"prepare": "npm run build -ws"}}
      """)
  void a_package_that_is_used_without_being_a_dependency_stays_visible(String file, String content) throws IOException {
    node("", "'workspaces': ['*'], 'scripts': {'prepare': 'husky'}");
    node("a", TEST);
    node("b", "'name': 'b'");
    write("b/src/b.js", "", "a/README.md", "See ../b/src/b.js");
    init();
    assertThat(seeing("b/src/b.js")).isEmpty();

    write(file, content);
    init();
    assertThat(seeing("b/src/b.js")).containsExactly("a");
  }

  @Test
  void a_nested_package_and_the_target_of_a_link_stay_visible() throws IOException {
    node("", "'workspaces': ['**']");
    for (String directory : List.of("a", "a/plugins/inner", "b")) {
      node(directory, TEST);
      write(directory + "/src/main.js", "", directory + "/config.js", "");
    }
    init();
    assertThat(seeing("a/src/main.js")).containsExactly("a");
    assertThat(seeing("a/config.js")).containsExactly("a", "inner");
    assertThat(seeing("a/plugins/inner/src/main.js")).containsExactly("a", "inner");
    assertThat(seeing("a/plugins/inner/package.json")).containsExactly("a", "inner", "b");

    Files.createSymbolicLink(root.resolve("b/link"), Path.of("../a/src"));
    init();
    assertThat(seeing("a/src/main.js")).containsExactly("a", "b");
  }

  @Test
  void names_and_paths_are_quoted_and_made_unique() throws IOException {
    write("pnpm-workspace.yaml", "packages: ['**']");
    node("", TEST);
    for (String directory : List.of("it's $(a) #\"b\"", "-r", "test", "1.10", "x/null", "y/null", "*")) {
      node(directory, TEST);
      write(directory + "/src/a.js", "");
    }
    init();

    assertThat(written).containsOnlyKeys("test", "test-2", "it-s-a-b", "r", "1.10", "x-null", "y-null", "package");
    assertThat(script("it-s-a-b")).endsWith("pnpm --dir 'it'\\''s $(a) #\"b\"' run test");
    assertThat(script("r")).endsWith("pnpm --dir ./-r run test");
    assertThat(seeing("it's $(a) #\"b\"/src/a.js")).containsExactly("test", "it-s-a-b");

    node("bell\u0007", TEST);
    assertThatThrownBy(this::checks).hasMessageContaining("has a control character");
  }

  @Test
  void cargo_follows_inherited_development_and_unlisted_path_dependencies() throws IOException {
    write("Cargo.toml", """
        package.name = "shop"
        dependencies.cart.workspace = true
        [workspace]
        members = ["crates/*"]
        exclude = ["crates/old"]
        dependencies.cart.path = "crates/cart"
        """, "crates/cart/Cargo.toml", "[target.'cfg(unix)'.dev-dependencies]\nmocks.path = '../../mocks'", "crates/tax/Cargo.toml", "",
        "crates/old/Cargo.toml", "", "mocks/Cargo.toml", "", ".cargo/config.toml", "");
    write("src/main.rs", "", "mocks/src/lib.rs", "", "crates/tax/src/lib.rs", "");
    init();

    assertThat(written).containsOnlyKeys("root", "cart", "tax", "mocks");
    assertThat(seeing("mocks/src/lib.rs")).containsExactly("root", "cart", "mocks");
    assertThat(seeing("src/main.rs")).containsExactly("root");
    assertThat(seeing("crates/tax/src/lib.rs")).containsExactly("tax");
    assertThat(seeing(".cargo/config.toml")).hasSize(4);
    assertThat(script("cart")).contains("for crate in . crates/tax; do").endsWith("cargo test --manifest-path crates/cart/Cargo.toml");
    assertThat(script("root")).endsWith("cargo test --package shop");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void go_modules_come_from_go_work_or_local_replacements(boolean work) throws IOException {
    write("go.mod", "module example.com/shop", "shop.go", "", "internal/a.go", "", "cart/cart.go", "", "tools/tools.go", "//go:build tools");
    write("cart/go.mod", "module example.com/shop/cart", "tools/go.mod", "module tools\nreplace example.com/shop => ../");
    write("web/go.mod", "module \"web\" // The site\n" + (work ? "" : "replace (\n\texample.com/shop/cart v1.0.0 => ../cart\n)"));
    write("web/web.go", "import \"example.com/shop/cart/items\"");
    if (work) {
      write("go.work", "use (\n\t. // Root\n\t./cart\n\t./tools\n\t../outside\n)\nuse ./web");
    }
    init();

    assertThat(written).containsOnlyKeys("root", "cart", "web");
    assertThat(script("web").lines()).containsExactly("cd web", "go vet ./...", "go test ./...");
    assertThat(seeing("cart/cart.go")).containsExactly("cart", "web");
    assertThat(seeing("internal/a.go")).containsExactly("root");
    assertThat(seeing("web/go.mod")).hasSize(3);
  }

  @Test
  void uv_installs_all_but_the_unrelated_packages() throws IOException {
    write("uv.lock", "", "pyproject.toml", "dependency-groups.dev = ['pytest']\n[tool.uv.workspace]\nmembers = ['libs/*']\nexclude = ['libs/old']");
    write("libs/cart/pyproject.toml", "project.name = 'Shop.Cart'", "libs/cart/src/cart.py", "", "libs/old/pyproject.toml", "");
    write("libs/web/pyproject.toml", "project.name = 'web'\ndependency-groups.test = ['shop-cart[fast]>=1']", "libs/web/test_web.py", "");
    write("libs/tax/pyproject.toml", "project.name = 'tax'", "libs/tax/tests/test_tax.py", "", "libs/old/test_old.py", "");
    init();

    assertThat(written).containsOnlyKeys("tax", "web");
    assertThat(seeing("libs/cart/src/cart.py")).containsExactly("web");
    assertThat(script("web").lines()).containsExactly("export UV_PROJECT_ENVIRONMENT=.venv",
        "uv sync --locked --all-packages --group dev --group test --no-install-package tax", "cd libs/web", "uv run --no-sync python -m pytest");
  }

  @Test
  void a_very_large_workspace_is_checked_as_a_whole() throws IOException {
    write("Cargo.toml", "workspace.members = ['*']");
    for (int number = 0; number <= 100; number++) {
      write("crate" + number + "/Cargo.toml", "");
    }

    assertThat(script("test")).isEqualTo("cargo test --workspace");
    assertThat(template().notes()).containsExactly("A workspace with more than 100 packages is checked as a whole.");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      package.json | {"workspaces": "a"} | Cannot read package.json: workspaces must be a list of paths.
      package.json | {"workspaces": ["[a"]} | The workspace has an invalid pattern, [a:
      package.json | {"workspaces": ["a"]} | Cannot parse a/package.json, line 1:
      pnpm-workspace.yaml | packages: [a | pnpm-workspace.yaml
      Cargo.toml | workspace.members = ["a"] | Cannot parse a/Cargo.toml, line 1:
      go.work | use ( | Cannot parse go.work: the block use has no closing parenthesis.
      go.work | use ./a | Cannot parse a/go.mod: it has no module directive.
      """)
  void a_broken_manifest_is_named(String file, String content, String message) throws IOException {
    write(file, content, "a/package.json", "{", "a/Cargo.toml", "=", "a/go.mod", "");

    assertThatThrownBy(this::checks).isInstanceOf(InvalidInputException.class).hasMessageContaining(message);
  }

  /** Writes a package.json, whose members use single quotes. */
  private void node(String directory, String members) throws IOException {
    write(Project.join(directory, "package.json"), "{" + members.replace('\'', '"') + "}");
  }

  private void init() {
    git("add", ".");
    written = checks();
    assertThat(written.remove("new-packages")).isNotNull();
    tree = GitTree.parse(git("ls-tree", "-r", "-z", git("write-tree").strip()).getBytes(UTF_8));
  }

  /** Returns the checks that see a file. */
  private List<String> seeing(String file) {
    return written.entrySet().stream()
        .filter(check -> tree.select(check.getValue().files().inputs()).stream().anyMatch(entry -> entry.path().equals(file))).map(Map.Entry::getKey)
        .toList();
  }
}

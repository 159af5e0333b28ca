package dev.agwp.compat.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code agwp init}, from the installed launcher. */
@Thorough
@Timeout(300)
final class InitTest {
  private static final String NEXT_STEP = "agwp gate --local --dirty";
  private static final String GATE = "agwp gate --local";
  private static final String ADD_API = """
      cat > api.yaml <<'EOF'
      openapi: 3.0.3
      info: {title: Shop, version: 1.0.0}
      paths:
        /orders: {get: {operationId: listOrders}}
        /offers: {get: {operationId: listOffers}}
      EOF
      git add api.yaml && agwp init && git add . && git commit -qm 'Add the API'
      """;
  private static final String BREAK_API = "sed -i /offers/d api.yaml";
  /** In each language, web depends on core. */
  private static final String WORKSPACES = """
      mkdir -p {js,rust}/{core,web}/src rust/web/benches go/{core,web}
      echo '{"workspaces": ["js/*"]}' > package.json
      echo '{"name": "core", "main": "dist.js", "scripts": {"build": "cp src/index.js dist.js"}}' > js/core/package.json
      echo '{"name": "web", "devDependencies": {"core": "*"}, "scripts": {"test": "node --watch src/index.js"}}' > js/web/package.json
      touch js/core/src/index.js && echo 'require("core")' > js/web/src/index.js
      printf 'audit=false\\nupdate-notifier=false\\n' > .npmrc && npm install --package-lock-only

      echo 'module shop.example/root' > go.mod
      echo 'module shop.example/core' > go/core/go.mod && echo 'package core' > go/core/core.go
      printf 'module shop.example/web\\nreplace shop.example/core => ../core\\n' > go/web/go.mod
      printf 'package web\\nimport _ "shop.example/core"\\n' > go/web/web.go && (cd go/web && go mod tidy)

      echo 'workspace.members = ["rust/*"]' > Cargo.toml
      echo 'package.name = "base"' > rust/core/Cargo.toml && echo 'pub fn run() {}' > rust/core/src/lib.rs
      printf '[package]\\nname = "web"\\n[dependencies]\\nbase.path = "../core"\\n[[bench]]\\nname = "load"\\n' > rust/web/Cargo.toml
      touch rust/web/benches/load.rs && echo 'extern crate base; fn main() { base::run() }' > rust/web/src/main.rs && cargo generate-lockfile
      """;

  private final GateSite site;

  InitTest(@TempDir Path directory) throws IOException {
    site = new GateSite(directory);
  }

  @Test
  void the_written_check_passes_for_working_code_and_fails_for_broken_code() {
    Command.installed("make", "make");
    site.shell("mkdir test && printf 'test:\\n\\tsh test/run\\n' > Makefile && echo 'exit 0' > test/run");

    assertThat(site.expect(0, "cd test && agwp init")).contains("Wrote ../checks.yaml for Make", NEXT_STEP);

    site.expect(0, NEXT_STEP);
    site.shell("echo 'exit 1' > test/run");
    assertThat(site.expect(1, NEXT_STEP)).contains("Failed: test.");
  }

  @Test
  void each_package_of_a_workspace_passes_with_only_its_inputs_and_fails_with_its_dependency() {
    Command.installed("npm", "npm");
    Command.installed("go", "golang");
    Command.installed("cargo", "cargo");
    site.environment.put("RUSTUP_HOME", System.getenv().getOrDefault("RUSTUP_HOME", System.getProperty("user.home") + "/.rustup"));
    site.shell(WORKSPACES);
    assertThat(site.shell("agwp init")).contains("!js/web/*/*", "!go/web/*.go", "!rust/web/*/*");

    assertThat(site.expect(0, NEXT_STEP)).contains("9 checks passed");

    site.shell("echo broken | tee -a js/core/src/index.js go/core/core.go rust/core/src/lib.rs");
    assertThat(site.expect(1, NEXT_STEP)).containsPattern("javascript-web +failed").containsPattern("go-web +failed")
        .containsPattern("cargo-web +failed");
  }

  @Test
  void on_the_default_branch_a_commit_is_compared_with_its_parent() {
    assertThat(site.shell(ADD_API)).contains("Wrote checks.yaml for OpenAPI");
    site.expect(0, GATE);

    site.shell("sed -i s/listOrders/findOrders/ api.yaml && git commit -qam 'Break only generated source'");
    site.expect(0, GATE);

    site.shell(BREAK_API);
    assertThat(site.expect(1, NEXT_STEP)).contains("operation-removed");
    site.shell("git commit -qam 'Remove offers'");
    assertThat(site.expect(1, GATE)).contains("operation-removed", "Failed: api-compatibility.");
  }

  @Test
  void a_branch_is_compared_with_its_merge_base() {
    site.shell("git commit -q --allow-empty -m Start && " + ADD_API);
    site.expect(0, GATE);

    site.shell("git branch change && echo '  /carts: {get: {}}' >> api.yaml && git commit -qam 'Add carts'");
    site.shell("git checkout -q change && git commit -q --allow-empty -m 'Stay behind main'");
    site.expect(0, GATE);

    site.shell(BREAK_API + " && git commit -qam 'Remove offers' && git commit -q --allow-empty -m 'Follow the break'");
    assertThat(site.expect(1, GATE)).contains("operation-removed");
  }

  @Test
  void the_compatibility_check_explains_a_missing_program_or_branch() {
    site.shell(ADD_API + "git commit -q --allow-empty -m Change && git branch -m renamed");
    assertThat(site.expect(1, GATE)).contains("This check needs the branch main");

    assertThat(site.expect(1, "rm ../agwp/bin/contract-diff && " + GATE)).contains("contract-diff is not on the PATH");
  }

  @Test
  void an_existing_file_is_kept() {
    site.shell("touch test_cart.py && echo '[project]' > pyproject.toml");
    assertThat(site.expect(0, "agwp init")).contains("for Python");
    site.shell("echo edited > checks.yaml");

    assertThat(site.expect(1, "agwp init")).contains("checks.yaml already exists");

    assertThat(site.shell("cat checks.yaml")).isEqualTo("edited");
  }

  @Test
  void nothing_is_written_without_a_project_or_a_repository() {
    assertThat(site.expect(1, "agwp init")).contains("Write checks.yaml yourself");
    assertThat(site.expect(1, "cd ~ && touch pom.xml && GIT_CEILING_DIRECTORIES=$(dirname ~) agwp init")).contains("not a git repository");

    assertThat(site.shell("find . ~ -name checks.yaml")).isEmpty();
  }
}

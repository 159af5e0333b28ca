package dev.agwp.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts of a workspace's checks with the real tools. */
@CiTier
final class WorkspaceScriptsTest extends TemplateFixture {
  WorkspaceScriptsTest(@TempDir Path directory) throws IOException {
    super(directory);
  }

  @Test
  void a_new_crate_is_tested() throws IOException {
    Command.installed("cargo", "cargo");
    write("Cargo.toml", "workspace.members = ['old']", "old/Cargo.toml", "package.name = 'old'", "old/src/lib.rs", "broken");
    String script = script("new-packages");
    run(script).orThrow();

    write("Cargo.toml", "workspace.members = ['old', 'new']", "new/Cargo.toml", "package.name = 'added'", "new/src/lib.rs", "#[test] fn t() {}");
    run(script).orThrow();
    write("new/src/lib.rs", "#[test] fn t() { panic!(\"bug\") }");
    fails(script, "1 failed");
  }

  @Test
  void an_excluded_crate_can_link_a_native_library() throws IOException {
    Command.installed("cargo", "cargo");
    write("Cargo.toml", "workspace.members = ['a', 'sys']", "a/Cargo.toml", "package.name = 'a'", "a/src/lib.rs", "");
    write("sys/Cargo.toml", "[package]\nname = 'sys'\nlinks = 'z'", "sys/build.rs", "fn main() {}");
    String script = script("a");
    Files.delete(root.resolve("sys/build.rs"));

    run(script).orThrow();
  }

  @Test
  void new_npm_packages_are_built_in_any_order_and_tested() throws IOException {
    Command.installed("npm", "npm");
    write("package.json", "{\"workspaces\": [\"*\"]}", ".npmrc", "offline=true\naudit=false\nupdate-notifier=false");
    scripts("old", "'test': 'node missing.js'");
    scripts("empty", "'test': 'echo no test specified && exit 1'");
    String script = script("new-packages");
    run(script).orThrow();
    assertThat(root.resolve("node_modules")).doesNotExist();

    scripts("a", "'build': 'cp ../b/out .', 'test': 'test -f out'");
    scripts("b", "'build': 'touch out'");
    run(script).orThrow();
    scripts("empty", "'test': 'grep bug missing-file'");
    fails(script, "missing-file");
    scripts("empty", "'test': 'node --test --watch'");
    fails(script, "would never end");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_new_go_module_is_tested(boolean work) throws IOException {
    Command.installed("go", "golang");
    write("go.mod", "module shop\nreplace old => ./old", "old/go.mod", "module old", "old/old.go", "broken");
    if (work) {
      write("go.work", "use .\nuse ./old");
    }
    String script = script("new-packages");
    run(script).orThrow();

    write("new/go.mod", "module added", "new/a.go", "package a");
    if (work) {
      write("go.work", "use .\nuse ./old\nuse ./new");
    }
    run(script).orThrow();
    write("new/a_test.go", "package a\nvar x = missing");
    fails(script, "missing");
  }

  private void scripts(String directory, String scripts) throws IOException {
    write(directory + "/package.json", ("{'name': '" + directory + "', 'scripts': {" + scripts + "}}").replace('\'', '"'));
  }

  private void fails(String script, String message) {
    Command.Finished finished = run(script);
    assertThat(finished.status()).isNotZero();
    assertThat(finished.output()).contains(message);
  }

  private Command.Finished run(String script) {
    return Command.run(root, List.of("bash", "-eo", "pipefail", "-c", script));
  }
}

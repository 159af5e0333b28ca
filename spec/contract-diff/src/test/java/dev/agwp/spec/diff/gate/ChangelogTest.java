package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.Contract;
import dev.agwp.testing.Checkout;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A changelog over the history of a contract. */
final class ChangelogTest {
  @TempDir
  private Path folder;

  private void write(String file, String version, String... operations) throws IOException {
    Files.writeString(folder.resolve(file), "openapi: 3.0.3\ninfo: {version: " + version + "}\npaths:\n"
        + Stream.of(operations).map(name -> "  /" + name + ": {get: {operationId: " + name + "}}\n").collect(Collectors.joining()));
  }

  private void commitAnd(String then) {
    Command.run(folder, List.of("sh", "-ec", "git init -q; git add -A; GIT_COMMITTER_DATE=2026-03-01T12:00:00Z "
        + "git -c user.name=a -c user.email=a@agwp.example commit -q -m change; " + then)).orThrow();
  }

  @Test
  @CiTier
  void a_changelog_has_a_section_for_each_release_in_the_history() throws IOException {
    Command.installed("git", "git");
    write("old.yaml", "1.0.0", "a");
    commitAnd("git mv old.yaml api.yaml");
    commitAnd("git tag v9; echo '[' > api.yaml");
    commitAnd("");
    write("api.yaml", "1.0.0", "a", "b");
    commitAnd("git tag v10");
    write("api.yaml", "2.0.0", "b");
    commitAnd("git clone -q --depth 1 \"file://$PWD\" shallow");
    write("api.yaml", "2.0.0", "b", "c");

    Run run = Run.in(folder, "changelog", "api.yaml");

    assertThat(run.output().lines().filter(line -> !line.isEmpty())).containsExactly("# Changelog",
        "## Unreleased", "### Added", "- `operation-added`", "  - Added operation `GET /c` (`c`).",
        "## 2.0.0 - 2026-03-01", "### Breaking",
        "- `operation-removed` breaks old clients and generated source. Clients that call the operation will get 404 or 405.",
        "  - Removed operation `GET /a` (`a`). It was not deprecated.",
        "### Added", "- `operation-added`", "  - Added operation `GET /b` (`b`).",
        "## 1.0.0 - 2026-03-01", "The earliest release compared.");
    assertThat(run.status()).isZero();
    assertThat(run.errors()).hasLineCount(1).startsWith("Skipped ").contains("not YAML");
    assertThat(Run.in(folder, "changelog", "api.yaml", "--tags", "v*").output()).containsSubsequence("Unreleased", "`a`", "## v10", "`b`", "## v9");
    assertThat(Run.in(folder, "changelog", "api.yaml", "--tags", "r*").errors()).contains("git has no release of api.yaml");
    assertThat(Run.in(folder.resolve("shallow"), "changelog", "api.yaml").errors()).contains("git fetch --unshallow");
  }

  @Test
  @CiTier
  void how_somebody_has_set_up_git_changes_no_changelog() throws IOException {
    Command.installed("git", "git");
    Path api = Files.createDirectory(folder.resolve("api"));
    write("api/api.yaml", "1.0.0", "a");
    commitAnd("git tag v1");
    write("api/api.yaml", "2.0.0", "b");
    commitAnd("git tag v2; git config column.ui always; git config log.showRoot false; git config diff.relative true; "
        + "git config i18n.logOutputEncoding UTF-16");

    assertThat(Run.in(api, "changelog", "api.yaml").output()).containsSubsequence("## 2.0.0", "## 1.0.0");
    assertThat(Run.in(api, "changelog", "api.yaml", "--tags", "v*").output()).containsSubsequence("## v2", "## v1");
  }

  @Test
  void a_changelog_of_given_documents_leaves_out_what_the_configuration_does() throws IOException {
    write("1.yaml", "1.0.0", "a");
    write("2.yaml", "1.1.0", "a", "b", "internal");
    write("3.yaml", "1.2.0", "a", "b", "c");
    Files.writeString(folder.resolve("contract-diff.yaml"), "leave-out: [/internal]\nformat: sarif\n");

    assertThat(Run.in(folder, "changelog", "1.yaml", "2.yaml", "3.yaml").output())
        .containsSubsequence("## 1.2.0", "`c`", "## 1.1.0", "`b`", "## 1.0.0").doesNotContain("internal");
  }

  @Test
  void a_last_document_that_keeps_its_version_is_unreleased() throws IOException {
    write("1.yaml", "1.0.0", "a");
    write("2.yaml", "1.0.0", "a", "b");

    assertThat(Run.in(folder, "changelog", "1.yaml", "2.yaml").output()).containsSubsequence("## Unreleased", "`b`").containsOnlyOnce("## 1.0.0");
    assertThat(Run.in(folder, "changelog", "1.yaml", "1.yaml").output()).doesNotContain("Unreleased").containsOnlyOnce("## 1.0.0");
  }

  @Test
  void the_page_of_our_contract_changes_is_what_changelog_writes() throws IOException {
    // A release that is being cut is compared with the release before it.
    Path previous = WorkingContractDiff.releases(Checkout.path("spec/released")).stream()
        .filter(release -> !release.endsWith(Contract.load().version()))
        .findFirst().orElseThrow();

    Run run = Run.in(Checkout.path("spec"), "changelog", previous.resolve("openapi.yaml").toString(), "openapi.yaml");

    assertThat(run.errors()).isEmpty();
    Path written = Files.writeString(Path.of("target/contract-changes.md"), run.output().replaceFirst("# Changelog\n", """
        # Contract changes

        This page is generated by `contract-diff changelog`. The [changelog](CHANGELOG.md) explains the purpose of each change.
        """));
    if (Boolean.getBoolean("updateDocs")) {
      Files.writeString(Checkout.path("spec/contract-changes.md"), Files.readString(written));
    }
    assertThat(Checkout.path("spec/contract-changes.md")).as("to bring it up to date: cp spec/contract-diff/target/contract-changes.md spec/")
        .usingCharset(StandardCharsets.UTF_8).hasSameTextualContentAs(written, StandardCharsets.UTF_8);
  }
}

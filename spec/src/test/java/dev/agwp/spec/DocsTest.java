package dev.agwp.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The changelog, the decisions and the other pages say what is. */
final class DocsTest {
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]*)(?:#([^)]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern RELEASE = Pattern.compile("(?m)^## (\\d+\\.\\d+\\.\\d+) - \\d{4}-\\d\\d-\\d\\d$");

  @Test
  void the_version_is_the_newest_release_of_the_changelog_or_a_development_version_of_a_later_one() {
    String changelog = Repository.read(Path.of("spec/CHANGELOG.md"));
    Matcher newest = RELEASE.matcher(changelog);

    assertThat(newest.find()).isTrue();
    String version = Contract.load().version();
    if (version.endsWith("-dev.0")) {
      assertThat(Version.parse(version)).isGreaterThan(Version.parse(newest.group(1)));
    } else {
      assertThat(version).isEqualTo(newest.group(1));
      assertThat(changelog).as("after a release, run spec/set-version NEXT-dev").doesNotContain("## Unreleased");
    }
    assertThat(changelog.lines().filter(line -> line.startsWith("### "))).containsOnly("### Added", "### Changed", "### Fixed", "### Security");
  }

  @Test
  void every_decision_has_its_four_parts_and_is_in_the_index() {
    String index = Repository.read(Path.of("spec/adr/README.md"));
    List<Path> decisions = Repository.files(".md").stream()
        .filter(file -> file.toString().matches("spec/adr/\\d{4}-.*\\.md")).toList();
    assertThat(decisions).isNotEmpty();
    for (Path decision : decisions) {
      assertThat(Repository.read(decision)).as(decision.toString())
          .contains("Status: ", "## Context", "## Decision", "## Consequences");
      assertThat(index).contains("(" + decision.getFileName() + ")");
    }
  }

  @Test
  void every_link_between_pages_leads_somewhere() {
    List<String> broken = new ArrayList<>();
    for (Path page : Repository.files(".md")) {
      Matcher link = LINK.matcher(Repository.read(page).replaceAll("(?s)```.*?```", ""));
      while (link.find()) {
        Path target = Repository.ROOT.resolve(link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)));
        if (!Files.exists(target) || link.group(2) != null && !anchors(target).contains(link.group(2))) {
          broken.add(page + " -> " + link.group());
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  /** The anchors that GitHub derives from the headings of a page. */
  private static List<String> anchors(Path page) {
    return HEADING.matcher(Repository.read(page)).results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-')).toList();
  }
}

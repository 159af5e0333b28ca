package dev.agwp.testing;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of {@code spec/intended-breaks.yaml}, which are the only differences that the compatibility gate accepts. */
public final class IntendedBreaks {
  private static final Path SPEC = Checkout.path("spec");
  private static final Set<String> CHECKS =
      Set.of("contract", "proto", "matrix", "replay", "java", "kotlin", "python", "typescript", "go", "rust");

  private final List<Entry> entries;
  private final String changelog;

  /**
   * One break.
   *
   * @param findings what each check reports for the break, as lines in which {@code *} matches any text
   */
  record Entry(String reason, String changelog, Map<String, List<String>> findings) {}

  /** @throws IllegalArgumentException if an entry is incomplete, or the changelog lacks its line */
  IntendedBreaks(String yaml, String changelog) throws IOException {
    this.entries = List.of(new YAMLMapper().readValue(yaml, Entry[].class));
    this.changelog = changelog;
    for (Entry entry : entries) {
      if (entry.reason() == null || entry.reason().isBlank() || entry.changelog() == null || entry.findings() == null) {
        throw new IllegalArgumentException("an intended break needs reason, changelog and findings: " + entry);
      }
      if (!CHECKS.containsAll(entry.findings().keySet())) {
        throw new IllegalArgumentException("the keys of findings must be among " + CHECKS + ": " + entry);
      }
      if (lineOf(entry) < 0) {
        throw new IllegalArgumentException("the changelog has no line \"- " + entry.changelog() + "\"");
      }
    }
  }

  public static IntendedBreaks read() {
    try {
      return new IntendedBreaks(Files.readString(SPEC.resolve("intended-breaks.yaml")), Files.readString(SPEC.resolve("CHANGELOG.md")));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the findings of a comparison with the release that no entry accepts. */
  public List<String> unintended(String check, String release, Collection<String> findings) {
    List<String> patterns = patterns(check, release);
    return findings.stream().filter(finding -> patterns.stream().noneMatch(pattern -> matches(pattern, finding))).toList();
  }

  /**
   * Returns what fails a complete comparison with the release: unintended findings and, for the newest release, patterns that match no finding. An
   * older release may lack the element that an entry breaks.
   */
  public List<String> failures(String check, String release, Collection<String> findings) {
    List<Path> releases = History.releases(SPEC.resolve("released"));
    Stream<String> unused = releases.get(releases.size() - 1).endsWith(release) ? unused(check, release, findings).stream() : Stream.empty();
    return Stream.concat(unintended(check, release, findings).stream(), unused.map(pattern -> "remove from intended-breaks.yaml: " + pattern))
        .toList();
  }

  List<String> unused(String check, String release, Collection<String> findings) {
    return patterns(check, release).stream().filter(pattern -> findings.stream().noneMatch(finding -> matches(pattern, finding))).toList();
  }

  /** An entry applies only to the releases before it, which the changelog lists below its line. */
  private List<String> patterns(String check, String release) {
    int heading = changelog.indexOf("\n## " + release + " ");
    return entries.stream().filter(entry -> lineOf(entry) < heading).flatMap(entry -> entry.findings().getOrDefault(check, List.of()).stream())
        .toList();
  }

  private int lineOf(Entry entry) {
    return changelog.indexOf("\n- " + entry.changelog() + "\n");
  }

  private static boolean matches(String pattern, String finding) {
    return finding.matches(Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("(?s:.*)")));
  }
}

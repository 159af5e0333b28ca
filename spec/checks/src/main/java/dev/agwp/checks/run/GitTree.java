package dev.agwp.checks.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The files, links and submodules of a commit. */
public final class GitTree {
  /** Git's arguments that print what {@link #parse} reads. The commit follows them. */
  public static final List<String> LIST = List.of("ls-tree", "-r", "-z", "--full-tree");

  /** The digest covers a check's own definition, so a change to another check need not invalidate the result. */
  private static final String CHECKS_FILE = "checks.yaml";
  private static final byte[] SUBMODULE_MODE = "160000 ".getBytes(UTF_8);

  private final List<Section> sections;

  /**
   * One entry.
   *
   * @param path decoded as UTF-8, for patterns and messages
   * @param record {@code MODE TYPE OBJECT<tab>PATH<NUL>} as git prints it, because a path need not be valid UTF-8
   */
  @SuppressWarnings("ArrayRecordComponent") // Entries are not compared.
  public record Entry(String path, byte[] record) {}

  /** Consecutive entries of one directory. */
  private record Section(String directory, List<Entry> entries) {}

  private GitTree(List<Entry> entries) {
    sections = new ArrayList<>();
    for (Entry entry : entries) {
      String directory = parent(entry.path);
      if (sections.isEmpty() || !sections.get(sections.size() - 1).directory.equals(directory)) {
        sections.add(new Section(directory, new ArrayList<>()));
      }
      sections.get(sections.size() - 1).entries.add(entry);
    }
  }

  public static GitTree parse(byte[] listing) {
    List<Entry> entries = new ArrayList<>();
    int start = 0;
    int tab = -1;
    for (int at = 0; at < listing.length; at++) {
      if (listing[at] == '\t' && tab < start) {
        tab = at;
      } else if (listing[at] == 0) {
        entries.add(new Entry(new String(listing, tab + 1, at - tab - 1, UTF_8), Arrays.copyOfRange(listing, start, at + 1)));
        start = at + 1;
      }
    }
    return new GitTree(entries);
  }

  /**
   * Returns the entries that a check with these {@code inputs} sees, in git's order: the matches, and the files directly in their parent directories,
   * where tools find their configuration.
   *
   * @throws IllegalArgumentException if a pattern matches nothing, because changes to the intended files would then go unnoticed
   */
  public List<Entry> select(List<String> inputs) {
    List<String> included = inputs.stream().filter(input -> !input.startsWith("!")).toList();
    PathPatterns excluded = new PathPatterns(inputs.stream().filter(input -> input.startsWith("!")).map(input -> input.substring(1)).toList());
    PathPatterns patterns = new PathPatterns(included.isEmpty() ? List.of("**") : included);
    List<Entry> candidates = near(patterns).stream().filter(entry -> !excluded.matches(entry.path)).toList();
    Set<String> matches = new HashSet<>();
    Set<String> parents = new HashSet<>();
    for (Entry entry : candidates) {
      if (patterns.matches(entry.path)) {
        matches.add(entry.path);
        String directory = parent(entry.path);
        while (parents.add(directory)) {
          directory = parent(directory);
        }
      }
    }
    List<String> unmatched = patterns.unmatched(matches);
    if (!unmatched.isEmpty()) {
      throw new IllegalArgumentException("no file of the commit " + (included.size() < inputs.size() ? "that is not excluded " : "")
          + "matches the input " + String.join(", ", unmatched));
    }
    return candidates.stream().filter(entry -> matches.contains(entry.path)
        || (parents.contains(parent(entry.path)) && !entry.path.equals(CHECKS_FILE) && !isSubmodule(entry))).toList();
  }

  /** Returns only the entries that match the patterns, in git's order. */
  List<Entry> matching(List<String> inputs) {
    PathPatterns patterns = new PathPatterns(inputs);
    return near(patterns).stream().filter(entry -> patterns.matches(entry.path)).toList();
  }

  /** Skips the directories that cannot contain a match at any depth, so that a check does not examine the files of all other checks. */
  private List<Entry> near(PathPatterns patterns) {
    List<Entry> near = new ArrayList<>();
    for (Section section : sections) {
      if (section.directory.isEmpty() || patterns.mayMatchBelow(section.directory)) {
        near.addAll(section.entries);
      }
    }
    return near;
  }

  /** The root is the empty string, and its own parent. */
  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  private static boolean isSubmodule(Entry entry) {
    return Arrays.equals(entry.record, 0, SUBMODULE_MODE.length, SUBMODULE_MODE, 0, SUBMODULE_MODE.length);
  }
}

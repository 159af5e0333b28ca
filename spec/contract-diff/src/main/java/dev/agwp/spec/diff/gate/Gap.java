package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.Stability;
import dev.agwp.spec.diff.report.Explanation;
import dev.agwp.spec.diff.source.ChangeLines.Lines;
import dev.agwp.spec.diff.source.Location;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A file or document that was not compared. It has no place within a document, so it brings its own location and sentence. */
record Gap(Change change, Lines lines, Explanation explanation) {
  private static final String DOCUMENT = "document";
  private static final String INVALID = "invalid";
  private static final String VALID = "valid";
  private static final Pattern PROSE_FILE = Pattern.compile("(?i).*\\.(md|markdown|txt)");

  /** Both documents read the same version of these files. A description cannot hide a break. */
  static List<Gap> ofSharedFiles(Input older, Input newer) {
    return older.sharedWith(newer).stream().filter(file -> !PROSE_FILE.matcher(file.name()).matches()).map(Gap::ofSharedFile).toList();
  }

  private static Gap ofSharedFile(Origin file) {
    String advice = "Specify BEFORE as REVISION:FILE, or give it its own copy of the referenced files.";
    String path = Path.of(file.name()).normalize().toString();
    // With the hash, accepting this version of the file does not accept its later edits.
    String version = "shared %08x".formatted(file.read(InputStream.nullInputStream()).lines().toList().hashCode());
    return of(file.name(), new Change(Rule.NOT_COMPARED, path, "shared", version, advice),
        "Could not compare `" + path + "`, which both documents share.");
  }

  static Gap ofInvalidBase(Input newer, String problem) {
    return ofRepair(newer, problem, "Nothing was compared, because the old document is invalid.");
  }

  static Gap ofDanglingReferences(Input newer, String problem) {
    return ofRepair(newer, problem, "Could not compare the targets of the dangling references in the old document.");
  }

  /** Whether the change stands for an invalid old document that the new one repairs. */
  static boolean isRepair(Change change) {
    return change.equals(repair(""));
  }

  private static Gap ofRepair(Input newer, String problem, String sentence) {
    return of(newer.origin().name(), repair("The error is: " + problem.lines().findFirst().orElse("").replaceFirst("\\.?$", ".")), sentence);
  }

  private static Change repair(String detail) {
    return new Change(Rule.NOT_COMPARED, DOCUMENT, INVALID, VALID, detail);
  }

  private static Gap of(String file, Change change, String sentence) {
    Location start = new Location(file, 1);
    return new Gap(change, new Lines(start, start), new Explanation(sentence, List.of(), Stability.STABLE));
  }
}

package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.JunitXml;
import dev.agwp.checks.run.PathPatterns;
import dev.agwp.checks.run.TestCase;
import dev.agwp.checks.run.TestSummary;
import dev.agwp.sdk.worker.process.RedactingStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The JUnit reports that one try of a check has written. */
final class TestReports {
  private final CheckJob job;
  private final Workspace workspace;
  private final Map<String, Path> maskedCopies = new TreeMap<>();
  private final List<TestCase> tests = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  /** Finds and reads the reports that the check declares. */
  TestReports(CheckJob job, Workspace workspace) {
    this.job = job;
    this.workspace = workspace;
    List<String> declared = job.spec().files().junit();
    if (declared.isEmpty()) {
      return;
    }
    try {
      PathPatterns patterns = new PathPatterns(declared);
      Map<String, Path> found = OutputFiles.find(workspace.checkout(), patterns).files();
      // A directory of reports also has other files.
      found.keySet().removeIf(name -> !name.endsWith(".xml") && !declared.contains(name));
      found.forEach((name, file) -> read(name, file, declared.contains(name)));
      if (problems.isEmpty()) {
        patterns.unmatched(maskedCopies.keySet()).forEach(
            pattern -> problems.add("no JUnit report matches " + pattern + "; make the script write an .xml report there, or correct junit"));
      }
    } catch (IOException invalid) {
      problems.add("among the JUnit files, " + invalid.getMessage());
    }
  }

  /** The original is parsed, because a short secret can be part of the markup. */
  private void read(String name, Path file, boolean isNamed) {
    List<String> secrets = job.maskedValues().get();
    try (InputStream content = Files.newInputStream(file)) {
      tests.addAll(JunitXml.read(content, text -> RedactingStream.mask(text, secrets)));
      maskedCopies.put(name, maskedCopy(file, secrets));
    } catch (IOException unreadable) {
      if (isNamed || !(unreadable instanceof JunitXml.OtherDocumentException)) {
        problems.add("cannot read the JUnit report " + name + " (" + unreadable.getMessage() + "); make the script write a complete JUnit XML file");
      }
    }
  }

  /** Reports hold the output of tests, so they are masked like the log. */
  private Path maskedCopy(Path file, List<String> secrets) throws IOException {
    Path masked = workspace.file("junit-" + maskedCopies.size());
    Set<String> spellings = secrets.stream().flatMap(XmlSpellings::of).collect(Collectors.toSet());
    try (OutputStream copy = Files.newOutputStream(masked); OutputStream masking = new RedactingStream(() -> spellings, List.of(copy))) {
      Files.copy(file, masking);
    }
    return masked;
  }

  /** Returns the files to store, by the report's name. */
  Map<String, Path> maskedCopies() {
    return maskedCopies;
  }

  /** Returns why the first missing or unreadable report fails the check. The text is not masked. */
  Optional<String> problem() {
    return problems.stream().findFirst();
  }

  /** Counts the tests. Two tests can share a name, so a later pass counts as a retry only if nothing shows that the runner failed. */
  Optional<TestSummary> summary(boolean scriptPassed) {
    if (maskedCopies.isEmpty()) {
      return Optional.empty();
    }
    List<TestCase> counted = scriptPassed && tests.stream().noneMatch(TestCase::failed) ? tests : TestCase.separateRuns(tests);
    return Optional.of(TestSummary.of(job.storesOutput() ? counted : counted.stream().map(TestReports::withoutOutput).toList()));
  }

  private static TestCase withoutOutput(TestCase test) {
    return new TestCase(test.className(), test.name(), test.seconds(), test.result(), "", "");
  }
}

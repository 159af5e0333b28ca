package dev.agwp.sdk.worker.check;

import dev.agwp.sdk.worker.process.RedactingStream;
import dev.agwp.spec.check.JunitXml;
import dev.agwp.spec.check.PathPatterns;
import dev.agwp.spec.check.SignedArtifact;
import dev.agwp.spec.check.TestCase;
import dev.agwp.spec.check.TestSummary;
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

/** The artifacts and test reports of one try, after its script has ended. */
final class CheckOutputs {
  private final CheckJob job;
  private final Workspace workspace;
  private final Map<String, Path> artifacts = new TreeMap<>();
  private final Map<String, Path> reports = new TreeMap<>();
  private final List<TestCase> tests = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Optional<String> problem = Optional.empty();

  /** Finds the files and reads the reports. */
  CheckOutputs(CheckJob job, Workspace workspace) {
    this.job = job;
    this.workspace = workspace;
    try {
      PathPatterns patterns = new PathPatterns(job.spec().files().artifacts());
      artifacts.putAll(OutputFiles.find(workspace.checkout(), patterns));
      problem = patterns.unmatched(artifacts.keySet()).stream().findFirst().map(pattern -> "no file matches the artifact " + pattern);
    } catch (IOException invalid) {
      problem = Optional.of("among the artifacts, " + invalid.getMessage());
    }
    if (!job.spec().files().junit().isEmpty()) {
      readReports();
    }
  }

  private void readReports() {
    try {
      Map<String, Path> found = OutputFiles.find(workspace.checkout(), new PathPatterns(job.spec().files().junit()));
      // A directory of reports also has other files.
      found.keySet().removeIf(name -> !name.endsWith(".xml") && !job.spec().files().junit().contains(name));
      found.forEach(this::readReport);
      if (found.isEmpty()) {
        warnings.add("no file matches junit: " + String.join(", ", job.spec().files().junit()));
      }
    } catch (IOException invalid) {
      warnings.add("among the JUnit files, " + invalid.getMessage());
    }
  }

  /** Reports hold the output of tests, so they are masked like the log. */
  private void readReport(String name, Path file) {
    Path masked = workspace.file("junit-" + reports.size());
    try {
      Set<String> secrets = job.maskedValues().get().stream().flatMap(XmlSpellings::of).collect(Collectors.toSet());
      try (OutputStream copy = Files.newOutputStream(masked); OutputStream masking = new RedactingStream(() -> secrets, List.of(copy))) {
        Files.copy(file, masking);
      }
      try (InputStream content = Files.newInputStream(masked)) {
        TestCase.separateRuns(JunitXml.read(content)).forEach(test -> tests.add(job.storesOutput() ? test : withoutOutput(test)));
      }
      // A report that is also among the artifacts is passed on unmasked, under its own name.
      reports.put(artifacts.containsKey(name) ? name + ".junit" : name, masked);
    } catch (IOException malformed) {
      warnings.add(name + " is not a JUnit report: " + malformed.getMessage());
    }
  }

  private static TestCase withoutOutput(TestCase test) {
    return new TestCase(test.className(), test.name(), test.seconds(), test.result(), "", "");
  }

  /** Returns why the check fails even if its script has passed. */
  Optional<String> problem() {
    return problem.map(job::mask).or(() -> tests().filter(summary -> summary.failed() > 0).map(TestSummary::headline));
  }

  Optional<TestSummary> tests() {
    return reports.isEmpty() ? Optional.empty() : Optional.of(TestSummary.of(tests));
  }

  List<String> warnings() {
    return warnings.stream().map(job::mask).toList();
  }

  /** Uploads the files. If the server rejects an artifact, that becomes the {@link #problem}. */
  List<SignedArtifact> upload() throws IOException {
    List<SignedArtifact> uploaded = new ArrayList<>();
    try {
      upload(artifacts, SignedArtifact.FILE, uploaded);
    } catch (ArtifactStore.RejectedException rejected) {
      problem = Optional.ofNullable(rejected.getMessage());
      return uploaded;
    }
    try {
      upload(job.storesOutput() ? reports : Map.of(), SignedArtifact.JUNIT, uploaded);
    } catch (ArtifactStore.RejectedException rejected) {
      // The result has the counts and the failures even without the files.
      job.remark("Warning: " + rejected.getMessage());
    }
    return uploaded;
  }

  private void upload(Map<String, Path> files, String kind, List<SignedArtifact> uploaded) throws IOException {
    for (Map.Entry<String, Path> file : files.entrySet()) {
      uploaded.add(job.artifacts().upload(file.getValue(), file.getKey(), kind));
    }
  }
}

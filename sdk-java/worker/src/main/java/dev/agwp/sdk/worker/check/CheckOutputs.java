package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.ArtifactLinks;
import dev.agwp.checks.run.PathPatterns;
import dev.agwp.checks.run.SignedArtifact;
import dev.agwp.checks.run.TestSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The artifacts and test reports of one try, after its script has ended. */
final class CheckOutputs {
  private static final int MAX_PROBLEMS = 3;

  private final CheckJob job;
  private final Map<String, Path> artifacts = new TreeMap<>();
  private final Map<String, String> links = new TreeMap<>();
  private final Map<String, Path> reports = new TreeMap<>();
  private final Optional<TestSummary> tests;
  private final List<String> problems = new ArrayList<>();
  private final List<String> leaks = new ArrayList<>();

  /** Finds the files and reads the reports. {@code variables} is the script's environment, which has the requested secrets. */
  CheckOutputs(CheckJob job, Workspace workspace, Map<String, String> variables, boolean scriptPassed) throws IOException {
    this.job = job;
    Map<String, String> secrets = new TreeMap<>(variables);
    secrets.keySet().retainAll(job.spec().secrets());
    findArtifacts(workspace, new SecretScanner(secrets));
    TestReports found = new TestReports(job, workspace);
    found.problem().ifPresent(problems::add);
    // A report that is also among the artifacts is passed on unmasked, under its own name.
    found.maskedCopies()
        .forEach((name, copy) -> reports.put(job.mask(artifacts.containsKey(name) || links.containsKey(name) ? name + ".junit" : name), copy));
    tests = found.summary(scriptPassed);
    if (!scriptPassed) {
      for (String leak : leaks) {
        job.remark("Warning: " + leak + ".");
      }
    }
  }

  /** Each file is searched completely before the upload starts, so the server receives no part of a file with a secret. */
  private void findArtifacts(Workspace workspace, SecretScanner scanner) {
    try {
      PathPatterns patterns = new PathPatterns(job.spec().files().artifacts());
      OutputFiles found = OutputFiles.find(workspace.checkout(), patterns);
      for (Map.Entry<String, Path> file : found.files().entrySet()) {
        if (!found.links().containsKey(file.getKey())) {
          scanner.find(file.getKey(), file.getValue())
              .ifPresentOrElse(secret -> leak(file.getKey(), secret), () -> artifacts.put(file.getKey(), file.getValue()));
        }
      }
      found.links().forEach((name, target) -> scanner.findInLink(name, target)
          .ifPresentOrElse(secret -> leak(name, secret), () -> links.put(name, target)));
      // A link to a file with a secret would dangle.
      ArtifactLinks stored = new ArtifactLinks(artifacts.keySet(), links);
      links.entrySet().removeIf(link -> !leaks.isEmpty() && stored.resolve(link.getKey(), link.getValue()).isEmpty());
      problems.addAll(leaks);
      patterns.unmatched(Stream.concat(found.files().keySet().stream(), found.links().keySet().stream()).toList()).stream().findFirst()
          .ifPresent(pattern -> problems.add("no file matches the artifact " + pattern));
    } catch (IOException invalid) {
      problems.add("among the artifacts, " + invalid.getMessage());
    }
  }

  private void leak(String name, String secret) {
    leaks.add("the artifact " + name + " contains the secret " + secret
        + " and is not stored; keep the secret out of the file, or the file out of artifacts");
  }

  /** Returns why the check fails even if its script has passed. */
  Optional<String> problem() {
    return problems.isEmpty() ? tests.filter(summary -> summary.failed() > 0).map(TestSummary::headline)
        : Optional.of(job.mask(problems.stream().limit(MAX_PROBLEMS).collect(Collectors.joining("; also, "))));
  }

  Optional<TestSummary> tests() {
    return tests;
  }

  /** Uploads the files. If the server rejects an artifact, that becomes part of the {@link #problem}. */
  List<SignedArtifact> upload() throws IOException {
    List<SignedArtifact> uploaded = new ArrayList<>();
    try {
      upload(artifacts, SignedArtifact.FILE, uploaded);
      for (Map.Entry<String, String> link : links.entrySet()) {
        uploaded.add(job.artifacts().uploadLink(link.getKey(), link.getValue()));
      }
    } catch (ArtifactStore.RejectedException rejected) {
      problems.add(0, String.valueOf(rejected.getMessage()));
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

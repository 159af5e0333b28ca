package dev.agwp.cli.gate;

import dev.agwp.checks.run.JunitXml;
import dev.agwp.checks.run.SignedArtifact;
import dev.agwp.checks.run.TestCase;
import dev.agwp.cli.jobs.ArtifactDownload;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.Artifact;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads the tests in a job's JUnit artifacts. */
final class JunitArtifacts {
  private JunitArtifacts() {}

  /** Warns if the artifacts have fewer tests than the worker has counted. */
  static List<TestCase> read(AgwpClient client, String jobId, long counted, Consumer<String> messages) {
    List<TestCase> tests = new ArrayList<>();
    try {
      for (Artifact artifact : ArtifactDownload.list(client, jobId)) {
        if (SignedArtifact.JUNIT.equals(artifact.getKind())) {
          ByteArrayOutputStream content = new ByteArrayOutputStream();
          ArtifactDownload.copy(client, artifact, content);
          tests.addAll(JunitXml.read(new ByteArrayInputStream(content.toByteArray())));
        }
      }
      if (TestCase.separateRuns(tests).size() < counted) {
        messages.accept("Warning: the JUnit report has " + tests.size() + " of the " + counted + " tests of job " + jobId + "; its log says why.");
      }
    } catch (IOException unreadable) {
      messages.accept("Warning: the JUnit report lacks tests of job " + jobId + ": " + unreadable.getMessage());
    }
    return tests;
  }
}

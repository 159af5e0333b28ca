package dev.agwp.cli.jobs;

import dev.agwp.attestation.Sha256;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.GetJobArtifactQuery;
import dev.agwp.sdk.Queries.ListJobArtifactsQuery;
import dev.agwp.sdk.model.Artifact;
import dev.agwp.spec.StreamDigests;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;

/** Reads artifacts from a server. */
public final class ArtifactDownload {
  private ArtifactDownload() {}

  /** Returns the job's artifacts, sorted by name. */
  public static List<Artifact> list(AgwpClient api, String jobId) {
    return api.listJobArtifactsAll(jobId, new ListJobArtifactsQuery().pageSize(1000)).stream().toList();
  }

  /**
   * Writes the content of an artifact, and leaves the stream open.
   *
   * @throws CallFailed if the content does not have the artifact's digest; discard what was written
   */
  public static void copy(AgwpClient api, Artifact artifact, OutputStream out) throws IOException {
    MessageDigest sha256 = StreamDigests.newSha256();
    long offset = 0;
    while (offset < artifact.getSize()) {
      byte[] data = api.getJobArtifact(artifact.getJobId(), new GetJobArtifactQuery().name(artifact.getName()).offset(offset)).getData();
      if (data == null || data.length == 0) {
        break;
      }
      sha256.update(data);
      out.write(data);
      offset += data.length;
    }
    if (!Sha256.written(sha256.digest()).equals(artifact.getDigest())) {
      throw new CallFailed(200, DisplayText.printable("The artifact " + artifact.getName() + " of job " + artifact.getJobId()
          + " does not match its digest. A new attempt has replaced the file, or the file is damaged."));
    }
  }

  /** Returns whether the path is a regular file with the artifact's content. */
  static boolean isCopy(Path file, Artifact artifact) throws IOException {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.size(file) == artifact.getSize()
        && StreamDigests.of(Files.newInputStream(file)).equals(artifact.getDigest());
  }
}

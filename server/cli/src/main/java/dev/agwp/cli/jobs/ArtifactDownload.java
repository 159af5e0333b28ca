package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/** Reads artifacts from a server. */
public final class ArtifactDownload {
  private ArtifactDownload() {}

  /** Returns the job's Artifact messages, sorted by name. */
  public static List<JsonNode> list(Server server, String jobId) {
    return server.list(path(jobId) + "?page_size=1000", "artifacts").toList();
  }

  /**
   * Writes the content of an artifact, and leaves the stream open.
   *
   * @throws CallFailed if a request fails or the content does not have the artifact's digest; discard what was written
   */
  public static void copy(Server server, JsonNode artifact, OutputStream out) throws IOException {
    copy(server::get, artifact, out);
  }

  /** As {@link #copy(Server, JsonNode, OutputStream)}, with a function that gets a path, for example with retries. */
  static void copy(Function<String, JsonNode> get, JsonNode artifact, OutputStream out) throws IOException {
    String name = artifact.path("name").asText();
    String jobId = artifact.path("job_id").asText();
    MessageDigest sha256 = sha256();
    long offset = 0;
    while (offset < artifact.path("size").asLong()) {
      byte[] data = Base64.getDecoder().decode(get.apply(path(jobId) + "/content?name=" + Server.encoded(name) + "&offset=" + offset)
          .path("data").asText());
      if (data.length == 0) {
        break;
      }
      sha256.update(data);
      out.write(data);
      offset += data.length;
    }
    if (!Sha256.written(sha256.digest()).equals(artifact.path("digest").asText())) {
      throw new CallFailed(200, DisplayText.printable("The artifact " + name + " of job " + jobId
          + " does not match its digest. A new attempt has replaced the file, or the file is damaged."));
    }
  }

  /** Returns whether the path is a regular file with the artifact's content. */
  static boolean isCopy(Path file, JsonNode artifact) throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || Files.size(file) != artifact.path("size").asLong()) {
      return false;
    }
    try (DigestInputStream content = new DigestInputStream(Files.newInputStream(file), sha256())) {
      content.transferTo(OutputStream.nullOutputStream());
      return Sha256.written(content.getMessageDigest().digest()).equals(artifact.path("digest").asText());
    }
  }

  private static String path(String jobId) {
    return "/v1/jobs/" + Server.encoded(jobId) + "/artifacts";
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}

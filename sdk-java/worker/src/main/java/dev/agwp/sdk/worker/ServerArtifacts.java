package dev.agwp.sdk.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.checks.run.ArtifactLinks;
import dev.agwp.checks.run.SafeFiles;
import dev.agwp.checks.run.SignedArtifact;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.model.AppendJobArtifactRequest;
import dev.agwp.sdk.model.Artifact;
import dev.agwp.sdk.model.ArtifactKind;
import dev.agwp.sdk.model.DependencyArtifacts;
import dev.agwp.sdk.model.GetDependencyArtifactRequest;
import dev.agwp.sdk.model.ListDependencyArtifactsRequest;
import dev.agwp.sdk.worker.check.ArtifactStore;
import dev.agwp.sdk.worker.process.OutputDigest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Transfers the artifacts of one claimed job, a chunk at a time. */
final class ServerArtifacts implements ArtifactStore {
  private static final int CHUNK_BYTES = 1 << 20;
  private static final int PAYLOAD_TOO_LARGE = 413;

  private final AgwpClient client;
  private final ClaimedJob job;
  private final String worker;

  ServerArtifacts(AgwpClient client, ClaimedJob job, String worker) {
    this.client = client;
    this.job = job;
    this.worker = worker;
  }

  @Override
  public Map<String, List<SignedArtifact>> download(List<String> checks, Path directory) throws IOException {
    Map<String, List<SignedArtifact>> received = new TreeMap<>();
    Map<String, Artifact> written = new HashMap<>();
    Map<String, String> links = new TreeMap<>();
    try {
      for (Artifact artifact : list()) {
        String check = artifact.getJobName();
        if (check != null && checks.contains(check) && signed(artifact).isPassedOn()) {
          Artifact earlier = written.putIfAbsent(artifact.getName(), artifact);
          if (earlier == null && artifact.getKind().equals(SignedArtifact.SYMLINK)) {
            links.put(artifact.getName(), target(artifact));
          } else if (earlier == null) {
            download(artifact, directory);
          } else if (!signed(earlier).equals(signed(artifact))) {
            throw new RejectedException(earlier.getJobName() + " and " + check + " have different files named " + artifact.getName());
          }
          received.computeIfAbsent(check, name -> new ArrayList<>()).add(signed(artifact));
        }
      }
    } catch (AgwpException failure) {
      throw translate(failure);
    }
    // Only a job that runs after a failure can have a dependency that has not passed.
    if (!received.keySet().containsAll(checks) && !"run".equals(job.job().getOnDependencyFailure())) {
      throw new RejectedException("the server no longer has the artifacts of " + String.join(", ", checks) + "; run the gate with --no-reuse");
    }
    createLinks(received, links, directory);
    return received;
  }

  /** Each link must stay among the artifacts of its own check. The links come last, so no file is written through one. */
  private static void createLinks(Map<String, List<SignedArtifact>> received, Map<String, String> links, Path directory) throws RejectedException {
    for (Map.Entry<String, List<SignedArtifact>> check : received.entrySet()) {
      Set<String> names = check.getValue().stream().map(SignedArtifact::name).collect(Collectors.toSet());
      Map<String, String> own = new TreeMap<>(links);
      own.keySet().retainAll(names);
      ArtifactLinks artifacts = new ArtifactLinks(names.stream().filter(name -> !own.containsKey(name)).toList(), own);
      for (Map.Entry<String, String> link : own.entrySet()) {
        if (artifacts.resolve(link.getKey(), link.getValue()).isEmpty()) {
          throw new RejectedException("the link " + link.getKey() + " does not lead to an artifact of " + check.getKey());
        }
      }
    }
    try {
      SafeFiles.createLinks(directory, links);
    } catch (IOException conflict) {
      throw new RejectedException(String.valueOf(conflict.getMessage()));
    }
  }

  private List<Artifact> list() {
    List<Artifact> artifacts = new ArrayList<>();
    String pageToken = null;
    do {
      DependencyArtifacts page = client.listDependencyArtifacts(job.id(),
          new ListDependencyArtifactsRequest().worker(worker).fencingToken(job.fencingToken()).pageToken(pageToken));
      artifacts.addAll(page.getArtifacts());
      pageToken = page.getNextPageToken();
    } while (pageToken != null);
    return artifacts;
  }

  private static SignedArtifact signed(Artifact artifact) {
    return new SignedArtifact(artifact.getName(), artifact.getDigest(), artifact.getExecutable(), artifact.getKind());
  }

  private String target(Artifact link) throws IOException {
    if (link.getSize() > ArtifactLinks.MAX_TARGET_BYTES) {
      throw new RejectedException("the target of the link " + link.getName() + " is too long");
    }
    ByteArrayOutputStream target = new ByteArrayOutputStream();
    copy(link, target);
    return target.toString(UTF_8);
  }

  private void download(Artifact artifact, Path directory) throws IOException {
    try (OutputStream file = create(directory, artifact.getName())) {
      copy(artifact, file);
    }
    Files.setPosixFilePermissions(directory.resolve(artifact.getName()),
        PosixFilePermissions.fromString(artifact.getExecutable() ? "rwxr-xr-x" : "rw-r--r--"));
  }

  private void copy(Artifact artifact, OutputStream out) throws IOException {
    OutputDigest digest = new OutputDigest();
    for (long offset = 0; offset < artifact.getSize();) {
      byte[] data = client.getDependencyArtifact(job.id(), new GetDependencyArtifactRequest().worker(worker).fencingToken(job.fencingToken())
          .dependencyId(artifact.getJobId()).name(artifact.getName()).offset(offset)).getData();
      if (data == null || data.length == 0) {
        break;
      }
      out.write(data);
      digest.write(data);
      offset += data.length;
    }
    if (!digest.finish().equals(artifact.getDigest())) {
      throw new IOException(artifact.getName() + " of " + artifact.getJobName() + " does not match its digest");
    }
  }

  private static OutputStream create(Path directory, String name) throws RejectedException {
    try {
      return SafeFiles.create(directory, name);
    } catch (IOException conflict) {
      throw new RejectedException(String.valueOf(conflict.getMessage()));
    }
  }

  @Override
  public SignedArtifact upload(Path file, String name, String kind) throws IOException {
    boolean executable = Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE);
    try (InputStream content = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return upload(content, name, executable, kind);
    }
  }

  private SignedArtifact upload(InputStream content, String name, boolean executable, String kind) throws IOException {
    OutputDigest digest = new OutputDigest();
    try {
      for (long offset = 0;; offset += CHUNK_BYTES) {
        byte[] data = content.readNBytes(CHUNK_BYTES);
        digest.write(data);
        String finished = data.length < CHUNK_BYTES ? digest.finish() : null;
        client.appendJobArtifact(job.id(), new AppendJobArtifactRequest().worker(worker).fencingToken(job.fencingToken()).name(name).offset(offset)
            .data(data.length == 0 ? null : data).executable(executable).kind(ArtifactKind.fromValue(kind)).digest(finished));
        if (finished != null) {
          return new SignedArtifact(name, finished, executable, kind);
        }
      }
    } catch (AgwpException failure) {
      throw translate(failure);
    }
  }

  @Override
  public SignedArtifact uploadLink(String name, String target) throws IOException {
    return upload(new ByteArrayInputStream(target.getBytes(UTF_8)), name, false, SignedArtifact.SYMLINK);
  }

  private static IOException translate(AgwpException failure) {
    String message = String.valueOf(failure.getMessage());
    return failure.status() == PAYLOAD_TOO_LARGE ? new RejectedException(message) : new IOException(message, failure);
  }
}

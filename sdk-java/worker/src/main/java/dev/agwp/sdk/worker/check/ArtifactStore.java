package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.SignedArtifact;
import dev.agwp.sdk.nullness.NullMarked;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Where one job's artifacts go, and where those of its dependencies come from. */
@NullMarked
public interface ArtifactStore {
  /** A transfer that would fail in every attempt, for example because of the server's limits. */
  final class RejectedException extends IOException {
    private static final long serialVersionUID = 1;

    public RejectedException(String message) {
      super(message);
    }
  }

  /**
   * Writes the artifacts of the named dependencies into a directory, and compares their digests.
   *
   * @return what was written, by the name of the check
   * @throws RejectedException if the artifacts cannot be written together
   */
  Map<String, List<SignedArtifact>> download(List<String> checks, Path directory) throws IOException;

  /** Uploads a file under a name. */
  SignedArtifact upload(Path file, String name, String kind) throws IOException;

  /** Uploads a symbolic link. */
  SignedArtifact uploadLink(String name, String target) throws IOException;
}

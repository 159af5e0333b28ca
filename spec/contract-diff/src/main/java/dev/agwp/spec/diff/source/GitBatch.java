package dev.agwp.spec.diff.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the files of one git revision through a single process, because a document can have thousands of them. Not thread-safe. */
public final class GitBatch implements AutoCloseable {
  private static final String BLOB = "blob ";

  private final Path directory;
  private Optional<Process> process = Optional.empty();

  public GitBatch(Path directory) {
    this.directory = directory;
  }

  /** Behaves like {@link Git#file}. */
  public byte[] file(String revisionAndPath) throws IOException {
    if (!revisionAndPath.contains("\n")) {
      if (process.isEmpty()) {
        process = Optional.of(GitRevisions.batch(directory, revisionAndPath));
      }
      try {
        return request(process.get(), revisionAndPath);
      } catch (IOException noBlob) {
        close();
      }
    }
    // A separate call reports the cause of a failure.
    return GitRevisions.file(directory, revisionAndPath);
  }

  private static byte[] request(Process git, String revisionAndPath) throws IOException {
    git.getOutputStream().write((revisionAndPath + "\n").getBytes(StandardCharsets.UTF_8));
    git.getOutputStream().flush();
    InputStream response = git.getInputStream();
    StringBuilder header = new StringBuilder();
    for (int next = response.read(); next != '\n' && next != -1; next = response.read()) {
      header.append((char) next);
    }
    // The response for an unknown name repeats the name, with its colon.
    if (header.indexOf(BLOB) != 0 || header.indexOf(":") >= 0) {
      throw new IOException(header.toString());
    }
    byte[] content = response.readNBytes(Integer.parseInt(header.substring(BLOB.length())));
    if (response.read() != '\n') {
      throw new IOException("the output of git is truncated");
    }
    return content;
  }

  @Override
  public void close() {
    process.ifPresent(Process::destroy);
    process = Optional.empty();
  }
}

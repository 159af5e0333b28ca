package dev.agwp.spec.diff.gate;

import dev.agwp.spec.ReferenceException;
import dev.agwp.spec.diff.source.GitBatch;
import dev.agwp.spec.diff.source.GitRevisions;
import dev.agwp.spec.diff.source.Location;
import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a document is read from: a file, standard input, or a file of a git revision.
 *
 * @param folder in which the command runs
 * @param name as it was given, for example {@code api/openapi.yaml}, {@code -} or {@code origin/main:api/openapi.yaml}
 */
record Origin(Path folder, String name) {
  private static final String STANDARD_INPUT = "-";
  /** The letter of a drive is no revision. */
  private static final Pattern OF_GIT = Pattern.compile("(?![A-Za-z]:[\\\\/])([^:]*:)(.+)");

  /** @throws IllegalArgumentException when it cannot be read; it says why */
  String read(InputStream standardInput) {
    try (GitBatch git = new GitBatch(folder)) {
      return read(standardInput, git);
    }
  }

  /** As {@link #read(InputStream)}, for one of many files of the same revision. */
  String read(InputStream standardInput, GitBatch git) {
    try {
      return TextFiles.decode(bytes(standardInput, git));
    } catch (NoSuchFileException missing) {
      throw new IllegalArgumentException(name + ": there is no such file", missing);
    } catch (CharacterCodingException binary) {
      throw new IllegalArgumentException(name + ": not UTF-8 text; save it as UTF-8", binary);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(name + ": cannot be read: " + unreadable.getMessage(), unreadable);
    }
  }

  /** @throws IllegalArgumentException when it cannot be read or parsed; it names the file */
  <T> T parse(InputStream standardInput, Function<String, T> parser) {
    return parseText(read(standardInput), parser);
  }

  /** As {@link #parse}, for text that was already read from this file. */
  <T> T parseText(String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (ReferenceException located) {
      throw located;
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException(name + ": " + malformed.getMessage(), malformed);
    }
  }

  private byte[] bytes(InputStream standardInput, GitBatch git) throws IOException {
    if (isStandardInput()) {
      return standardInput.readAllBytes();
    }
    if (name.startsWith("http://") || name.startsWith("https://")) {
      throw new IOException("URLs are not supported; specify - and pipe the document in with curl");
    }
    if (isOfGit()) {
      return git.file(name);
    }
    if (namesRevision() && GitRevisions.has(folder, name)) {
      // A pull request could bring its own base.
      throw new IOException("this is both a git revision and a file name; remove the file, or prefix the name with ./");
    }
    return Files.readAllBytes(file());
  }

  boolean isStandardInput() {
    return name.equals(STANDARD_INPUT);
  }

  boolean isStaged() {
    return name.startsWith(":") && isOfGit();
  }

  /** Whether this is a file of a revision or of the index. */
  boolean isInGit() {
    return isOfGit() || GitRevisions.has(folder, ":./" + folder.toAbsolutePath().relativize(file().toAbsolutePath()));
  }

  boolean isOfGit() {
    return namesRevision() && !Files.exists(file());
  }

  private boolean namesRevision() {
    return name.contains(":") && OF_GIT.matcher(name).matches();
  }

  /** The name without its revision and directory. */
  String fileName() {
    return name.replaceFirst(".*[:/\\\\]", "");
  }

  boolean isSameFile(Origin other) {
    try {
      return isFile() && other.isFile() && Files.isSameFile(file(), other.file());
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(name + ": cannot be read: " + unreadable.getMessage(), unreadable);
    }
  }

  /** None of what is no file, as a pipe. */
  Stream<Path> realPath() {
    try {
      return isFile() ? Stream.of(file().toRealPath()) : Stream.empty();
    } catch (IOException hasNone) {
      return Stream.empty();
    }
  }

  private boolean isFile() {
    return !isStandardInput() && !isOfGit() && Files.exists(file());
  }

  private Path file() {
    return folder.resolve(name);
  }

  /** A document may itself be a pipe, but must not refer to one or to a device: reading those may never end. */
  Origin referred(String path) {
    Origin other = sibling(path);
    if (!Files.isRegularFile(other.file()) && Files.exists(other.file())) {
      throw new IllegalArgumentException(other + ": a reference must point to a regular file");
    }
    return other;
  }

  /** Another file by its path from the folder of this one, of the same revision. */
  Origin sibling(String path) {
    Matcher ofGit = OF_GIT.matcher(name);
    if (isStandardInput()) {
      return plain(path);
    }
    if (!isOfGit() || !ofGit.matches()) {
      return plain(Path.of(name).resolveSibling(path).toString());
    }
    // Git counts a path from the folder in which it runs only when it begins with ./ or ../.
    String dot = ofGit.group(2).startsWith("./") || ofGit.group(2).startsWith("../") ? "./" : "";
    return new Origin(folder, ofGit.group(1) + dot + Path.of(ofGit.group(2)).resolveSibling(path).normalize());
  }

  /** What a document names is no option of git, and not standard input. */
  private Origin plain(String path) {
    return new Origin(folder, path.startsWith("-") ? "./" + path : path);
  }

  /** @param location in a file by its path from the folder of this one; this one itself has an empty path */
  Location named(Location location) {
    return new Location(location.file().isEmpty() ? name : sibling(location.file()).name, location.line());
  }

  @Override
  public String toString() {
    return name;
  }
}

package dev.agwp.app.gatesetup;

import dev.agwp.checks.git.CommitContext;
import dev.agwp.checks.git.RepositoryName;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The repository that a worker checks out.
 *
 * @param location an absolute path, or a URL that is safe to print
 * @param hadCredentials whether a user or a password was removed from the URL
 */
record Checkout(String location, boolean hadCredentials) {
  /** Returns the queue that {@code agwp init} chooses for this repository, which in a work tree depends on its origin. */
  String defaultQueue() {
    return RepositoryName.defaultQueue(location);
  }

  /** Returns a name that is the same for every form of the repository's URL. */
  String identity() {
    return RepositoryName.isPath(location) || location.startsWith("file://") ? location : CommitContext.repositoryName(location);
  }

  static final class Converter implements ITypeConverter<Checkout> {
    @Override
    public Checkout convert(String value) {
      if (value.isBlank() || value.startsWith("-") || value.chars().anyMatch(Character::isISOControl)) {
        throw new TypeConversionException("must be a git URL or path");
      }
      if (!RepositoryName.isPath(value)) {
        // The user of an HTTP URL can be a token, whereas SSH needs its user.
        String url = value.replaceFirst("(?i)^(https?://)[^/]*@", "$1").replaceFirst("^([^/]+://[^/:@]*):[^/]*@", "$1@");
        return new Checkout(url, !url.equals(value));
      }
      Path path = Path.of(value);
      // An absolute path may exist only on the worker's machine.
      if (!path.isAbsolute() && !Files.isDirectory(path)) {
        throw new TypeConversionException("must be a git URL or path, but there is no directory " + path.toAbsolutePath());
      }
      return new Checkout(path.toAbsolutePath().normalize().toString(), false);
    }
  }
}

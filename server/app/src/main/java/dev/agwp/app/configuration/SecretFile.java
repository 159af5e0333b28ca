package dev.agwp.app.configuration;

import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.TextFiles;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;

/** A file that contains the value of one option, as Docker, Kubernetes and systemd provide secrets. */
final class SecretFile {
  private SecretFile() {}

  /**
   * Returns the file's content, without surrounding whitespace, as the value of the option.
   *
   * @throws InvalidInputException if the file is unreadable or empty
   */
  static Setting read(OptionSpec option, String path, String source) {
    // The path is not quoted: a mistaken user may have put the secret itself there.
    String problem = source + " must name a file that contains the value of " + option.longestName() + ", but the file ";
    try {
      String value = TextFiles.read(Path.of(path)).strip();
      if (value.isEmpty()) {
        throw new InvalidInputException(problem + "is empty");
      }
      return new Setting(option, List.of(value), source);
    } catch (FileSystemException unreadable) {
      throw new InvalidInputException(problem + unreadable.getReason());
    } catch (InvalidPathException invalid) {
      throw new InvalidInputException(problem + "does not exist");
    }
  }
}

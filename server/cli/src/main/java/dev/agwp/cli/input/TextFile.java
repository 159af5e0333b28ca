package dev.agwp.cli.input;

import dev.agwp.spec.text.TextFiles;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** A text file that an option names. */
public final class TextFile {
  private TextFile() {}

  /**
   * What the file holds.
   *
   * @param parse throws IllegalArgumentException when the text is not what the option takes, with what is wrong
   * @throws ParameterException when the file cannot be read or parsed; names the option and the file
   */
  public static <T> T read(CommandSpec command, String option, Path file, Function<String, T> parse) {
    try {
      return parse.apply(TextFiles.decode(TextFiles.bytes(file)));
    } catch (CharacterCodingException binary) {
      throw new ParameterException(command.commandLine(),
          option + " " + file + ": is not UTF-8 text; save it as UTF-8, or if it is a key, convert it to PEM", binary);
    } catch (FileSystemException unreadable) {
      throw new ParameterException(command.commandLine(), option + " " + unreadable.getMessage(), unreadable);
    } catch (IllegalArgumentException unusable) {
      throw new ParameterException(command.commandLine(), option + " " + file + ": " + unusable.getMessage(), unusable);
    }
  }
}

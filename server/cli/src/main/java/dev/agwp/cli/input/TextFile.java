package dev.agwp.cli.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** A text file that an option names. */
public final class TextFile {
  private static final int MIB_MAX = 16;
  private static final int BYTES_MAX = MIB_MAX * 1024 * 1024;

  private TextFile() {}

  /**
   * What the file holds.
   *
   * @param parse throws IllegalArgumentException when the text is not what the option takes, with what is wrong
   * @throws ParameterException when the file cannot be read or parsed; names the option and the file
   */
  public static <T> T read(CommandSpec command, String option, Path file, Function<String, T> parse) {
    try (InputStream content = Files.newInputStream(file)) {
      byte[] bytes = content.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IllegalArgumentException("is larger than " + MIB_MAX + " MiB; is it the right file?");
      }
      return parse.apply(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().replaceFirst("\\A\\uFEFF", ""));
    } catch (CharacterCodingException binary) {
      throw new ParameterException(command.commandLine(), option + " " + file + " is not UTF-8 text; if it is a key, convert it to PEM", binary);
    } catch (IOException unreadable) {
      throw new ParameterException(command.commandLine(), option + " " + file + " cannot be read", unreadable);
    } catch (IllegalArgumentException unusable) {
      throw new ParameterException(command.commandLine(), option + " " + file + ": " + unusable.getMessage(), unusable);
    }
  }
}

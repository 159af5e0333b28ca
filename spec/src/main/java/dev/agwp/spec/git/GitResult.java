package dev.agwp.spec.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.spec.text.InvalidInputException;
import java.util.Optional;

/** How a git command ended. */
@SuppressWarnings("ArrayRecordComponent") // Results are not compared.
public record GitResult(int status, byte[] output, String errors) {
  /** Returns the result of a command that was stopped or could not start. */
  public static GitResult unfinished(String reason) {
    return new GitResult(-1, new byte[0], reason);
  }

  public boolean succeeded() {
    return status == 0;
  }

  /** Returns the output without its last line break. */
  public String text() {
    return new String(output, UTF_8).stripTrailing();
  }

  /** Returns the text, or nothing if the command failed. */
  public Optional<String> value() {
    return succeeded() ? Optional.of(text()) : Optional.empty();
  }

  /**
   * Returns the text.
   *
   * @param action what failed, such as "read the index"
   * @throws InvalidInputException with git's message, if the command failed
   */
  public String orThrow(String action) {
    return value().orElseThrow(() -> new InvalidInputException("Cannot " + action + ": " + errors));
  }
}
